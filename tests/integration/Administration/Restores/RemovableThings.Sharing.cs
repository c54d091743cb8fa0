namespace NetworkBackend.Tests.Restores;

/// <summary>What members, networks and other websites have a part in.</summary>
internal sealed partial class RemovableThings
{
    private static readonly object[] story = ExampleItems.InBokmal("Veien ut", "Kari forteller.");

    private async Task<Removable[]> CreateMembers()
    {
        var member = await server.Gateway.CreateMember();
        var invited = await server.Gateway.CreateMember();
        var profilePath = $"/v1/members/{member}";
        var activity = await server.CreateActivity(owner, days: 20);
        var update = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                texts = story,
                publish = true,
                inviteMembers = new[] { member },
            }
        );
        var consent = Sends("POST", $"{update}/consents/{member}", new { answer = "accept" });
        await consent();
        await Organise();
        await server.Do("PATCH", activity, new { inviteMembers = new[] { invited } });
        await server.Do("PATCH", profilePath, new { summary = "Vi bygger", recoveryContacts = "Kari svarer" });
        return
        [
            new(
                "member's consent",
                Shows(update, member),
                Sends("POST", $"{update}/consents/{member}", new { answer = "withdraw" }),
                consent
            ),
            new(
                "organising member",
                Shows(activity, $"\"{member}\""),
                Sends("POST", $"{activity}/organisers/{member}/leave"),
                Organise
            ),
            new(
                "invited member",
                Has(activity, "\"invited\""),
                Sends("POST", $"{activity}/organisers/{invited}/leave")
            ),
            new(
                "recovery contacts",
                Shows(profilePath, "Kari svarer"),
                Sends("PATCH", profilePath, new { recoveryContacts = "Ring oss" })
            ),
            new("member's summary", Shows(profilePath, "bygger"), Sends("PATCH", profilePath, new { summary = "Vi" })),
            await CreateOpEd(),
        ];

        async Task Organise()
        {
            await server.Do("PATCH", activity, new { inviteMembers = new[] { member } });
            await server.Do("POST", $"{activity}/organisers/{member}/accept");
        }
    }

    private async Task<Removable[]> CreateInNetworks()
    {
        var id = await server.Gateway.CreateNetwork();
        var networkPath = $"/v1/networks/{id}";
        var member = await server.Gateway.CreateMember();
        var next = await server.Gateway.CreateNetwork();
        string[] networks = [id];
        var allow = Sends("PATCH", networkPath, new { membersPublish = true });
        await allow();
        await server.Do(
            "PUT",
            $"{networkPath}/members:sync",
            new { members = new[] { owner, member }.Select(it => new { member = it, role = "member" }) }
        );
        var update = await server.Make(
            "/v1/updates",
            new
            {
                owner = member,
                texts = story,
                networks,
                publish = true,
            }
        );
        var removed = await server.CreateActivity(owner, days: 20);
        var left = await server.CreateActivity(owner, days: 20);
        var offering = await server.CreateOffering(owner);
        var show = Sends("PATCH", offering, new { shownIn = networks });
        await show();
        await Join(removed)();
        await Join(left)();
        return
        [
            new(
                "members' publishing",
                Has(networkPath, "\"membersPublish\":true"),
                Sends("PATCH", networkPath, new { membersPublish = false }),
                allow
            ),
            new("member's update", Works(key: null, update), Remove(update)),
            new("removed activity", Shows(removed, id), Remove(removed)),
            new("activity's network", Shows(left, id), Sends("PATCH", left, new { network = next }), Join(left)),
            new(
                "offering's network",
                Shows(offering, id),
                Sends("PATCH", offering, new { shownIn = Array.Empty<string>() }),
                show
            ),
        ];

        Func<Task> Join(string activity) => Sends("PATCH", activity, new { network = id });

        Func<Task> Remove(string item) =>
            Sends("POST", $"{networkPath}{item["/v1".Length..]}/remove", new { reason = "Kari klaget" });
    }

    private async Task<Removable[]> CreateMirrored()
    {
        var deleted = $"/v1/external-updates/{owner}/1";
        var edited = $"/v1/external-updates/{owner}/2";
        var post = new { texts = ExampleItems.InBokmal("Speilet", "Fra nettstedet.") };
        await server.Do("PUT", deleted, post);
        var id = (await server.Do("PUT", edited, post)).Text("id");
        return
        [
            new("mirrored post", Is(deleted, "published"), Sends("DELETE", deleted), Sends("PUT", deleted, post)),
            new(
                "mirroring",
                Has(edited, "\"locked\":false"),
                Sends("PATCH", $"/v1/updates/{id}", new { byline = "Styret" })
            ),
        ];
    }

    private async Task<Removable> CreateOpEd()
    {
        var text = await server.Make(
            "/v1/consultations",
            ExampleItems.Consultation(owner, "Ettervern", kind: "op-ed", issuer: "Avisa")
        );
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        object[] sections = [new { title = "Frist", text = "Det haster." }];
        await server.Do("POST", $"{text}/open");
        await server.Do(
            "POST",
            $"{text}/response",
            new
            {
                lead = owner,
                centres = new[] { other },
                quorum,
                sections,
            }
        );
        await server.Do("PUT", $"{text}/response/lead", new { lead = other });
        var key = (await CreateLeader()).Key;
        var partyPath = $"{text}/response/centres/{owner}";
        return new("founder of an op-ed", Works(key, text), Leave, Sends("PUT", partyPath));

        async Task Leave() =>
            Assert.InRange((await server.Gateway.Public.With(key).Send("DELETE", partyPath, null)).Status, 200, 204);
    }
}
