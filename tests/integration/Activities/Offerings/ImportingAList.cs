using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

[Collection("desk")]
[Trait("Size", "rest")]
public class ImportingAList(RunningGateway gateway)
{
    private const string Duplicate = "offering.duplicate";

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task concurrent_imports_of_the_same_list_add_each_item_once()
    {
        OrganisationId centre = new(await gateway.CreateCentre());

        await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => Import(centre, NewCommand(), [Row("Kafé"), Row("Kor"), Bowling()]))
        );

        Assert.Equal(2, await Count(centre));
        Assert.Single((await gateway.Public.Get($"/v1/activities?centre={centre}")).Items);
    }

    /// <summary>
    /// A crash leaves the first rows. The same form has the same command and ids; a new upload has others.
    /// </summary>
    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task repeating_an_import_after_a_crash_adds_only_the_missing_rows(bool isSameForm)
    {
        OrganisationId centre = new(await gateway.CreateCentre());
        var (command, saved) = (NewCommand(), Row("Kafé"));
        await Import(centre, command, [saved]);

        var results = await Import(
            centre,
            isSameForm ? command : NewCommand(),
            [isSameForm ? saved : Row("Kafé"), Row("Kafé", "Torget 2"), Row("To\nlinjer"), Row("Kor")]
        );

        Assert.Equal(["saved", "saved", "offering.not_one_line", "saved"], results.Select(it => it?.Code ?? "saved"));
        Assert.Equal(3, await Count(centre));
    }

    [Fact]
    public async Task an_import_finishes_after_the_caller_disconnects()
    {
        OrganisationId centre = new(await gateway.CreateCentre());
        using CancellationTokenSource browser = new();
        Task importing = Import(
            centre,
            NewCommand(),
            [.. Enumerable.Range(0, 80).Select(it => Row($"Gruppe {it}"))],
            browser.Token
        );
        await Waiting.Until(async () => await Count(centre) > 0);

        await browser.CancelAsync();
        await Task.WhenAny(importing);

        // The next import waits for that one.
        await Import(centre, NewCommand(), []);
        Assert.Equal(80, await Count(centre));
    }

    [Fact]
    public async Task a_duplicate_offering_gets_409_only_with_the_refuse_duplicate_parameter()
    {
        const string Checked = "/v1/offerings?refuseDuplicate=true";
        var centre = await gateway.CreateCentre();
        var (editor, stranger) = (
            await gateway.IssueKeyFor(centre, "editor"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor")
        );
        object At(string address) =>
            new
            {
                owner = centre,
                kind = "drop-in",
                access = "walk-in",
                town = "Hamar",
                address,
                texts = ExampleItems.InBokmal("Kafé", "Kom innom."),
            };
        var key = ("Idempotency-Key", gateway.UniqueName("key"));
        var id = (await editor.Post(Checked, At("Torget 1"), key)).IsStatus(201).Text("id");

        Assert.Equal(id, (await editor.Post(Checked, At("Torget 1"), key)).IsStatus(201).Text("id"));
        await editor.Post(Checked, At("Torget 1 B")).IsProblem(409, Duplicate);
        await stranger.Post(Checked, At("Torget 1")).IsProblem(403, "offering.not_editor");
        await editor.Post($"/v1/offerings/{id}/end", null, IfMatch.Any).IsStatus(200);
        await editor.Post(Checked, At("Torget 1")).IsStatus(201);
        await editor.Post("/v1/offerings", At("Torget 1")).IsStatus(201);
    }

    private static ListEntry Row(string title, string address = "Storgata 5")
    {
        WantedOffering group = new()
        {
            Title = title,
            Times = [new WeeklyTime([DayOfWeek.Monday], new(10, 0), new(14, 0))],
            Place = new("Hamar", Venue: null, address, Location: null),
        };
        return new($"off-{Guid.NewGuid():N}"[..28], group, Activity: null);
    }

    private static ListEntry Bowling()
    {
        DateTime starts = new(2099, 1, 20, 17, 0, 0);
        ActivityTime time = new(new(null, starts), new(null, starts.AddHours(2)), Period: null);
        WantedActivity activity = new()
        {
            Title = "Bowling",
            Time = time,
            Place = "Storgata 5, Hamar",
        };
        return new($"act-{Guid.NewGuid():N}"[..28], Group: null, activity);
    }

    private Command NewCommand() => new(Caller.System, gateway.UniqueName("import"), "");

    private Task<ImmutableArray<Refusal?>> Import(
        OrganisationId centre,
        Command command,
        ImmutableArray<ListEntry> list,
        CancellationToken cancellation = default
    ) => Grains.OfferingImport(centre).ImportOfferings(command, list, cancellation);

    private async Task<int> Count(OrganisationId centre) =>
        (await Grains.OfferingQueries.List(Caller.System, centre, after: null, limit: 100, default)).Length;
}
