using Microsoft.Extensions.DependencyInjection;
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
    public async Task concurrent_imports_of_the_same_list_add_each_offering_once()
    {
        OrganisationId centre = new(await gateway.CreateCentre());

        await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => Import(centre, NewCommand(), [Row("Kafé"), Row("Kor"), Row("KAFÉ")]))
        );

        Assert.Equal(2, await Count(centre));
    }

    /// <summary>
    /// A crash leaves the first rows. The same form has the same command and ids; a new upload has others.
    /// </summary>
    [Theory]
    [InlineData(true, "created"), InlineData(false, Duplicate)]
    public async Task repeating_an_import_after_a_crash_adds_only_the_missing_rows(bool isSameForm, string first)
    {
        OrganisationId centre = new(await gateway.CreateCentre());
        var (command, saved) = (NewCommand(), Row("Kafé"));
        await Import(centre, command, [saved]);

        var results = await Import(
            centre,
            isSameForm ? command : NewCommand(),
            [isSameForm ? saved : Row("Kafé"), Row("Kafé", "Torget 2"), Row("To\nlinjer"), Row("Kor")]
        );

        Assert.Equal(
            [first, "created", "offering.not_one_line", "created"],
            results.Select(it => it.Refusal?.Code ?? "created")
        );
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

    private static ListedOffering Row(string title, string address = "Storgata 5") =>
        new(
            new($"off-{Guid.NewGuid():N}"[..28]),
            new(
                OfferingKind.DropIn,
                [new("nb", title, "")],
                Topics: [],
                ForWhom: [],
                Languages: [],
                Price: null,
                new([new WeeklyTime([DayOfWeek.Monday], new(10, 0), new(14, 0))], []),
                OfferingAccess.WalkIn,
                new("Hamar", Venue: null, address, Facilities: []),
                FirstTime: null
            )
        );

    private Command NewCommand() => new(Caller.System, gateway.UniqueName("import"), "");

    private Task<ImmutableArray<Outcome<OfferingView>>> Import(
        OrganisationId centre,
        Command command,
        ImmutableArray<ListedOffering> list,
        CancellationToken cancellation = default
    ) => Grains.OfferingImport(centre).Import(command, list, publish: false, cancellation);

    private async Task<int> Count(OrganisationId centre) =>
        (await Grains.OfferingQueries.List(Caller.System, centre, after: null, limit: 100, default)).Length;
}
