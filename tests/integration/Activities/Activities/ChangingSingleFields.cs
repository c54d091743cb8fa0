using System.Text.Json;

namespace NetworkBackend.Tests.Activities;

/// <summary>A merge patch changes what it names, and nothing else (RFC 7396).</summary>
[Collection("site")]
public class ChangingSingleFields(RunningGateway gateway)
{
    private static bool Has(Reply reply, string field) =>
        reply.Json.TryGetProperty(field, out var json) && json.ValueKind != JsonValueKind.Null;

    [Fact]
    public async Task patching_single_fields_of_an_activity_keeps_the_other_fields()
    {
        var (centre, partner) = (await gateway.CreateCentre(), await gateway.CreateMember());
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var proposed = await editor
            .Post(
                "/v1/activities",
                new
                {
                    owner = centre,
                    kind = "seminar",
                    title = "Om håp",
                    summary = "En dag.",
                    place = "Hamar",
                    topics = new[] { "hope" },
                    format = "hybrid",
                    partners = new[] { new { id = partner, role = "co-organiser" } },
                    starts = "2030-05-06T10:00",
                    ends = "2030-05-06T15:00",
                    pools = new
                    {
                        physical = new { capacity = 20, shares = new[] { new { centre, seats = 4 } } },
                        digital = new { capacity = 100 },
                        sharesUntil = "2030-05-01T10:00",
                    },
                    rules = new
                    {
                        offerHours = 12,
                        retentionDays = 14,
                        largestParty = 3,
                    },
                }
            )
            .IsStatus(201);
        var path = $"/v1/activities/{proposed.Text("id")}";

        var changed = await editor
            .Patch(
                path,
                new
                {
                    title = "Om håp og mot",
                    summary = "",
                    rules = new { offerHours = 24 },
                    pools = new { physical = new { capacity = 25 } },
                },
                IfMatch.Any
            )
            .IsStatus(200);

        Assert.Equal(("Om håp og mot", "Hamar"), (changed.Text("title"), changed.Text("place")));
        Assert.False(Has(changed, "summary"));
        Assert.Equal(partner, changed.Json.GetProperty("partners")[0].GetProperty("id").GetString());
        Assert.Equal("hope", changed.Json.GetProperty("topics")[0].GetString());
        var rules = changed.Json.GetProperty("rules");
        int Rule(string name) => rules.GetProperty(name).GetInt32();
        Assert.Equal((24, 14, 3), (Rule("offerHours"), Rule("retentionDays"), Rule("largestParty")));
        var (physical, digital) = (
            changed.Json.GetProperty("pools").GetProperty("physical"),
            changed.Json.GetProperty("pools").GetProperty("digital")
        );
        Assert.Equal(
            (25, 100),
            (physical.GetProperty("capacity").GetInt32(), digital.GetProperty("capacity").GetInt32())
        );
        Assert.Equal(4, physical.GetProperty("shares")[0].GetProperty("seats").GetInt32());
    }

    [Fact]
    public async Task patching_the_profile_replaces_the_whole_profile_as_in_earlier_releases()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var proposed = await editor
            .Post(
                "/v1/activities",
                ExampleItems.Activity(centre, title: "Om håp", kind: "seminar", period: "2030-05", place: "Hamar")
            )
            .IsStatus(201);
        var path = $"/v1/activities/{proposed.Text("id")}";

        var changed = await editor
            .Patch(path, new { profile = new { kind = "seminar", title = "Uten sted" } }, IfMatch.Any)
            .IsStatus(200);
        Assert.False(Has(changed, "place"));
    }
}
