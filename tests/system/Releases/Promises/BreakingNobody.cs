using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases.Promises;

/// <summary>What was written for 0.2.0 or a later release works with this one.</summary>
public class BreakingNobody
{
    /// <summary>
    /// What did change, in one operation or in whichever has it, each with the reason why nobody can have relied on
    /// what was.
    /// </summary>
    private static readonly string[] known =
    [
        // Taken more widely than before: with blanks, as people paste them.
        @"PUT /v1/members/{}: body.organisationNumber has to match ^[\s.]*([Nn][Oo])?([\s.-]*[0-9]){9}[\s.]*([Mm][Vv][Aa])?[\s.]*$ now",
        "PUT /v1/members/{}: body.organisationNumber has a maxLength of 40 now",
        @"PUT /v1/members/{}: body.municipality has to match ^\s*[0-9]{4}\s*$ now",
        "PUT /v1/members/{}: body.municipality has a maxLength of 20 now",
        // The server never took anything else; only the description did not say so.
        "POST /v1/pictures: query owner has to match ^[a-z0-9]([a-z0-9-]{0,62}[a-z0-9])?$ now",
        "POST /v1/pictures: query focusX has a maximum of 100 now",
        "POST /v1/pictures: query focusY has a maximum of 100 now",
        // Taken more widely than before: several ids instead of one, which had no more than 64 characters.
        "query centre has a maxLength of 3250 now",
        "query network has a maxLength of 3250 now",
        // Taken more widely than before: a date or a time, where the format allowed only one of them.
        @"query from has to match ^\d{4}-\d{2}-\d{2}(T.{1,189})?$ now",
        @"query to has to match ^\d{4}-\d{2}-\d{2}(T.{1,189})?$ now",
        // RFC 5546 wants an organiser where there is a method, and calendars have none. The media type is the same.
        "200 is not text/calendar; charset=utf-8; method=PUBLISH any more",
        // Released in 0.3.0. Requests without a body still work, but a regenerated client needs an argument.
        "POST /v1/activities/{}/confirm: a body is taken now",
        "POST /v1/activities/{}/hold: a body is taken now",
        // Removed in 0.15.0 with the timetable, which could abandon a text or leave refusals out of the letter.
        "POST /v1/consultations/{}/response/freeze: is gone",
        "POST /v1/consultations/{}/response/signing/end: is gone",
    ];

    [Fact]
    public async Task the_openapi_description_has_no_unexplained_breaking_change_since_earlier_releases()
    {
        var releases = Release.All.Where(it => it.IsOut && it.Version != "0.1.0").ToArray();
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database);
        var now = JsonSerializer.Deserialize<JsonElement>(await server.Client.GetStringAsync("/openapi/v1.json"));

        var breaks = releases
            .SelectMany(it =>
                new Contract(JsonSerializer.Deserialize<JsonElement>(File.ReadAllText(it.Description)), now).Breaks()
            )
            .Distinct()
            .ToArray();

        var unknown = breaks.Where(it => !known.Any(reason => Is(it, reason))).ToArray();
        Assert.True(
            unknown.Length == 0,
            $"Since {releases[0].Version} this breaks for whoever uses the API. Leave it as it was, beside what is new; or give the operation a Deprecation (Operation.Deprecated) in this release, and change it in a later one:\n{string.Join('\n', unknown)}"
        );
        Assert.DoesNotContain(known, reason => !breaks.Any(it => Is(it, reason)));
    }

    private static bool Is(string found, string reason) =>
        found == reason || found.EndsWith($": {reason}", StringComparison.Ordinal);
}
