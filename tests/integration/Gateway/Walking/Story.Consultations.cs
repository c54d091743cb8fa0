namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>What centres answer together.</summary>
internal sealed partial class Story
{
    private async Task Consultations()
    {
        var there = await Opened();
        await Patch(there, new { deadline = "2099-06-15T23:59" }, there);
        await Get($"/v1/consultations?state=open&centre={owner}");
        await Get(there);
        await Get("/feeds/consultations.rss?limit=1");
        await Get("/calendars/consultations.ics?q=samhandling");
        await Post($"{there}/centres/{owner}/decline");
        await Post($"{there}/centres/{owner}/reconsider");
        var response = $"{there}/response";
        object[] sections = [new { title = "Innledning", text = "Vi støtter forslaget." }];
        await Post(
            response,
            new
            {
                lead = owner,
                centres = new[] { invited },
                language = "nb",
                quorum = new { atLeast = 1, ifMissed = "submit-for-signers" },
                sections,
            }
        );
        await Put(
            $"{response}/sections/1",
            new { title = "Innledning", text = "Vi støtter forslaget, og svarer **sammen**." },
            $"{response}/sections/1"
        );
        foreach (
            var path in new[]
            {
                "",
                "/sections/1",
                "/sections/1/versions",
                "/sections/1/versions/1",
                "/sections/1/diff",
                "/sections/1/diff?from=2&to=1",
                "/findings",
            }
        )
        {
            await Get(response + path);
        }

        await Post(
            $"{response}/sections/1/amendments",
            new
            {
                basedOn = 2,
                from = 3,
                to = 10,
                replacement = "er glade for",
            }
        );
        await Get($"{response}/amendments/1");
        await Get($"{response}/amendments?state=open");
        await Post($"{response}/amendments/1/accept");
        await gateway
            .Operator.Post(
                $"{response}/sections/1/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 2,
                    replacement = "Alle",
                }
            )
            .IsStatus(201);
        await Post($"{response}/amendments/2/reject", new { reason = "Det har vi sagt i neste avsnitt" });
        await Post($"{response}/sections/1/comments", new { text = "Skal vi nevne tallene fra i fjor?" });
        await Get($"{response}/sections/1/comments");
        await Post($"{response}/comments/1/resolve");
        await Delete($"{response}/sections/1");
        await Post($"{response}/sections/1/move", new { before = (int?)null });
        await Post($"{response}/freeze");
        await Post($"{response}/signing");
        var hash = (await gateway.Operator.Get($"{response}/sections/1")).Text("hash");
        await Put(
            $"{response}/verdicts/{invited}",
            new { verdict = "sign", read = new[] { new { section = 1, hash } } },
            own: invited
        );
        await Post($"{response}/signing/end");
        await Post($"{response}/reopen", new { reason = "Departementet har sendt et nytt notat" });
        await Put(
            $"{response}/sections/1",
            new { title = "Innledning", text = "Vi støtter det nye forslaget." },
            $"{response}/sections/1"
        );
        await Get($"{response}/verdicts/{invited}/difference");
        await Post(
            $"{response}/redactions",
            new
            {
                part = "section",
                number = 1,
                version = 1,
                reason = NameThere,
            }
        );
        await Post($"{response}/abandon", new { reason = "Forslaget er trukket" });
        await Post($"{there}/close");
        await OralHearing();
        await SetReplyDate();
    }

    private async Task SetReplyDate()
    {
        var leader = await gateway.PersonFor(owner, "leader");
        var registered = await leader.Post(
            "/v1/consultations",
            ExampleItems.Consultation(owner, "Ny veileder", deadline: "2099-03-01T23:59")
        );
        var response = $"{registered.Header("Location")}/response";
        object[] sections = [new { title = "Svar", text = "Vi støtter forslaget." }];
        await leader
            .Post(
                response,
                new
                {
                    lead = owner,
                    centres = new[] { invited },
                    leadFinishes = true,
                    sections,
                }
            )
            .IsStatus(201);
        await Put($"{response}/reply-by", new { replyBy = "2099-02-20" });
    }

    private async Task OralHearing()
    {
        var leader = await gateway.PersonFor(owner, "leader");
        var found = await leader.Post(
            "/v1/consultations",
            new
            {
                kind = "oral-hearing",
                owner,
                title = "Statsbudsjettet",
                issuer = "Stortinget",
                deadline = "2099-10-08T12:00",
                heldAt = "2099-10-15T10:00",
                notesDue = "2099-10-12T23:59",
            }
        );
        var there = $"/v1/consultations/{found.Text("id")}";
        var response = $"{there}/response";
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        object[] sections = [new { title = "Tilskudd", text = "Vi ber om to år." }];
        await leader.Post($"{there}/open", null).IsStatus(200);
        await leader
            .Post(
                response,
                new
                {
                    lead = owner,
                    centres = Array.Empty<string>(),
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await leader
            .Post(
                $"{response}/sections/1/amendments",
                new
                {
                    basedOn = 1,
                    from = 10,
                    to = 12,
                    replacement = "fem",
                }
            )
            .IsStatus(201);
        await leader
            .Put(
                $"{response}/sections/1",
                new { title = "Tilskudd", text = "Vi ber om tre år." },
                ("If-Match", "\"1\"")
            )
            .IsStatus(200);
        await Post($"{response}/amendments/1/renew", new { basedOn = 2 });
        await Put($"{response}/amendments/2/explanation", new { explanation = "Da kan vi ansette folk fast." });
        await Post($"{response}/amendments/2/withdraw");
        await walker.Step(owner, "PUT", $"{response}/centres/{invited}");
        await walker.Step(owner, "DELETE", $"{response}/centres/{invited}");
        await leader.Put($"{response}/centres/{invited}", new { }).IsStatus(200);
        await walker.Step(invited, "POST", $"{response}/centres/{invited}/nothing-to-add");
        await Put($"{response}/speakers", new { speakers = new[] { invited } });
        await Put($"{response}/lead", new { lead = invited });
        await leader.Delete($"{response}/centres/{owner}").IsStatus(204);
    }

    private async Task<string> Opened()
    {
        var found = await Post(
            "/v1/consultations",
            new
            {
                owner,
                title = "Ny lov om samhandling",
                issuer = "Helse- og omsorgsdepartementet",
                reference = "26/1234",
                deadline = "2099-06-01T23:59",
                documents = new[] { new { title = "Høringsnotat", url = "https://departementet.example/notat.pdf" } },
                questions = new[] { "Støtter dere forslaget?" },
                plan = new
                {
                    draftFreezeDays = 21,
                    commentStopDays = 10,
                    signOffStopDays = 3,
                    reminderDays = new[] { 7, 2, 1 },
                },
            }
        );
        var there = $"/v1/consultations/{found.Text("id")}";
        await Post($"{there}/open");
        return there;
    }

    private async Task Submission()
    {
        var leader = await gateway.PersonFor(owner, "leader");
        var there = await Opened();
        var response = $"{there}/response";
        object[] sections = [new { title = "Innledning", text = "Ring oss på 22 33 44 55." }];
        await leader
            .Post(
                response,
                new
                {
                    lead = owner,
                    centres = Array.Empty<string>(),
                    quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                    sections,
                }
            )
            .IsStatus(201);
        await leader.Post($"{response}/freeze", null).IsStatus(200);
        await leader.Post($"{response}/signing", null).IsStatus(200);
        var hash = (await leader.Get($"{response}/sections/1")).Text("hash");
        await leader
            .Put($"{response}/verdicts/{owner}", new { verdict = "sign", read = new[] { new { section = 1, hash } } })
            .IsStatus(200);
        var finding = (await leader.Get($"{response}/findings?confirmed=false"))
            .Items.Single()
            .GetProperty("id")
            .GetString();
        await Post($"{response}/findings/{finding}/confirm", self: leader);
        var sent = await Post(
            $"{response}/submit",
            new
            {
                format = "docx",
                channel = "regjeringen.no",
                reference = "26/1234-17",
            }
        );
        var published = new
        {
            receipt = "Mottatt 26.05. kl. 14.02",
            publishedUrl = "https://departementet.example/svar/17",
        };
        await Patch($"{there}/submission", published, $"{there}/submission");
        await Put(
            $"{there}/submission/outcome",
            new
            {
                points = new[]
                {
                    new
                    {
                        asked = "Brukerstyrte sentre skal nevnes i loven",
                        outcome = "partly",
                        note = "Nevnt i forarbeidene",
                    },
                },
            },
            $"{there}/submission"
        );
        foreach (
            var path in new[]
            {
                $"{there}/submission",
                $"{there}/submission/file",
                $"{response}/export.md",
                $"{response}/export.html",
                $"{response}/export.docx",
                $"/v1/submissions/{sent.Text("sha256")}",
                $"/v1/responses?centre={owner}",
                "/feeds/responses.rss",
            }
        )
        {
            await Get(path);
        }
    }
}
