using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Activities;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>What centres arrange, from the plan to the certificate.</summary>
internal sealed partial class Story
{
    private static readonly DateTimeOffset later = new(2099, 9, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly TimeProvider _clock = gateway.Services.GetRequiredService<TimeProvider>();

    private async Task WalkActivities()
    {
        var tomorrow = _clock.GetUtcNow().AddDays(1);
        var plan = new
        {
            owner = _owner,
            kind = "conference",
            title = "Ingenting om oss uten oss",
            series = "ingenting-om-oss-uten-oss",
            format = "hybrid",
            starts = tomorrow,
            ends = tomorrow.AddHours(6),
            place = "Gardermoen",
            funding = "applied",
            topics = new[] { "hope" },
            organisers = new[] { _invited },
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
                    speakers = new[] { new { role = "Likeperson", organisation = _invited } },
                },
            },
            pools = new { physical = new { capacity = 10 }, digital = new { } },
            welcome = "Anne fra Sagatun tar imot deg i døra.",
            listed = true,
        };
        var itemPath = $"/v1/activities/{(await Post("/v1/activities", plan)).Text("id")}";
        await Post($"{itemPath}/organisers/{_invited}/accept", null, _invited);
        await Post($"{itemPath}/organisers/{_invited}/leave", null, _invited);
        await Patch(itemPath, new { organisers = new[] { _invited } }, itemPath);
        await Post($"{itemPath}/organisers/{_invited}/uninvite");
        await Patch(itemPath, new { organisers = new[] { _invited } }, itemPath);
        await Post($"{itemPath}/organisers/{_invited}/accept", null, _invited);
        await Post($"{itemPath}/organisers/{_invited}/remove");
        await Patch(itemPath, new { rules = new { offerHours = 24 } }, itemPath);
        await Post($"{itemPath}/redactions", new { reason = NameThere });
        await Post($"{itemPath}/again", new { starts = later });
        await Post($"{itemPath}/confirm", new { announce = true }, tagOf: itemPath);
        await Post($"{itemPath}/open", tagOf: itemPath);
        var own = $"/calendars/appointments/{itemPath.Split('/')[^1]}.ics";
        foreach (
            var path in new[]
            {
                "/v1/activities",
                $"/v1/activities?centre={_owner}&kind=conference&state=open&from=2000-01-01T00:00:00Z",
                itemPath,
                $"{itemPath[3..]}.html",
                $"/calendars{itemPath[3..]}.ics",
                own,
            }
        )
        {
            await Get(path);
        }

        // People of another organisation, so that nobody who walks is one of them.
        var home = await gateway.CreateCentre();
        var (one, two, three) = (
            await gateway.CreatePersonFor(home, "reader"),
            await gateway.CreatePersonFor(home, "reader"),
            await gateway.CreatePersonFor(home, "reader")
        );
        var registrationsPath = $"{itemPath}/registrations";
        await Post(registrationsPath, new { mode = "digital" }, self: three);
        await Get($"{registrationsPath}/own", self: three);
        var seat = (await one.Post(registrationsPath, new { mode = "physical", party = 10 })).IsStatus(201).Text("id");
        var waits = (await two.Post(registrationsPath, new { mode = "physical", party = 1 })).IsStatus(201).Text("id");
        await Post($"{registrationsPath}/{seat}/choose", new { mode = "digital" }, self: one);
        await Post($"{registrationsPath}/{waits}/accept", self: two);
        await Post($"{registrationsPath}/{seat}/cancel", self: one);
        foreach (var path in new[] { $"{registrationsPath}/{waits}", $"{registrationsPath}/{waits}/notices" })
        {
            await Get(path, self: two);
        }

        await Get(registrationsPath);
        await Get($"{itemPath}/registrations.csv");
        await Get($"{registrationsPath}/organisations");
        var ola = new
        {
            mode = "digital",
            name = "Ola Nordmann",
            email = "ola@example.org",
            externalId = "member-17",
            food = "Glutenfritt",
        };
        await Post($"{registrationsPath}/list", new { registrations = new[] { ola } });
        var entered = (
            await gateway.Operator.Post(
                registrationsPath,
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
        await Patch($"{registrationsPath}/{entered}", corrected, "*");
        await Post($"{registrationsPath}/{waits}/private-link", self: two);
        await Delete($"{registrationsPath}/{entered}");
        await Get($"{itemPath}/waitlist/journal");
        await Post($"{itemPath}/door-link");
        await Delete($"{itemPath}/door-link");
        var shape = new
        {
            to = "digital",
            digital = new { capacity = 550 },
            unanswered = "keep",
            reason = "Finansieringen kom ikke på plass",
            reasonIsPublic = true,
        };
        await Post($"{itemPath}/shape?dryRun=true", shape, tagOf: "*");
        await WalkHeldActivity(two, three);
    }

    /// <summary>One that begins while this looks on, so that somebody can have been there.</summary>
    private async Task WalkHeldActivity(Client two, Client three)
    {
        var soon = _clock.GetUtcNow().AddDays(1);
        var plan = new
        {
            owner = _owner,
            kind = "course",
            title = "Kurs i brukermedvirkning",
            format = "digital",
            starts = soon,
            ends = soon.AddHours(1),
            pools = new { digital = new { } },
        };
        var itemPath =
            $"/v1/activities/{(await gateway.Operator.Post("/v1/activities", plan)).IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{itemPath}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{itemPath}/open", null, IfMatch.Any).IsStatus(200);
        var registrationsPath = $"{itemPath}/registrations";
        var seat = (await two.Post(registrationsPath, new { mode = "digital" })).IsStatus(201).Text("id");
        await Post(registrationsPath, new { mode = "digital" }, self: three); // who walks has a seat too, where they can have one: those agree who took part
        await WalkProceedings(itemPath);
        await gateway.Begin(itemPath);
        await WalkEvaluation(itemPath, two);
        await Post($"{registrationsPath}/{seat}/attend");
        await Delete($"{registrationsPath}/{seat}/attend");
        await gateway.Operator.Post($"{registrationsPath}/{seat}/attend", null);
        foreach (var ending in new[] { "md", "html", "docx" })
        {
            await Get($"{registrationsPath}/{seat}/certificate.{ending}", self: two);
        }

        await Post($"{itemPath}/hold", new { attended = new { digital = 2 } }, tagOf: "*");
        await Get($"{itemPath}/findings");
        await Post($"{itemPath}/report", new { confirmedFindings = Array.Empty<string>() }, tagOf: "*");
        await Post(
            $"{itemPath}/minutes/agree",
            new { hash = (await two.Get($"{itemPath}/minutes")).Text("hash") },
            self: two
        );
        foreach (
            var path in new[]
            {
                $"{itemPath}/report.md",
                $"{itemPath}/report.html",
                $"{itemPath}/report.docx",
                $"{itemPath}/evaluation/results",
                "/v1/evaluations/questions",
                "/v1/evaluations/results?question=useful",
                $"/v1/evidence/attendance?centre={_owner}",
                $"/v1/evidence/attendance.csv?centre={_owner}",
                $"{itemPath}/groupwork",
                $"{itemPath}/groupwork/1",
                $"{itemPath}/groupwork/1/versions",
                $"{itemPath}/groupwork/1/versions/1",
                $"{itemPath}/groupwork/1/tables/3",
                $"{itemPath}/groupwork/1/tables/3/versions",
                $"{itemPath}/groupwork/1/tables/3/versions/1",
                $"{itemPath}/minutes",
                $"{itemPath}/minutes/versions",
                $"{itemPath}/minutes/versions/1",
                $"{itemPath}/evaluation",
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
            await gateway.Operator.Put($"{itemPath}/{part}", text, ("If-Match", "\"1\"")).IsStatus(200);
            await Post($"{itemPath}/{part}/redactions", new { version = 1, reason = NameThere });
        }
    }

    private async Task WalkProceedings(string path)
    {
        await Put(
            $"{path}/groupwork/1",
            new { question = "Hva er mulig hos oss?", summary = "Begynn med det som er **nært**." },
            "new"
        );
        await Put(
            $"{path}/groupwork/1/tables/3",
            new { name = "Bord 3", notes = "Husmøter der alle bestemmer." },
            "new"
        );
        await Put($"{path}/minutes", new { title = "Referat fra samlingen", text = "Fire sentre deltok." }, "new");
        object travel = new
        {
            key = "travel",
            kind = "choice",
            text = "Hvordan kom du?",
            options = new[] { "Tog", "Bil" },
        };
        await Put(
            $"{path}/evaluation",
            new
            {
                questions = new[] { new { key = "useful" }, travel },
                until = later,
                hiddenBelow = 3,
            },
            "new"
        );
        await Post($"{path}/evaluation/codes", new { count = 2 });
    }

    private async Task WalkEvaluation(string path, Client participant)
    {
        var codes = (await gateway.Operator.Post($"{path}/evaluation/codes", new { count = 2 }))
            .IsStatus(201)
            .Json.GetProperty("codes");
        var answers = new[] { new { key = "useful", value = 4 }, new { key = "travel", value = 1 } };
        await Post($"{path}/evaluation/answers", new { code = codes[0], answers });
        await gateway
            .Public.Post($"{path}/evaluation/answers", new { code = codes[1], answers = answers[..1] })
            .IsStatus(200);
        await participant
            .Post($"{path}/evaluation/answers", new { answers = new[] { new { key = "useful", value = 4 } } })
            .IsStatus(200);
        await Post($"{path}/evaluation/close");
        await Post($"{path}/evaluation/redactions", new { reason = NameThere });
    }
}
