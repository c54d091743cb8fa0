using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The main forms of the site and the desk. Each method can be repeated.</summary>
internal sealed class FormWrites(SweptServer server, Prose prose)
{
    private const string Desk = $"/desk/{MainCentre}";
    private static readonly string[] weekdays = ["Mandag", "Tirsdag", "Onsdag", "Torsdag", "Fredag"];

    /// <summary>The list comes last, because it multiplies the network's offerings.</summary>
    public Func<Task>[] Scenarios =>
        [
            SignUp,
            () => ErasePerson(server.Leader, Desk),
            () => ErasePerson(server.Operator, "/drift"),
            Search,
            Edit,
            PublishList,
        ];

    private Task<Reply> SignUp()
    {
        var person = prose.Below(int.MaxValue);
        return Send(
            server.Visitor,
            $"/pamelding/{server.Examples["activity"]}",
            "[name=navn]",
            ("navn", Prose.PersonName(person)),
            ("kontakt", Prose.PersonAddress(person))
        );
    }

    private async Task ErasePerson(Client browser, string home)
    {
        var person = prose.Below(int.MaxValue);
        SweptNetwork network = new(server.Api, server.Examples, prose);
        await network.Register(server.Examples["activity"], [person]);

        var found = await Send(browser.As("search"), $"{home}/innsyn", "[name=sok]", ("sok", Prose.PersonName(person)));
        var shown = await server.Timed(browser).As("show").Submit(found, "[name=hvem]");
        await server.Timed(browser).Submit(shown, "form[action*='/slett'], [formaction*='/slett']");
    }

    private async Task Search()
    {
        await Send(server.Leader.As("search"), $"{Desk}/saker", "[name=sok]", ("sok", Prose.CommonWord));
        await Send(server.Leader.As("search"), $"{Desk}/svar", "[name=sok]", ("sok", Prose.CommonWord));
    }

    private async Task Edit()
    {
        var examples = server.Examples;
        await Send(server.Leader, $"{Desk}/svar/{examples["60-pages"]}", "[value=godta]");
        await Send(
            server.Leader,
            $"{Desk}/saker/{examples["20-photos"]}",
            "[value=lagre]",
            ("tittel-nb", prose.Title())
        );
        await Send(
            server.Leader,
            $"{Desk}/tilbud/{examples["offering"]}",
            "[value=lagre]",
            ("tittel-nb", prose.Title())
        );
    }

    /// <summary>For a new centre each time, so that all rows are new.</summary>
    private async Task PublishList()
    {
        var centre = $"senter-{1000 + prose.Below(1_000_000)}";
        var profile = new
        {
            kind = "local",
            name = prose.Title(),
            place = "Hamar",
            contact = new { address = "Prøvegata 1, Hamar", telephone = "00 00 00 00" },
        };
        await server.Api.PutNew($"/v1/centres/{centre}", profile);
        var leader = await server.SignInAsLeaderOf(centre);

        var rows = Enumerable
            .Range(0, Scale.Of(300, tiny: 3))
            .Select(it => $"{prose.Title()} {it}\t{weekdays[it % 5]}\t{10 + (it % 8)}-{12 + (it % 8)}");
        var list = string.Join('\n', rows.Prepend("Navn\tDag\tTid"));
        var preview = await Send(
            leader.As("preview of 300"),
            $"/desk/{centre}/tilbud/liste",
            "[name=liste]",
            ("liste", list)
        );
        await server.Timed(leader).As("publishing 300").Submit(preview, "[value=publiser]");
    }

    private async Task<Reply> Send(Client browser, string path, string selector, params (string, string)[] typed)
    {
        var page = await browser.Get(path);
        return await server.Timed(browser).Submit(page, selector, typed);
    }
}
