using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.ApiClient;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>
/// The same steps as <c>clients/typescript/test/driver.ts</c>, with a client from <see cref="IHttpClientFactory"/>.
/// </summary>
internal sealed class CSharpDriver(Uri server, string key) : IClientDriver
{
    private readonly NetworkClient _client = new ServiceCollection()
        .AddNetworkClient(
            new()
            {
                Url = server.AbsoluteUri,
                Key = key,
                MaxRetries = 30,
            }
        )
        .Services.BuildServiceProvider()
        .GetRequiredService<NetworkClient>();

    public Task Publish(string[] titles) =>
        Task.WhenAll(
            titles.Select(async title =>
            {
                var update = await _client.Updates.CreateAsync(Draft(title) with { Publish = true });
                await _client.Updates.PutTextAsync(update, "nb", new(title, "Rettet."));
            })
        );

    public Task Sync(string folder) => _client.Changes.SyncAsync(new FolderStore(folder));

    public async Task CallEverything(string openActivity)
    {
        await Task.WhenAll(CallUpdates(), CallDrafts(), CallRegistrations(openActivity), CallWebhooks());
        await CallLists(openActivity);
    }

    public Task Mirror(string owner, Post[] posts, int? total = null) =>
        NightlyMirror.Mirror(_client, owner, posts, total ?? posts.Length);

    public async Task CallAsLeader(string activityWithOneSeat)
    {
        await Task.WhenAll(CallErasure(), CallResponses(), CallNetworks(), CallOffers(activityWithOneSeat));
        Assert.StartsWith(
            "rbs_",
            await _client.Keys.RotateAsync((await _client.Keys.CurrentAsync()).Id!),
            StringComparison.Ordinal
        );
    }

    private static NewUpdate Draft(string title) => new("kbt", [new("nb", title, "Tekst.")]);

    private async Task CallUpdates()
    {
        var updates = _client.Updates;
        var created = await updates.CreateAsync(Draft("Alle kall") with { InviteCentres = ["sagatun"] });
        var changed = await updates.ChangeAsync(created, new() { Texts = created.Texts, Tags = ["kafé"] });
        await Assert.ThrowsAsync<ConflictException>(() => updates.PublishAsync(created));
        var published = await updates.PublishAsync(changed);
        Assert.Equal(("published", "kafé"), (published.State, published.Tags.Single()));
        Assert.Equal("withdrawn", (await updates.WithdrawAsync(await updates.GetAsync(created.Id), "Feil.")).State);
    }

    private async Task CallErasure()
    {
        var content = await File.ReadAllBytesAsync(Path.Combine(Repository.Root, "deploy/demo/files/forste-gang.pdf"));
        NewFile file = new("kbt", "Første gang.pdf", ExternalId: "csharp");
        await _client.Uploads.EraseFileAsync((await _client.Uploads.FileAsync(content, file))!.Id);
        Assert.Null(await _client.Uploads.FileAsync(content, file));

        var update = await _client.ExternalUpdates.PutAsync(
            "kbt",
            "csharp",
            new(Draft("Navn").Texts) { Publish = false }
        );
        Assert.Empty((await _client.Updates.RedactAsync(update.Id, new(Revision: 1, "Etter ønske"))).Texts);
        Assert.True((await _client.ExternalUpdates.GetAsync("kbt", "csharp")).Locked);
    }

    private async Task CallResponses()
    {
        var consultation = (await _client.Feeds.ResponsesAsync().FirstAsync()).Consultation;
        var letter = await _client.Responses.LetterAsync(consultation);
        Assert.Equal(
            (await _client.Responses.GetAsync(consultation)).Sha256,
            Convert.ToHexStringLower(SHA256.HashData(letter.Content.Span))
        );
        Assert.Matches(@"\.\w+ \w+/", $"{letter.Name} {letter.MediaType}");
    }

    private async Task CallNetworks()
    {
        var networks = _client.Networks;
        var id = (await networks.CreateAsync("csharp", new("regional", "Nettverk i C#"))).Id;
        await networks.ChangeAsync(await networks.GetAsync(id), new() { Purpose = "Lære" });
        Assert.Equal("Lære", (await networks.ListAsync().SingleAsync(it => it.Id == id)).Purpose);
        Assert.Equal("invited", (await networks.InviteAsync(id, new("sagatun"))).State);
        Assert.Equal("left", (await networks.LeaveAsync(id, "sagatun")).State);
        Assert.Equal("active", (await networks.AcceptAsync(id, "kbt")).State);
        Assert.True(await networks.MembersAsync(id).AnyAsync(it => it.Role == "coordinator"));
        var synced = Assert.Single(await networks.SyncMembersAsync(id, [new("varres", "observer")]));
        Assert.Equal(("invited", "observer"), (synced.Result, synced.Role));

        var update = await _client.Updates.CreateAsync(Draft("I nettverket") with { Networks = [id], Publish = true });
        await networks.RemoveItemAsync(id, "updates", update.Id, "Utenfor");
        Assert.Equal([new(id, "Utenfor")], (await _client.Updates.GetAsync(update.Id)).RemovedFrom!);
    }

    private async Task CallOffers(string activity)
    {
        var seated = await _client.Registrations.CreateAsync(activity, new("physical") { Name = "Deltaker En" });
        var waiting = await _client.Registrations.CreateAsync(activity, new("physical") { Name = "Deltaker To" });
        await _client.Registrations.CancelAsync(activity, seated.Id);
        Assert.Equal("registered", (await _client.Registrations.AcceptOfferAsync(activity, waiting.Id)).State);
    }

    private async Task CallDrafts()
    {
        var refusal = await Assert.ThrowsAsync<ApiException>(() => _client.Updates.CreateAsync(Draft("")));
        Assert.StartsWith(
            $"400 body.invalid: {refusal.Detail}\n  $.texts[0].title: must",
            refusal.Message,
            StringComparison.Ordinal
        );
        var created = await _client.Updates.CreateAsync(Draft("Slettes"));
        await _client.Updates.DeleteDraftAsync(created);
        Assert.False(
            await _client
                .ListAsync<JsonElement>("/v1/updates?state=draft")
                .AnyAsync(it => it.GetProperty("id").ValueEquals(created.Id))
        );
    }

    private async Task CallRegistrations(string activity)
    {
        var registrations = _client.Registrations;
        var id = (await registrations.CreateAsync(activity, new() { Name = "Deltaker En" })).Id;
        var second = Assert.Single(await registrations.CreateManyAsync(activity, [new() { Name = "Deltaker To" }]));
        Assert.Equal("registered", second.Registration?.State);
        Assert.Equal(2, await registrations.ListAsync(activity).CountAsync());
        await registrations.ChangeAsync(activity, id, new() { Note = "Kommer sent." });
        Assert.Equal("Kommer sent.", (await registrations.GetAsync(activity, id)).Note);
        Assert.Equal("cancelled", (await registrations.CancelAsync(activity, id)).State);
        await registrations.EraseAsync(activity, id);
        Assert.True((await registrations.GetAsync(activity, id)).Erased);
        Assert.False(await registrations.ListAsync(activity).AnyAsync(it => it.Name == "Deltaker En"));
    }

    private async Task CallWebhooks()
    {
        var webhooks = _client.Webhooks;
        var selection = _client.Feeds.Url("/feeds/joint.rss", new() { Topic = ["hope", "empowerment"] });
        var created = await webhooks.CreateAsync(new($"{server}receiver", Selection: selection));
        Assert.Equal("delivered", (await webhooks.TestAsync(created.Id)).State);
        Assert.NotEqual(created.Secret, Assert.IsType<string>((await webhooks.RotateAsync(created.Id)).Secret));
        Assert.Equal(
            "disabled",
            (await webhooks.ChangeAsync(await webhooks.GetAsync(created.Id), new(Disabled: true))).State
        );
        await webhooks.DeleteAsync(created.Id);
        Assert.False(await webhooks.ListAsync().AnyAsync(it => it.Id == created.Id));
    }

    private async Task CallLists(string activity)
    {
        Selection centres = new() { Centre = ["kbt", "sagatun"], Limit = 100 };
        var news = await _client
            .Feeds.NewsAsync("all", centres with { From = DateTimeOffset.UnixEpoch, Limit = 1 })
            .Select(it => it.Id)
            .ToListAsync();
        Assert.True(news.Count > 1);
        Assert.Equal(news, await _client.Feeds.NewsAsync("all", centres).Select(it => it.Id).ToListAsync());
        DateOnly day = new(2099, 5, 6);
        Assert.True(
            await _client.Feeds.AgendaAsync(new() { From = day, To = day }).AnyAsync(it => it.Activity == activity)
        );
        Assert.False(await _client.Feeds.ResponsesAsync(new() { From = day }).AnyAsync());
        Assert.Empty((await _client.Changes.PagesAsync().LastAsync()).Items);
    }
}
