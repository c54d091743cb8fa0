using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Bench.Loading;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// What happens in a golden journal: everything that can be recorded, on top of the demo network and a small one by
/// size.
/// </summary>
internal sealed partial class GoldenStory(HttpClient by)
{
    private const string Later = "2099-01-01T09:00:00Z";
    private const int Revisions = 105; // a snapshot is kept every hundred events

    private static readonly string[] conditional =
    [
        "/follow",
        "/publish",
        "/withdraw",
        "/confirm",
        "/open",
        "/hold",
        "/report",
        "/shape",
        "/merge",
        "/nedlagt/close",
        "/nedlagt/reopen",
    ];
    private int _sent;

    public async Task Tell()
    {
        await new Load(by, new Size(8, 6, 12), _ => { }).Run(CancellationToken.None);
        await RecordProfiles();
        await RecordMemberships();
        await RecordMembersInANetwork();
        await RecordPeopleAndKeys();
        await RecordConsents();
        await RecordManyRevisions();
        await RecordPins();
        await RecordSchedules();
        await RecordConsultations();
        await RecordSubmission();
        await RecordMeetings();
        await RecordNewsFromElsewhere();
        await RecordWebhooks();
        await RecordCorrectedPerson();
        await RecordPeopleByName();
        await RecordCorrectedMinutes();
        await RecordPicturesAndPages();
        await RecordFiles();
        await RecordOpenDoors();
        await RecordDeletedDraft();
        await RecordMirroredPost();
        await RecordChangedOriginal();
        await RecordFollowedOriginal();
        await RecordPostsThatLeaveWordPress();
        await RecordErasedTexts();
        await RecordErasureAfterRemovingAPublisher();
        await RecordEndedCredentials();
        await RecordOfferings();
        await RecordBorrowedHouse();
        await RecordRemovedLink();
        await RecordRecommendations();
        await RecordTakenConsultation();
        await RecordChangedParties();
        await RecordChangesByACentre();
        await RecordLateParticipantAndNewsFromMinutes();
        await RecordFeedbackOnADraft();
        await RecordRequestedData();
        await RecordClosedDay();
        await RecordSentProgramme();
        await RecordFollowedCalendar();
        await RecordHeldReport();
    }

    private async Task RecordProfiles()
    {
        await Send(
            HttpMethod.Put,
            "/v1/centres/havang",
            new
            {
                kind = "local",
                name = "Havang",
                place = "Lillehammer",
                region = "Innlandet",
                site = "https://havang.no",
                departments = new[] { "Kjøkkenet" },
                values = new[] { "håp" },
                board = new
                {
                    mandate = "Drives av brukerne",
                    seats = 5,
                    termEnds = "2099-12-31",
                },
            }
        );
        await Send(
            HttpMethod.Put,
            "/v1/members/trondheim",
            new
            {
                kind = "municipality",
                name = "Trondheim",
                municipality = "5001",
                municipalityFrom = "2018-01-01",
            }
        );
        await Send(
            HttpMethod.Put,
            "/v1/networks/knutepunkt",
            new
            {
                kind = "national",
                name = "Knutepunktet",
                goals = new[] { "Egenmakt" },
                from = "2018-01-01",
            }
        );
    }

    private async Task RecordMemberships()
    {
        await Send(HttpMethod.Post, "/v1/networks/knutepunkt/invitations", new { member = "havang", role = "member" });
        await Send(HttpMethod.Post, "/v1/networks/knutepunkt/members/havang/accept");
        await Send(
            HttpMethod.Post,
            "/v1/networks/knutepunkt/applications",
            new { member = "midtpunktet", role = "observer" }
        );
        await Send(
            HttpMethod.Post,
            "/v1/networks/knutepunkt/invitations",
            new { member = "stabburshella", role = "member" }
        );
        await Send(
            HttpMethod.Put,
            "/v1/networks/knutepunkt/members:sync",
            new
            {
                members = new[]
                {
                    new { member = "havang", role = "supporter" },
                    new { member = "ks", role = "observer" },
                },
            }
        );
        await Send(HttpMethod.Post, "/v1/networks/knutepunkt/members/ks/leave");
    }

    private async Task RecordPeopleAndKeys()
    {
        var stays = await SendAndReadId(
            HttpMethod.Post,
            "/v1/persons",
            new { name = "Kari Nordmann", email = "kari@example.org" }
        );
        var goes = await SendAndReadId(
            HttpMethod.Post,
            "/v1/persons",
            new { name = "Ola Nordmann", email = "ola@example.org" }
        );
        await Send(HttpMethod.Put, $"/v1/centres/kbt/staff/{stays}", new { role = "leader" });
        await Send(HttpMethod.Put, $"/v1/centres/varres/staff/{stays}", new { role = "reader" });
        await Send(HttpMethod.Delete, $"/v1/centres/varres/staff/{stays}");
        await Send(HttpMethod.Put, $"/v1/centres/kbt/staff/{goes}", new { role = "editor" });
        await Send(HttpMethod.Post, $"/v1/persons/{goes}/erase");
        await Send(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Redaksjonen",
                organisation = "kbt",
                role = "editor",
                person = stays,
                scopes = new[] { "updates.write" },
                expires = Later,
            }
        );
        var lost = await SendAndReadId(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Mistet",
                organisation = "kbt",
                role = "reader",
            }
        );
        await Send(HttpMethod.Delete, $"/v1/keys/{lost}");
    }

    private async Task RecordConsents()
    {
        var update = await Draft("Alle svar", "sagatun", "varres", "bikuben");
        await Send(HttpMethod.Patch, update, new { texts = Texts("Alle svar, rettet"), tags = new[] { "rettet" } });
        await Send(HttpMethod.Post, $"{update}/publish");
        await Answer(update, "sagatun", "accept");
        await Answer(update, "sagatun", "withdraw");
        await Answer(update, "varres", "decline");
        await Send(
            HttpMethod.Post,
            $"{update}/redactions",
            new
            {
                revision = 1,
                reason = "Et navn",
                languages = new[] { "nn" },
            }
        );
        var changed = await Draft("Får nytt innhold", "bikuben");
        await Send(
            HttpMethod.Post,
            $"{changed}/consents/bikuben",
            new { answer = "accept", comment = "Ja, hvis datoen står." }
        );
        await Send(HttpMethod.Patch, changed, new { texts = Texts("Har nytt innhold"), newContent = true });
        await Send(HttpMethod.Post, $"{changed}/consents/kbt/read");
        await Send(HttpMethod.Delete, $"{changed}/consents/bikuben/comment");
        await Send(HttpMethod.Delete, $"{changed}/consents/bikuben");
        var back = await Draft("Trekkes tilbake", "sagatun");
        await Answer(back, "sagatun", "accept");
        await Send(HttpMethod.Post, $"{back}/publish");
        await Send(HttpMethod.Post, $"{back}/withdraw", new { reason = "Sendt for tidlig" });
    }

    private async Task RecordManyRevisions()
    {
        var update = await Send("/v1/updates", new { owner = "sagatun", texts = Texts("Skrives om og om igjen")[..1] });
        await Send(HttpMethod.Post, $"{update}/publish");
        for (var i = 0; i < Revisions; i++)
        {
            await Send(
                HttpMethod.Patch,
                update,
                new { texts = Texts(string.Create(CultureInfo.InvariantCulture, $"Skrevet om {i}"))[..1] }
            );
        }
    }

    private async Task RecordPins()
    {
        var (stays, goes) = (await Draft("Festet"), await Draft("Ikke festet lenger"));
        foreach (var update in new[] { stays, goes })
        {
            await Send(HttpMethod.Post, $"{update}/publish");
            await Send(HttpMethod.Put, $"/v1/feeds/all/pins/{update.Split('/')[^1]}", new { until = Later });
        }

        await Send(HttpMethod.Put, $"/v1/feeds/centres/kbt/pins/{stays.Split('/')[^1]}", new { until = Later });
        await Send(HttpMethod.Delete, $"/v1/feeds/all/pins/{goes.Split('/')[^1]}");
    }

    /// <summary>
    /// One that comes out by itself, one that a rule keeps from it, one that waits and one that waits no more.
    /// </summary>
    private async Task RecordSchedules()
    {
        await Send(HttpMethod.Put, "/v1/networks/avsluttes", Network("Avsluttes", "2099-12-31"), "If-None-Match");
        await Send(
            HttpMethod.Put,
            "/v1/networks/avsluttes/members:sync",
            new { members = new[] { new { member = "kbt", role = "coordinator" } } }
        );
        await Schedule(await Draft("Venter"), Later);
        var free = await Draft("Venter ikke");
        await Schedule(free, Later);
        await Send(HttpMethod.Delete, $"{free}/schedule");

        await Soon.Run(3, RecordPublications);
    }

    private async Task RecordPublications(Soon soon)
    {
        // An earlier attempt may have closed the network.
        await Send(HttpMethod.Put, "/v1/networks/avsluttes", Network("Avsluttes", "2099-12-31"));
        var (comes, missed) = (
            await Draft("Kommer ut"),
            await Send(
                "/v1/updates",
                new
                {
                    owner = "kbt",
                    texts = Texts("Kommer ikke ut"),
                    networks = new[] { "avsluttes" },
                }
            )
        );
        await Schedule(comes, In(soon.At));
        await Schedule(missed, In(soon.At));
        await Send(HttpMethod.Put, "/v1/networks/avsluttes", Network("Avsluttet", "2020-12-31"));
        soon.MarkPrepared();
        await WaitUntil(comes, it => it.GetProperty("state").GetString() == "published");
        await WaitUntil(missed, it =>
            !it.TryGetProperty("publishAt", out var at) || at.ValueKind == JsonValueKind.Null
        );
    }

    private static object Network(string name, string to) =>
        new
        {
            kind = "learning",
            name,
            from = "2020-01-01",
            to,
        };

    /// <summary>One that is answered and given up, one that reminds, and one whose time runs out.</summary>
    private async Task RecordConsultations()
    {
        var path = await RegisterConsultation("Besvares", Later, reminderDays: [7, 2]);
        await Send(HttpMethod.Patch, path, new { reference = "26/1", questions = new[] { "Støtter dere forslaget?" } });
        await Send(
            HttpMethod.Put,
            $"{path}/response/sections/1",
            new { title = "Innledning", text = "Vi støtter forslaget, **med forbehold**." },
            "If-Match",
            "\"1\""
        );
        await RecordDiscussion(path);
        var hash = await StartSigning(path);
        foreach (var centre in new[] { "kbt", "sagatun" })
        {
            await Judge(path, centre, new { verdict = "sign", read = new[] { new { section = 1, hash } } });
        }

        await Judge(path, "sagatun", new { verdict = "dissent", text = "Vi er uenige." });
        await Send(HttpMethod.Post, $"{path}/response/reopen", new { reason = "Nytt notat" });
        await Send(HttpMethod.Post, $"{path}/response/abandon", new { reason = "Trukket" });
        await Send(HttpMethod.Post, $"{path}/close");

        await Soon.Run(4, RecordReminders);
        await Soon.Run(2, RecordPassedDeadline);
    }

    private async Task RecordPassedDeadline(Soon soon)
    {
        var passes = await RegisterConsultation("Går ut", In(soon.At), reminderDays: []);
        soon.MarkPrepared();
        await WaitUntil(passes, it => it.GetProperty("state").GetString() == "closed");
    }

    private async Task RecordReminders(Soon soon)
    {
        // A day in Oslo, which has 23 or 25 hours twice a year.
        var deadline = Oslo.SameLocalTimeDaysBefore(soon.At, -1);
        var reminds = await RegisterConsultation("Minner om", In(deadline), reminderDays: [1]);
        await StartSigning(reminds);
        soon.MarkPrepared();
        await WaitUntil($"/v1/audit?stream=consultation/{reminds.Split('/')[^1]}&limit=100", json =>
            json.GetProperty("items")
                .EnumerateArray()
                .Any(one => one.GetProperty("type").GetString() == "consultation.centres_reminded")
        );

        // Its day comes, and whoever reads it later would find something else.
        await Send(HttpMethod.Post, $"{reminds}/response/abandon", new { reason = "Påminnelsen kom" });
        await Send(HttpMethod.Post, $"{reminds}/close");
    }

    /// <summary>With a telephone number, which a person confirms.</summary>
    private async Task RecordSubmission()
    {
        var person = await SendAndReadId(HttpMethod.Post, "/v1/persons", new { name = "Kari Nordmann" });
        await Send(HttpMethod.Put, $"/v1/centres/kbt/staff/{person}", new { role = "editor" });
        using var issued = await Send(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Karis",
                organisation = "kbt",
                role = "editor",
                person,
            }
        );
        var key = (await issued.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("key").GetString();

        var path = await RegisterConsultation("Sendes", Later, reminderDays: []);
        await Send(
            HttpMethod.Put,
            $"{path}/response/sections/1",
            new { title = "Innledning", text = "Ring oss på 22 33 44 55." },
            "If-Match",
            "\"1\""
        );
        await RecordReplacement(path, key!);
        var finding = (await by.GetFromJsonAsync<JsonElement>($"{path}/response/findings"))
            .GetProperty("items")[0]
            .GetProperty("id")
            .GetString();
        using HttpRequestMessage confirm = new(HttpMethod.Post, $"{path}/response/findings/{finding}/confirm")
        {
            Headers = { { "Authorization", $"Bearer {key}" } },
        };
        Assert.True((await by.SendAsync(confirm)).IsSuccessStatusCode);
        var hash = await StartSigning(path);
        await Judge(path, "kbt", new { verdict = "sign", read = new[] { new { section = 1, hash } } });
        await Judge(
            path,
            "sagatun",
            new
            {
                verdict = "sign",
                at = "2026-05-17T12:00:00Z",
                read = new[] { new { section = 1, hash } },
            }
        );

        await Send(HttpMethod.Post, $"{path}/response/submit", new { format = "markdown", channel = "regjeringen.no" });
        await Send(
            HttpMethod.Patch,
            $"{path}/submission",
            new
            {
                sent = true,
                receipt = "Mottatt",
                publishedUrl = "https://example.org/17",
            }
        );
        await Send(
            HttpMethod.Put,
            $"{path}/submission/outcome",
            new
            {
                points = new[]
                {
                    new
                    {
                        asked = "At det nevnes",
                        outcome = "partly",
                        note = "Prop. 1",
                    },
                },
            }
        );
    }

    /// <summary>The operator chooses another text than the centre's, which writes its own again.</summary>
    private async Task RecordReplacement(string path, string key)
    {
        await Write("Skriv til oss.", "\"2\"");
        await Send(
            HttpMethod.Put,
            $"{path}/response/sections/1",
            new
            {
                title = "Innledning",
                text = "Kom til oss.",
                replaces = true,
            },
            "If-Match",
            "\"3\""
        );
        await Write("Ring oss på 22 33 44 55.", "\"4\"");

        async Task Write(string text, string version)
        {
            using HttpRequestMessage write = new(HttpMethod.Put, $"{path}/response/sections/1")
            {
                Headers = { { "Authorization", $"Bearer {key}" }, { "If-Match", version } },
                Content = JsonContent.Create(new { title = "Innledning", text }),
            };
            Assert.True((await by.SendAsync(write)).IsSuccessStatusCode);
        }
    }

    private async Task RecordDiscussion(string path)
    {
        foreach (var instead in new[] { "liker", "avviser" })
        {
            await Send(
                HttpMethod.Post,
                $"{path}/response/sections/1/amendments",
                new
                {
                    basedOn = 2,
                    from = 3,
                    to = 10,
                    replacement = instead,
                }
            );
        }

        await Send(HttpMethod.Post, $"{path}/response/amendments/1/accept");
        await Send(
            HttpMethod.Post,
            $"{path}/response/amendments/2/reject",
            new { reason = "Det er ikke det vi mener" }
        );
        await Send(HttpMethod.Post, $"{path}/response/sections/1/comments", new { text = "Er vi enige?" });
        await Send(HttpMethod.Post, $"{path}/response/sections/1/comments", new { text = "Ja.", thread = 1 });
        await Send(HttpMethod.Post, $"{path}/response/comments/1/resolve");
        var objection = new
        {
            text = "Ikke helt.",
            thread = 1,
            reopen = true,
        };
        await Send(HttpMethod.Post, $"{path}/response/sections/1/comments", objection);
    }

    private static string In(DateTimeOffset at) =>
        at.ToUniversalTime().ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>An open one with a draft by two centres.</summary>
    private async Task<string> RegisterConsultation(string title, string deadline, int[] reminderDays)
    {
        var path = await Send(
            "/v1/consultations",
            new
            {
                owner = "kbt",
                title,
                issuer = "Departementet",
                deadline,
                plan = new { reminderDays },
                documents = new[] { new { title = "Notat", url = "https://example.org/notat" } },
            }
        );
        await Send(HttpMethod.Post, $"{path}/open");
        await Send(
            HttpMethod.Post,
            $"{path}/response",
            new
            {
                lead = "kbt",
                centres = new[] { "sagatun" },
                quorum = new
                {
                    atLeast = 2,
                    mustSign = new[] { "kbt" },
                    ifMissed = "do-not-submit",
                },
                sections = new[] { new { title = "Innledning", text = "Vi støtter forslaget." } },
            }
        );
        await Send(HttpMethod.Post, $"{path}/response/reopen", new { reason = "Et utkast først" });
        return path;
    }

    /// <summary>Has it signed; gives the hash of its section.</summary>
    private async Task<string> StartSigning(string path)
    {
        await Send(HttpMethod.Post, $"{path}/response/signing");
        return (await by.GetFromJsonAsync<JsonElement>($"{path}/response/sections/1")).GetProperty("hash").GetString()!;
    }

    private async Task Judge(string path, string centre, object verdict) =>
        await Send(HttpMethod.Put, $"{path}/response/verdicts/{centre}", verdict);

    private async Task Schedule(string update, string at) =>
        await Send(HttpMethod.Put, $"{update}/schedule", new { publishAt = at });

    private async Task Answer(string update, string centre, string answer) =>
        await Send(HttpMethod.Post, $"{update}/consents/{centre}", new { answer });

    private Task<string> Draft(string title, params string[] invited) =>
        Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts(title),
                topics = new[] { "hope" },
                tags = new[] { "golden" },
                networks = new[] { "knutepunkt" },
                inviteCentres = invited,
            }
        );

    private static object[] Texts(string title) =>
        [
            new
            {
                language = "nb",
                title,
                body = $"{title}: **alle** er velkomne.",
            },
            new
            {
                language = "nn",
                title = $"{title} (nn)",
                body = $"{title}: **alle** er velkomne, på nynorsk.",
            },
        ];

    private async Task WaitUntil(string address, Func<JsonElement, bool> holds)
    {
        while (!holds(await by.GetFromJsonAsync<JsonElement>(address)))
        {
            await Task.Delay(200); // nothing says when it holds
        }
    }

    private async Task<string> SendAndReadId(HttpMethod method, string address, object body)
    {
        using var answer = await Send(method, address, body);
        return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    /// <summary>Creates something; gives its address.</summary>
    private async Task<string> Send(string address, object body)
    {
        using var answer = await Send(HttpMethod.Post, address, body);
        return answer.Headers.Location!.ToString();
    }

    private static bool NeedsCondition(HttpMethod method, string address) =>
        method != HttpMethod.Post || conditional.Any(it => address.EndsWith(it, StringComparison.Ordinal));

    private async Task<HttpResponseMessage> Send(
        HttpMethod method,
        string address,
        object? body = null,
        string condition = "If-Match",
        string version = "*"
    )
    {
        using HttpRequestMessage request = new(method, address)
        {
            Content = body is null ? null : JsonContent.Create(body, body.GetType()),
        };
        request.Headers.TryAddWithoutValidation(
            "Idempotency-Key",
            string.Create(CultureInfo.InvariantCulture, $"golden-{_sent++}")
        );
        if (NeedsCondition(method, address))
        {
            request.Headers.TryAddWithoutValidation(condition, version);
        }

        var answer = await by.SendAsync(request);
        Assert.True(
            answer.IsSuccessStatusCode,
            $"{method} {address}: {(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync()}"
        );
        return answer;
    }
}
