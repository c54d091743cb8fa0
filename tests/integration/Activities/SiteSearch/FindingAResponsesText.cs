using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.SiteSearch;

[Trait("Size", "long")]
public class FindingAResponsesText
{
    private const int Sections = 3;
    private const string Text = "Ingen bør miste husleiegarantien.^[Se *Bolig i praksis*.]";
    private const string Excerpt = "Ingen bør miste husleiegarantien. [Se Bolig i praksis.]";

    [Theory, OnDatabases]
    public async Task a_section_is_found_from_submission_to_erasure_also_across_an_upgrade_and_a_restore(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var response = await WriteAndSign(server);
        await AssertNotFound(server);

        await server.Gateway.Operator.SubmitAndSend(response, new { channel = "post", format = "html" });
        await AssertFound(server);

        await RemoveTermsAndMigrate(server);
        await server.BackUp();
        await AssertFound(server);

        await server.Do(
            "POST",
            $"{response}/redactions",
            new
            {
                part = "section",
                number = 1,
                version = 1,
                reason = "Navn",
            }
        );
        await AssertNotFound(server);

        await server.Restore();
        await AssertNotFound(server);
    }

    [Fact]
    public async Task only_printed_statements_and_the_current_outcome_are_found_until_they_are_erased()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var reserving = await server.Gateway.CreateCentre();
        var dissenting = await server.Gateway.CreateCentre();
        var response = await WriteAndSign(server, reserving, dissenting);
        await GiveVerdict(server, response, reserving, "sign-except", "Vi savner kantine.");
        await GiveVerdict(server, response, reserving, "sign-except", "Vi savner ferjerabatt.");
        await GiveVerdict(server, response, dissenting, "dissent", "Vi frykter skjemavelde.");
        Assert.Empty(await FindWords(server));

        await server.Gateway.Operator.SubmitAndSend(response, new { channel = "post", format = "html" });
        await RecordOutcome(server, response, "Gratis parkering");
        await RecordOutcome(server, response, "Gratis tannlege");
        Assert.Equal(["ferjerabatt", "skjemavelde", "tannlege"], await FindWords(server));

        await RemoveTermsAndMigrate(server);
        await server.BackUp();
        Assert.Equal(["ferjerabatt", "skjemavelde", "tannlege"], await FindWords(server));

        var redaction = new
        {
            part = "verdict",
            centre = dissenting,
            reason = "Navn",
        };
        await server.Do("POST", $"{response}/redactions", redaction);
        Assert.Equal(["ferjerabatt", "tannlege"], await FindWords(server));
    }

    /// <summary>The words that the public finds, and sees in an excerpt.</summary>
    private static async Task<List<string>> FindWords(RestartedServer server)
    {
        string[] words = ["kantine", "ferjerabatt", "skjemavelde", "parkering", "tannlege"];
        List<string> found = [];
        foreach (var word in words)
        {
            var hits = await server.Gateway.Public.Get($"/v1/search?q={word}");
            foreach (var hit in hits.Items)
            {
                Assert.Contains(
                    word,
                    hit.GetProperty("snippet").GetProperty("text").GetString(),
                    StringComparison.Ordinal
                );
                found.Add(word);
            }
        }

        return found;
    }

    private static async Task RecordOutcome(RestartedServer server, string response, string asked)
    {
        var submission = response.Replace("/response", "/submission", StringComparison.Ordinal);
        var points = new[] { new { asked, outcome = "adopted" } };
        await server.Do("PUT", $"{submission}/outcome", new { points });
    }

    private static async Task<string> WriteAndSign(RestartedServer server, params string[] parties)
    {
        var lead = await server.Gateway.CreateCentre();
        var consultation = await server.Make(
            "/v1/consultations",
            ExampleItems.Consultation(lead, deadline: "2099-03-01T23:59")
        );
        var response = $"{consultation}/response";
        var sections = new[]
        {
            new { title = "Utskriving", text = Text },
            new { title = "Mat", text = "Ja." },
            new { title = "Reise", text = "Ja." },
        };
        await server.Do(
            "POST",
            response,
            new
            {
                lead,
                centres = parties.Prepend(lead),
                leadFinishes = true,
                sections,
            }
        );
        await AmendLaterSections(server, response);
        await GiveVerdict(server, response, lead, "sign", text: null);
        return response;
    }

    private static async Task GiveVerdict(
        RestartedServer server,
        string response,
        string centre,
        string verdict,
        string? text
    )
    {
        List<object> read = [];
        for (var number = 1; number <= Sections; number++)
        {
            var section = await server.Gateway.Operator.Get($"{response}/sections/{number}");
            read.Add(new { section = number, hash = section.Text("hash") });
        }

        await server.Do(
            "PUT",
            $"{response}/verdicts/{centre}",
            new
            {
                verdict,
                text,
                read,
            }
        );
    }

    private static async Task AmendLaterSections(RestartedServer server, string response)
    {
        var amendment = new
        {
            basedOn = 1,
            from = 0,
            to = 2,
            replacement = "Gi skolemat",
        };
        await server.Do("POST", $"{response}/sections/2/amendments", amendment);
        await server.Do("POST", $"{response}/amendments/1/accept");
        await server.Do("POST", $"{response}/sections/3/amendments", amendment with { replacement = "Gi drosje" });
        await server.Do("POST", $"{response}/amendments/2/accept-reworded", new { basedOn = 1, text = "Gi busskort." });
    }

    /// <summary>Leaves the database as an upgrade finds it.</summary>
    private static async Task RemoveTermsAndMigrate(RestartedServer server)
    {
        var migration = MigrationScript.LoadEmbedded("sqlite").Single(it => it.Name == "searchable-responses");
        await server
            .Service<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.RunScript("UPDATE content SET terms = '' WHERE stream LIKE 'consultation/%'");
                await session.RunScript(migration.Sql);
                await session.Execute($"INSERT INTO installation (name, value) VALUES ({ReadModelRebuild.Due}, '1')");
                await session.Commit();
                return true;
            });
    }

    private static async Task AssertFound(RestartedServer server)
    {
        var page = await new AgendaOutputs(server.Gateway).ReadPage("/sok?q=høringssvar om husleiegaranti i Alta");
        var hit = Assert.Single(page.QuerySelectorAll(".found li")).TextContent;
        Assert.Contains(Excerpt, hit, StringComparison.Ordinal);
        Assert.Contains("Høring, frist 1. mars 2099", hit, StringComparison.Ordinal);
        Assert.Single((await server.Gateway.Public.Get("/v1/responses?q=husleiegaranti utskriving")).Items);
        Assert.Single((await server.Gateway.Public.Get("/v1/responses?q=skolemat busskort")).Items);
        Assert.Empty((await server.Gateway.Public.Get("/v1/search?q=drosje")).Items);
    }

    private static async Task AssertNotFound(RestartedServer server)
    {
        Assert.Empty((await server.Gateway.Operator.Get("/v1/search?q=husleiegaranti")).Items);
        Assert.Empty((await server.Gateway.Operator.Get("/v1/search?q=utskriving")).Items);
    }
}
