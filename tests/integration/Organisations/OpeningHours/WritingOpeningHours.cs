using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Tests.OpeningHours;

[Collection("gateway")]
[Trait("Size", "rest")]
public class WritingOpeningHours(RunningGateway gateway)
{
    private static readonly (string, string) create = ("If-None-Match", "*");
    private static readonly object[] workdays =
    [
        new
        {
            days = new[] { "mon", "tue", "wed", "thu", "fri" },
            starts = "08:00",
            ends = "15:30",
        },
    ];

    private static string Today => Oslo.DayOf(TestClock.Now).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    [Fact]
    public async Task opening_hours_round_trip_through_get_and_put_without_a_new_etag()
    {
        var centre = await gateway.CreateCentre();
        await gateway.Public.Get($"/v1/centres/{centre}/hours").IsProblem(404, "hours.not_found");
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var written = await editor
            .Put(
                $"/v1/centres/{centre}/hours",
                new
                {
                    times = workdays,
                    visits = "ring-first",
                    firstVisit = "Bare kom.",
                    exceptions = new[]
                    {
                        new
                        {
                            date = "2099-12-24",
                            until = "2099-12-31",
                            reason = "Stengt i jula",
                            reasonIsPublic = true,
                        },
                    },
                },
                create
            )
            .IsStatus(201);

        var read = await gateway.Public.Get($"/v1/centres/{centre}/hours");
        Assert.Equal(written.Tag, read.Tag);
        Assert.Equal("Stengt i jula", read.Json.GetProperty("exceptions")[0].GetProperty("reason").GetString());
        await editor
            .Put($"/v1/centres/{centre}/hours", read.Json, ("If-Match", "\"9\""))
            .IsProblem(412, "precondition.failed");
        Assert.Equal(
            read.Tag,
            (await editor.Put($"/v1/centres/{centre}/hours", read.Json, ("If-Match", read.Tag!))).IsStatus(200).Tag
        );

        var check = await editor.Post($"/v1/centres/{centre}/hours/check", null).IsStatus(200);
        Assert.Equal(Today, check.Text("checked"));
    }

    [Theory]
    [InlineData(
        """{ "visits": "walk-in", "times": [{ "days": ["mon"], "starts": "12:00", "ends": "10:00" }] }""",
        "$.times[0].ends"
    )]
    [InlineData(
        """{ "visits": "walk-in", "times": [{ "days": [], "starts": "10:00", "ends": "12:00" }] }""",
        "$.times[0].days"
    )]
    [InlineData(
        """{ "visits": "walk-in", "times": [{ "days": ["mon"], "starts": "10:00", "ends": "12:00" }], "from": "2027-02-02", "until": "2027-02-05" }""",
        "$.times[0].days"
    )]
    [InlineData(
        """{ "visits": "walk-in", "times": [{ "days": ["mon"], "starts": "10:00", "ends": "12:00", "every": 2 }] }""",
        "$.from"
    )]
    [InlineData("""{ "visits": "walk-in", "from": "2027-02-31" }""", "$.from")]
    [InlineData(
        """{ "visits": "walk-in", "exceptions": [{ "date": "2027-02-01" }, { "date": "2027-02-31" }] }""",
        "$.exceptions[1].date"
    )]
    public async Task invalid_opening_hours_get_422_naming_the_field_and_nothing_is_stored(string body, string field)
    {
        var centre = await gateway.CreateCentre();
        var refused = await gateway.Operator.Send("PUT", $"/v1/centres/{centre}/hours", Client.Raw(body), create);
        Assert.Equal(422, refused.Status);
        Assert.Equal(field, Assert.Single(refused.Json.GetProperty("errors").EnumerateObject()).Name);
        await gateway.Public.Get($"/v1/centres/{centre}/hours").IsProblem(404, "hours.not_found");
    }

    [Fact]
    public async Task another_centres_leader_gets_403_and_an_unknown_centre_gets_404()
    {
        var centre = await gateway.CreateCentre();
        var other = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        await other
            .Put($"/v1/centres/{centre}/hours", new { visits = "walk-in" }, create)
            .IsProblem(403, "hours.not_editor");
        await gateway
            .Operator.Put($"/v1/centres/{gateway.UniqueName("nobody")}/hours", new { visits = "walk-in" }, create)
            .IsProblem(404, "centre.not_found");
    }

    /// <summary>Programs from before the hours replace a centre as a whole.</summary>
    [Fact]
    public async Task the_computed_hours_text_still_follows_the_hours_after_an_older_client_replaces_the_centre()
    {
        var centre = await gateway.CreateCentre();
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new
            {
                visits = "walk-in",
                times = workdays,
                @checked = Today,
            },
            create
        );
        var read = await gateway.Public.Get($"/v1/centres/{centre}");
        Assert.Equal("Mandag til fredag kl. 8–15.30", HoursOf(read.Json));

        Assert.Equal(
            read.Tag,
            (await gateway.Operator.Put($"/v1/centres/{centre}", read.Json, ("If-Match", read.Tag!))).IsStatus(200).Tag
        );
        await gateway
            .Operator.Put(
                $"/v1/centres/{centre}",
                new
                {
                    kind = "local",
                    name = "Nytt navn",
                    contact = new { },
                },
                IfMatch.Any
            )
            .IsStatus(200);
        Assert.Equal(
            "08:00",
            (await gateway.Public.Get($"/v1/centres/{centre}/hours"))
                .Json.GetProperty("times")[0]
                .GetProperty("starts")
                .GetString()
        );

        // What was computed did not become a text of its own: it follows the hours.
        var saturday = new[]
        {
            new
            {
                days = new[] { "sat" },
                starts = "10:00",
                ends = "12:00",
            },
        };
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new { visits = "walk-in", times = saturday },
            IfMatch.Any
        );
        Assert.Equal("Lørdag kl. 10–12", HoursOf((await gateway.Public.Get($"/v1/centres/{centre}")).Json));
    }

    [Fact]
    public async Task saving_opening_hours_leaves_the_centres_own_hours_text_unchanged()
    {
        var centre = await gateway.CreateCentre();
        await gateway.Operator.Put(
            $"/v1/centres/{centre}",
            new
            {
                kind = "local",
                name = "A",
                contact = new { openingHours = "Hver dag" },
            },
            IfMatch.Any
        );
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new
            {
                visits = "walk-in",
                times = workdays,
                @checked = Today,
            },
            create
        );
        Assert.Equal("Hver dag", HoursOf((await gateway.Public.Get($"/v1/centres/{centre}")).Json));
    }

    [Fact]
    public async Task opening_hours_texts_stay_out_of_the_event_log_and_earlier_versions_are_erased()
    {
        var centre = await gateway.CreateCentre();
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new { visits = "walk-in", firstVisit = "Spør etter Kari" },
            create
        );
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new { visits = "walk-in", firstVisit = "Ring på" },
            IfMatch.Any
        );

        var readModel = (IReadModel)gateway.Services.GetService(typeof(IReadModel))!;
        var stream = $"hours/o:{centre}";
        Assert.Equal(
            "Ring på",
            Assert.Single(
                await readModel.Query(
                    $"SELECT body FROM content WHERE stream = {stream}",
                    row => row.Text("body"),
                    CancellationToken.None
                )
            )
        );
        var events = await readModel.Query(
            $"SELECT payload FROM journal WHERE stream = {stream}",
            row => row.Text("payload"),
            CancellationToken.None
        );
        Assert.Equal(2, events.Length);
        Assert.All(events, it => Assert.DoesNotContain("Kari", it, StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_place_search_lists_the_nearest_centre_first()
    {
        var centre = gateway.UniqueName("elverum");
        await gateway.Operator.Put(
            $"/v1/centres/{centre}",
            new
            {
                kind = "local",
                name = centre,
                place = "Elverum",
            },
            create
        );
        var near = await gateway.Public.Get("/v1/doors?place=elverum").IsStatus(200);
        Assert.Equal("Elverum", near.Text("place"));
        Assert.Equal(
            (centre, 0),
            (
                near.Items.First().GetProperty("centre").GetString(),
                near.Items.First().GetProperty("kilometres").GetInt32()
            )
        );
        await gateway.Public.Get("/v1/doors?place=Atlantis").IsProblem(404, "doors.no_such_place");
        Assert.Contains((await gateway.Public.Get("/v1/doors")).Items, it =>
            it.GetProperty("centre").GetString() == centre
        );
    }

    [Fact]
    public async Task only_editors_of_centres_can_change_the_help_words()
    {
        // The tests share one list, and others look for its usual words.
        var words = JsonNode.Parse((await gateway.Public.Get("/v1/help-words")).Body)!;
        Assert.Contains(words["entries"]!.AsArray(), it => it!["words"]!.AsArray().Any(one => (string)one! == "rus"));
        var editor = await gateway.IssueKeyFor(await gateway.CreateCentre(), "editor");
        var word = gateway.UniqueName("kaffe");
        words["entries"]!
            .AsArray()
            .Add(
                JsonNode.Parse(
                    $$"""{ "words": ["{{word}}"], "leadsTo": [{ "kind": "telephone", "target": "116 123", "title": "Snakk" }] }"""
                )
            );
        await editor.Put("/v1/help-words", words, IfMatch.Any).IsStatus(200);
        var found = await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .HelpWordQueries.ListMatches(word, "nb", CancellationToken.None);
        Assert.Equal("Snakk", Assert.Single(found).Title);

        var code = new[]
        {
            new
            {
                kind = "page",
                target = "javascript:alert(1)",
                title = "X",
            },
        };
        var script = new { entries = new[] { new { words = new[] { word }, leadsTo = code } } };
        await editor.Put("/v1/help-words", script, IfMatch.Any).IsProblem(422, "help.target");
        var reader = await gateway.IssueKeyFor(await gateway.CreateCentre(), "reader");
        await reader.Put("/v1/help-words", words, IfMatch.Any).IsProblem(403, "help.not_editor");
        var editorOfMember = await gateway.IssueKeyFor(await gateway.CreateMember(), "editor");
        await editorOfMember.Put("/v1/help-words", words, IfMatch.Any).IsProblem(403, "help.not_editor");
    }

    private static string? HoursOf(JsonElement centre) =>
        centre.GetProperty("contact").GetProperty("openingHours").GetString();
}
