using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Activities;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>What centres arrange, from the plan to the certificate.</summary>
internal sealed partial class Story
{
    private static readonly DateTimeOffset later = new(2099, 9, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly TimeProvider clock = gateway.Services.GetRequiredService<TimeProvider>();

    private async Task Activities()
    {
        var tomorrow = clock.GetUtcNow().AddDays(1);
        var plan = new
        {
            owner,
            kind = "conference",
            title = "Ingenting om oss uten oss",
            series = "ingenting-om-oss-uten-oss",
            format = "hybrid",
            starts = tomorrow,
            ends = tomorrow.AddHours(6),
            place = "Gardermoen",
            funding = "applied",
            topics = new[] { "hope" },
            organisers = new[] { invited },
            questions = new[] { "food", "overnight", "transport" },
            partners = new[] { new { id = common.Centre, role = "co-organiser" } },
            programme = new[]
            {
                new
                {
                    starts = tomorrow,
                    ends = tomorrow.AddHours(1),
                    title = "Åpning",
                    room = "Storsalen",
                    speakers = new[] { new { role = "Likeperson", organisation = invited } },
                },
            },
            pools = new { physical = new { capacity = 10 }, digital = new { } },
            welcome = "Anne fra Sagatun tar imot deg i døra.",
            listed = true,
        };
        var there = $"/v1/activities/{(await Post("/v1/activities", plan)).Text("id")}";
        await Post($"{there}/organisers/{invited}/accept", null, invited);
        await Post($"{there}/organisers/{invited}/leave", null, invited);
        await Patch(there, new { rules = new { offerHours = 24 } }, there);
        await Post($"{there}/redactions", new { reason = NameThere });
        await Post($"{there}/again", new { starts = later });
        await Post($"{there}/confirm", new { announce = true }, tagOf: there);
        await Post($"{there}/open", tagOf: there);
        var own = $"/calendars/appointments/{there.Split('/')[^1]}.ics";
        foreach (
            var path in new[]
            {
                "/v1/activities",
                $"/v1/activities?centre={owner}&kind=conference&state=open&from=2000-01-01T00:00:00Z",
                there,
                $"{there[3..]}.html",
                $"/calendars{there[3..]}.ics",
                own,
            }
        )
        {
            await Get(path);
        }

        // People of another organisation, so that nobody who walks is one of them.
        var home = await gateway.Centre();
        var (one, two, three) = (
            await gateway.PersonFor(home, "reader"),
            await gateway.PersonFor(home, "reader"),
            await gateway.PersonFor(home, "reader")
        );
        var place = $"{there}/registrations";
        await Post(place, new { mode = "digital" }, self: three);
        await Get($"{place}/own", self: three);
        var seat = (await one.Post(place, new { mode = "physical", party = 10 })).IsStatus(201).Text("id");
        var waits = (await two.Post(place, new { mode = "physical", party = 1 })).IsStatus(201).Text("id");
        await Post($"{place}/{seat}/choose", new { mode = "digital" }, self: one);
        await Post($"{place}/{waits}/accept", self: two);
        await Post($"{place}/{seat}/cancel", self: one);
        foreach (var path in new[] { $"{place}/{waits}", $"{place}/{waits}/notices" })
        {
            await Get(path, self: two);
        }

        await Get(place);
        await Get($"{there}/registrations.csv");
        await Get($"{place}/organisations");
        var ola = new
        {
            mode = "digital",
            name = "Ola Nordmann",
            email = "ola@example.org",
            externalId = "member-17",
            food = "Glutenfritt",
        };
        await Post($"{place}/list", new { registrations = new[] { ola } });
        var entered = (
            await gateway.Operator.Post(
                place,
                new
                {
                    mode = "digital",
                    name = "Anne Hansen",
                    externalId = "member-18",
                }
            )
        ).IsStatus(201).Text("id");
        object corrected = new
        {
            phone = "00 00 00 00",
            note = "Rullestol",
            food = "Vegetar",
            overnight = true,
            transport = "Skyss fra toget",
        };
        await Patch($"{place}/{entered}", corrected, "*");
        await Post($"{place}/{waits}/private-link", self: two);
        await Delete($"{place}/{entered}");
        await Get($"{there}/waitlist/journal");
        await Post($"{there}/door-link");
        await Delete($"{there}/door-link");
        var shape = new
        {
            to = "digital",
            digital = new { capacity = 550 },
            unanswered = "keep",
            reason = "Finansieringen kom ikke på plass",
        };
        await Post($"{there}/shape?dryRun=true", shape, tagOf: "*");
        await Held(two, three);
    }

    /// <summary>One that begins while this looks on, so that somebody can have been there.</summary>
    private async Task Held(Client two, Client three)
    {
        var soon = clock.GetUtcNow().AddDays(1);
        var plan = new
        {
            owner,
            kind = "course",
            title = "Kurs i brukermedvirkning",
            format = "digital",
            starts = soon,
            ends = soon.AddHours(1),
            pools = new { digital = new { } },
        };
        var there = $"/v1/activities/{(await gateway.Operator.Post("/v1/activities", plan)).IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{there}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{there}/open", null, IfMatch.Any).IsStatus(200);
        var place = $"{there}/registrations";
        var seat = (await two.Post(place, new { mode = "digital" })).IsStatus(201).Text("id");
        await Post(place, new { mode = "digital" }, self: three); // who walks has a seat too, where they can have one: those agree who took part
        await Proceedings(there);
        await gateway.Begin(there);
        await Evaluation(there, two);
        await Post($"{place}/{seat}/attend");
        await Delete($"{place}/{seat}/attend");
        await gateway.Operator.Post($"{place}/{seat}/attend", null);
        foreach (var ending in new[] { "md", "html", "docx" })
        {
            await Get($"{place}/{seat}/certificate.{ending}", self: two);
        }

        await Post($"{there}/hold", new { attended = new { digital = 2 } }, tagOf: "*");
        await Post(
            $"{there}/minutes/agree",
            new { hash = (await two.Get($"{there}/minutes")).Text("hash") },
            self: two
        );
        await Post($"{there}/report", tagOf: "*");
        foreach (
            var path in new[]
            {
                $"{there}/report.md",
                $"{there}/report.html",
                $"{there}/report.docx",
                $"{there}/evaluation/results",
                "/v1/evaluations/questions",
                "/v1/evaluations/results?question=useful",
                $"/v1/evidence/attendance?centre={owner}",
                $"/v1/evidence/attendance.csv?centre={owner}",
                $"{there}/groupwork",
                $"{there}/groupwork/1",
                $"{there}/groupwork/1/versions",
                $"{there}/groupwork/1/versions/1",
                $"{there}/groupwork/1/tables/3",
                $"{there}/groupwork/1/tables/3/versions",
                $"{there}/groupwork/1/tables/3/versions/1",
                $"{there}/minutes",
                $"{there}/minutes/versions",
                $"{there}/minutes/versions/1",
                $"{there}/evaluation",
            }
        )
        {
            await Get(path);
        }

        foreach (
            var (part, text) in new (string, object)[]
            {
                ("groupwork/1", new { question = "Hva nå?" }),
                ("groupwork/1/tables/3", new { notes = "Mer." }),
                ("minutes", new { title = "Referat", text = "Vi kom." }),
            }
        )
        {
            await gateway.Operator.Put($"{there}/{part}", text, ("If-Match", "\"1\"")).IsStatus(200);
            await Post($"{there}/{part}/redactions", new { version = 1, reason = NameThere });
        }
    }

    private async Task Proceedings(string there)
    {
        await Put(
            $"{there}/groupwork/1",
            new { question = "Hva er mulig hos oss?", summary = "Begynn med det som er **nært**." },
            "new"
        );
        await Put(
            $"{there}/groupwork/1/tables/3",
            new { name = "Bord 3", notes = "Husmøter der alle bestemmer." },
            "new"
        );
        await Put($"{there}/minutes", new { title = "Referat fra samlingen", text = "Fire sentre deltok." }, "new");
        object travel = new
        {
            key = "travel",
            kind = "choice",
            text = "Hvordan kom du?",
            options = new[] { "Tog", "Bil" },
        };
        await Put(
            $"{there}/evaluation",
            new
            {
                questions = new[] { new { key = "useful" }, travel },
                until = later,
                hiddenBelow = 3,
            },
            "new"
        );
        await Post($"{there}/evaluation/codes", new { count = 2 });
    }

    private async Task Evaluation(string there, Client participant)
    {
        var codes = (await gateway.Operator.Post($"{there}/evaluation/codes", new { count = 2 }))
            .IsStatus(201)
            .Json.GetProperty("codes");
        var answers = new[] { new { key = "useful", value = 4 }, new { key = "travel", value = 1 } };
        await Post($"{there}/evaluation/answers", new { code = codes[0], answers });
        await gateway
            .Public.Post($"{there}/evaluation/answers", new { code = codes[1], answers = answers[..1] })
            .IsStatus(200);
        await participant
            .Post($"{there}/evaluation/answers", new { answers = new[] { new { key = "useful", value = 4 } } })
            .IsStatus(200);
        await Post($"{there}/evaluation/close");
        await Post($"{there}/evaluation/redactions", new { reason = NameThere });
    }
}
