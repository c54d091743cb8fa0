using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Releases;

/// <summary>Texts that were erased after a correction, and what people ask the organisations to do.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordErasedTexts()
    {
        await Send(
            HttpMethod.Put,
            "/v1/centres/nedlagt",
            new { kind = "local", name = "Kari Nordmanns hus" },
            "If-None-Match"
        );
        await Send(HttpMethod.Put, "/v1/centres/nedlagt", new { kind = "local", name = "Huset" });
        await Send(HttpMethod.Post, "/v1/centres/nedlagt/redactions", new { reason = "Et navn" });
        await Send(HttpMethod.Post, "/v1/centres/nedlagt/close", new { successor = "havang" });
        await Send(HttpMethod.Post, "/v1/centres/nedlagt/reopen");
        await Send(HttpMethod.Post, "/v1/centres/nedlagt/close", new { successor = "havang" });

        var evening = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Kveld med Kari Nordmann",
                format = "physical",
                starts = "2099-11-01T18:00",
                ends = "2099-11-01T20:00",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{evening}/confirm");
        await Send(HttpMethod.Patch, evening, new { title = "Kveld" });
        await Send(HttpMethod.Post, $"{evening}/redactions", new { reason = "Et navn" });
        await Send(
            HttpMethod.Post,
            $"{evening}/shape",
            new
            {
                to = "physical",
                starts = "2099-11-02T18:00",
                reason = "Snøstorm",
                reasonIsPublic = true,
            }
        );
        await Send(HttpMethod.Post, $"{evening}/shape", ExampleItems.Shape("physical", "Uvær"));
        await Send(HttpMethod.Post, $"{evening}/door-link");
        await Send(HttpMethod.Delete, $"{evening}/door-link");

        var past = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Høstmøte",
                format = "physical",
                period = "2025-11",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{past}/confirm");
        await Send(HttpMethod.Post, $"{past}/hold");
        await Send(
            HttpMethod.Put,
            $"{past}/minutes",
            new { title = "Referat", text = "Kari Nordmann fortalte." },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            $"{past}/minutes",
            new { title = "Referat", text = "En deltaker fortalte." },
            "If-Match",
            "\"1\""
        );
        await Send(HttpMethod.Post, $"{past}/minutes/redactions", new { version = 1, reason = "Et navn" });
    }

    private async Task RecordOfferings()
    {
        object[] mondays =
        [
            new
            {
                days = new[] { "mon" },
                starts = "10:00",
                ends = "12:00",
            },
        ];
        var cafe = await Send(
            "/v1/offerings",
            new
            {
                owner = "havang",
                kind = "drop-in",
                texts = new[]
                {
                    new
                    {
                        language = "nb",
                        title = "Åpen kafé",
                        body = "Kom innom.",
                    },
                },
                access = "walk-in",
                town = "Lillehammer",
                times = mondays,
                publish = true,
            }
        );
        await Send(HttpMethod.Post, $"{cafe}/check");
        await Send(HttpMethod.Put, $"{cafe}/dates/2026-01-05", new { came = 7 });
        await Send(HttpMethod.Post, $"{cafe}/pause");
        await Send(HttpMethod.Post, $"{cafe}/publish");
    }

    private async Task RecordRecommendations()
    {
        var report = await Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts("Brukerne sier")[..1],
                material = new { kind = "report" },
            }
        );
        await Send(HttpMethod.Post, $"{report}/publish");
        var path = $"{report}/recommendations";
        await Send(
            HttpMethod.Put,
            path,
            new { items = new[] { new { text = "Kari Nordmann bør bli spurt.", service = "trondheim" } } },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            path,
            new
            {
                items = new[]
                {
                    new
                    {
                        number = 1,
                        text = "Alle bør bli spurt.",
                        service = "trondheim",
                        eraseEarlier = true,
                    },
                },
            }
        );
        await Send(
            HttpMethod.Put,
            $"{path}/1/answer",
            new
            {
                answer = "will-do",
                text = "Fra høsten.",
                again = "2099-09-01",
            }
        );
        await Send(HttpMethod.Post, $"{path}/1/seen", new { text = "Det er gjort." });
    }

    /// <summary>A centre answers a hearing that another one registered, after it said that it would not.</summary>
    private async Task RecordTakenConsultation()
    {
        var (_, key) = await CreatePersonWithKey("Siri Hansen", "sagatun");
        var path = await Send(
            "/v1/consultations",
            new
            {
                owner = "kbt",
                title = "Overtas",
                issuer = "Departementet",
                deadline = Later,
            }
        );
        await Send(HttpMethod.Post, $"{path}/open");
        await SendAs(key, HttpMethod.Post, $"{path}/centres/sagatun/decline", new { });
        await SendAs(key, HttpMethod.Post, $"{path}/centres/sagatun/reconsider", new { });
        await SendAs(
            key,
            HttpMethod.Post,
            $"{path}/response",
            new
            {
                lead = "sagatun",
                centres = new[] { "varres" },
                quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                sections = new[]
                {
                    new { title = "Innledning", text = "Kari Nordmann støtter forslaget." },
                    new { title = "Til slutt", text = "Takk." },
                },
            }
        );
        await Send(
            HttpMethod.Put,
            $"{path}/response/sections/1",
            new { title = "Innledning", text = "Vi støtter forslaget." },
            "If-Match",
            "\"1\""
        );
        await Send(
            HttpMethod.Post,
            $"{path}/response/redactions",
            new
            {
                part = "section",
                number = 1,
                version = 1,
                reason = "Et navn",
            }
        );
        await Send(HttpMethod.Post, $"{path}/response/reopen", new { reason = "Ny rekkefølge" });
        await Send(HttpMethod.Post, $"{path}/response/sections/2/move", new { before = 1 });
    }

    private async Task RecordErasureAfterRemovingAPublisher()
    {
        var update = await Draft("Kari forteller", "sagatun");
        await Answer(update, "sagatun", "accept");
        await Send(HttpMethod.Post, $"{update}/publish");
        await Send(HttpMethod.Post, $"{update}/consents/sagatun/remove");
        await Send(HttpMethod.Patch, update, new { texts = Texts("En deltaker forteller"), eraseEarlier = true });
    }

    /// <summary>
    /// Somebody asks what a centre has about them, and wants it erased. Their activity has a message for everybody.
    /// </summary>
    private async Task RecordRequestedData()
    {
        var evening = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Spillkveld",
                format = "physical",
                starts = "2099-12-01T18:00",
                ends = "2099-12-01T20:00",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{evening}/confirm");
        await Send(HttpMethod.Post, $"{evening}/open");
        await Send(
            $"{evening}/registrations",
            new
            {
                mode = "physical",
                name = "Turid Hansen",
                phone = "22 33 44 55",
            }
        );
        using var leader = await SignInAtDesk("Nina Nordmann", "leader");

        // Without a mail server, the page has no form for messages.
        await leader.Send(
            new(HttpMethod.Post, $"/desk/kbt/aktiviteter/{evening.Split('/')[^1]}/folk")
            {
                Content = new FormUrlEncodedContent([
                    new("nr", "0123456789abcdef"),
                    new("knapp", "beskjed"),
                    new("beskjed", "Ta med et spill."),
                    new("lesere", "CurrentAndLater"),
                ]),
            }
        );
        await leader.Open("/desk/kbt/innsyn");
        await leader.Press("Søk", ("sok", "Turid Hansen"));
        await leader.Press("Vis alt");
        await leader.Press("Slett alt for godt");
    }

    private async Task RecordEndedCredentials()
    {
        using var colleague = await SignInAtDesk("Eva Vikar", "editor");
        await colleague.Follow("Meg");
        await colleague.Follow("Logg ut overalt");
        await colleague.Press("Logg ut overalt");

        var rolePath = $"/v1/centres/kbt/staff/{colleague.CurrentId}";
        await Send(HttpMethod.Delete, rolePath);
        await Send(HttpMethod.Put, rolePath, new { role = "reader" });
    }

    private async Task<Visitor> SignInAtDesk(string name, string role, string centre = "kbt")
    {
        var person = await SendAndReadId(HttpMethod.Post, "/v1/persons", new { name });
        await Send(HttpMethod.Put, $"/v1/centres/{centre}/staff/{person}", new { role });
        using var link = await Send(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Innlogging",
                organisation = centre,
                role,
                person,
                purpose = "sign-in-link",
            }
        );
        Visitor staff = new(by.BaseAddress!);
        await staff.Open(
            $"/logg-inn?kode={(await link.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("key").GetString()}"
        );
        await staff.Press("Logg inn");
        return staff;
    }
}
