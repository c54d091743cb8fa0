namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>What centres answer together.</summary>
internal sealed partial class Story
{
    private async Task WalkConsultations()
    {
        var itemPath = await OpenConsultation();
        await Patch(itemPath, new { deadline = "2099-06-15T23:59" }, itemPath);
        await Get($"/v1/consultations?state=open&centre={_owner}");
        await Get(itemPath);
        await Get("/feeds/consultations.rss?limit=1");
        await Get("/calendars/consultations.ics?q=samhandling");
        await Post($"{itemPath}/centres/{_owner}/decline");
        await Post($"{itemPath}/centres/{_owner}/reconsider");
        var responsePath = $"{itemPath}/response";
        object[] sections = [new { title = "Innledning", text = "Vi støtter forslaget." }];
        await Post(
            responsePath,
            new
            {
                lead = _owner,
                centres = new[] { _invited },
                language = "nb",
                quorum = new { atLeast = 1, ifMissed = "submit-for-signers" },
                sections,
            }
        );
        await Put(
            $"{responsePath}/sections/1",
            new { title = "Innledning", text = "Vi støtter forslaget, og svarer **sammen**." },
            $"{responsePath}/sections/1"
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
            await Get(responsePath + path);
        }

        await Post(
            $"{responsePath}/sections/1/amendments",
            new
            {
                basedOn = 2,
                from = 3,
                to = 10,
                replacement = "er glade for",
            }
        );
        await Get($"{responsePath}/amendments/1");
        await Get($"{responsePath}/amendments?state=open");
        await Post($"{responsePath}/amendments/1/accept");
        await gateway
            .Operator.Post(
                $"{responsePath}/sections/1/amendments",
                new
                {
                    basedOn = 1,
                    from = 0,
                    to = 2,
                    replacement = "Alle",
                }
            )
            .IsStatus(201);
        await Post($"{responsePath}/amendments/2/reject", new { reason = "Det har vi sagt i neste avsnitt" });
        await Post($"{responsePath}/sections/1/comments", new { text = "Skal vi nevne tallene fra i fjor?" });
        await Get($"{responsePath}/sections/1/comments");
        await Post($"{responsePath}/comments/1/resolve");
        await Post($"{responsePath}/reopen", new { reason = "Delene skal få en annen rekkefølge" });
        await Delete($"{responsePath}/sections/1");
        await Post($"{responsePath}/sections/1/move", new { before = (int?)null });
        await Post($"{responsePath}/signing");
        var hash = (await gateway.Operator.Get($"{responsePath}/sections/1")).Text("hash");
        await Put(
            $"{responsePath}/verdicts/{_invited}",
            new { verdict = "sign", read = new[] { new { section = 1, hash } } },
            own: _invited
        );
        await Post($"{responsePath}/reopen", new { reason = "Departementet har sendt et nytt notat" });
        await Put(
            $"{responsePath}/sections/1",
            new { title = "Innledning", text = "Vi støtter det nye forslaget." },
            $"{responsePath}/sections/1"
        );
        await Get($"{responsePath}/verdicts/{_invited}/difference");
        await Post(
            $"{responsePath}/redactions",
            new
            {
                part = "section",
                number = 1,
                version = 1,
                reason = NameThere,
            }
        );
        await Post($"{responsePath}/abandon", new { reason = "Forslaget er trukket" });
        await Post($"{itemPath}/close");
        await WalkOralHearing();
        await WalkFeedback();
    }

    private async Task WalkFeedback()
    {
        var leader = await gateway.CreatePersonFor(_owner, "leader");
        var registered = await leader.Post(
            "/v1/consultations",
            ExampleItems.Consultation(_owner, "Ny veileder", deadline: "2099-03-01T23:59")
        );
        var response = $"{registered.Header("Location")}/response";
        object[] sections = [new { title = "Svar", text = "Vi støtter forslaget." }];
        await leader
            .Post(
                response,
                new
                {
                    lead = _owner,
                    centres = new[] { _invited },
                    leadFinishes = true,
                    sections,
                }
            )
            .IsStatus(201);
        await Put($"{response}/reply-by", new { replyBy = "2099-02-20" });
        var amendment = new
        {
            basedOn = 1,
            from = 3,
            to = 10,
            replacement = "liker",
        };
        await leader.Post($"{response}/sections/1/amendments", amendment).IsStatus(201);
        await Post(
            $"{response}/amendments/1/accept-reworded",
            new { basedOn = 1, text = "Vi er glade for forslaget." }
        );
    }

    private async Task WalkOralHearing()
    {
        var leader = await gateway.CreatePersonFor(_owner, "leader");
        var found = await leader.Post(
            "/v1/consultations",
            new
            {
                kind = "oral-hearing",
                owner = _owner,
                title = "Statsbudsjettet",
                issuer = "Stortinget",
                deadline = "2099-10-08T12:00",
                heldAt = "2099-10-15T10:00",
                notesDue = "2099-10-12T23:59",
            }
        );
        var path = $"/v1/consultations/{found.Text("id")}";
        var responsePath = $"{path}/response";
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        object[] sections = [new { title = "Tilskudd", text = "Vi ber om to år." }];
        await leader.Post($"{path}/open", null).IsStatus(200);
        await leader
            .Post(
                responsePath,
                new
                {
                    lead = _owner,
                    centres = Array.Empty<string>(),
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await leader.Post($"{responsePath}/reopen", new { reason = "Et utkast først" }).IsStatus(200);
        await leader.Put($"{responsePath}/reply-by", new { replyBy = "2099-10-01" }).IsStatus(200);
        await leader
            .Post(
                $"{responsePath}/sections/1/amendments",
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
                $"{responsePath}/sections/1",
                new { title = "Tilskudd", text = "Vi ber om tre år." },
                ("If-Match", "\"1\"")
            )
            .IsStatus(200);
        await Post($"{responsePath}/amendments/1/renew", new { basedOn = 2 });
        await Put($"{responsePath}/amendments/2/explanation", new { explanation = "Da kan vi ansette folk fast." });
        await Post($"{responsePath}/amendments/2/withdraw");
        await walker.Step(_owner, "PUT", $"{responsePath}/centres/{_invited}");
        await walker.Step(_owner, "DELETE", $"{responsePath}/centres/{_invited}");
        await leader.Put($"{responsePath}/centres/{_invited}", new { }).IsStatus(200);
        await walker.Step(_invited, "POST", $"{responsePath}/centres/{_invited}/nothing-to-add");
        await leader
            .Post($"{responsePath}/sections/1/comments", new { text = "Se på tallene.", toAll = true })
            .IsStatus(201);
        await walker.Step(_invited, "POST", $"{responsePath}/centres/{_invited}/comments/1/dismiss");
        await Put($"{responsePath}/speakers", new { speakers = new[] { _invited } });
        await Put($"{responsePath}/lead", new { lead = _invited });
        await leader.Delete($"{responsePath}/centres/{_owner}").IsStatus(204);
    }

    private async Task<string> OpenConsultation()
    {
        var found = await Post(
            "/v1/consultations",
            new
            {
                owner = _owner,
                title = "Ny lov om samhandling",
                issuer = "Helse- og omsorgsdepartementet",
                reference = "26/1234",
                deadline = "2099-06-01T23:59",
                documents = new[] { new { title = "Høringsnotat", url = "https://departementet.example/notat.pdf" } },
                questions = new[] { "Støtter dere forslaget?" },
                plan = new { reminderDays = new[] { 7, 2, 1 } },
            }
        );
        var path = $"/v1/consultations/{found.Text("id")}";
        await Post($"{path}/open");
        return path;
    }

    private async Task WalkSubmission()
    {
        var leader = await gateway.CreatePersonFor(_owner, "leader");
        var itemPath = await OpenConsultation();
        var responsePath = $"{itemPath}/response";
        object[] sections = [new { title = "Innledning", text = "Ring oss på 22 33 44 55." }];
        await leader
            .Post(
                responsePath,
                new
                {
                    lead = _owner,
                    centres = Array.Empty<string>(),
                    quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
                    sections,
                }
            )
            .IsStatus(201);

        var finding = (await leader.Get($"{responsePath}/findings?confirmed=false"))
            .Items.Single()
            .GetProperty("id")
            .GetString();
        await Post($"{responsePath}/findings/{finding}/confirm", self: leader);
        await leader.Post($"{responsePath}/signing", null).IsStatus(200);
        var hash = (await leader.Get($"{responsePath}/sections/1")).Text("hash");
        await leader
            .Put(
                $"{responsePath}/verdicts/{_owner}",
                new { verdict = "sign", read = new[] { new { section = 1, hash } } }
            )
            .IsStatus(200);
        var sent = await Post(
            $"{responsePath}/submit",
            new
            {
                format = "docx",
                channel = "regjeringen.no",
                reference = "26/1234-17",
            }
        );
        await leader.Patch($"{itemPath}/submission", new { sent = true }, IfMatch.Any).IsStatus(200);
        var published = new
        {
            receipt = "Mottatt 26.05. kl. 14.02",
            publishedUrl = "https://departementet.example/svar/17",
        };
        await Patch($"{itemPath}/submission", published, $"{itemPath}/submission");
        await Put(
            $"{itemPath}/submission/outcome",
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
            $"{itemPath}/submission"
        );
        foreach (
            var path in new[]
            {
                $"{itemPath}/submission",
                $"{itemPath}/submission/file",
                $"{responsePath}/export.md",
                $"{responsePath}/export.html",
                $"{responsePath}/export.docx",
                $"/v1/submissions/{sent.Text("sha256")}",
                $"/v1/responses?centre={_owner}",
                "/feeds/responses.rss",
            }
        )
        {
            await Get(path);
        }
    }
}
