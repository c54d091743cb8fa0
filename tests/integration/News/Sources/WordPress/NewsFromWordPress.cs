using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Sources;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>What the tests of WordPress sources read here: the public updates by title, and the desk.</summary>
public abstract class NewsFromWordPress(RunningGateway gateway) : NewsFromSources(gateway)
{
    private protected async Task<Dictionary<string, string>> ReadIdsByTitle(string? centre = null)
    {
        var feed = await Gateway.Public.Get($"/v1/feeds/centres/{centre ?? Centre}?limit=100");
        return feed.Items.ToDictionary(it => TextOf(it, "title"), it => TextOf(it, "update"));
    }

    private protected async Task AssertPublic(params string[] titles) =>
        Assert.Equal(titles.Order(), (await ReadIdsByTitle()).Keys.Order());

    private protected async Task<Reply> ReadUpdate(string title) =>
        await Gateway.Public.Get($"/v1/updates/{(await ReadIdsByTitle())[title]}").IsStatus(200);

    /// <summary>One for each picture; empty for a picture without one.</summary>
    private protected async Task<List<string>> ReadCaptions(string title) =>
        [.. PicturesOf(await ReadUpdate(title)).Select(it => TextOf(it, "caption"))];

    private protected static JsonElement[] PicturesOf(Reply update) =>
        update.Json.TryGetProperty("pictures", out var pictures) ? [.. pictures.EnumerateArray()] : [];

    private protected static string TextOf(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var text) ? text.GetString() ?? "" : "";

    private protected async Task<List<string>> ReadTaskTypes()
    {
        var tasks = await Editor.Get($"/v1/centres/{Centre}/waiting");
        var types = tasks.Items.Select(it => TextOf(it, "type"));
        return [.. types.Where(it => it.StartsWith("source.", StringComparison.Ordinal))];
    }

    private protected async Task ChangePollRecord(string id, Func<PollRecord, PollRecord> change)
    {
        SourceId source = new(id);
        var record = await Gateway.Services.GetRequiredService<PollRecords>().Read(source, default);
        var changed = PollRecords.SaveStatement(source, change(record));
        await Gateway.Services.GetRequiredService<IEventStore>().Write([changed], TestClock.Now, default);
    }

    private protected async Task<Visitor> OpenSources(string? centre = null)
    {
        var staff = await Visitor.SignInAt(Gateway, centre ?? Centre);
        await staff.Open($"/desk/{centre ?? Centre}/kilder");
        return staff;
    }
}
