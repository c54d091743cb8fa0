using NetworkBackend.Activities;
using NetworkBackend.Tests.Webhooks;
using static NetworkBackend.Tests.Restores.RestartedServer;

namespace NetworkBackend.Tests.Restores;

/// <summary>Something that can be taken away, and perhaps given back.</summary>
internal sealed record Removable(string Name, Func<Task<bool>> IsThere, Func<Task> Take, Func<Task>? GiveBack = null);

/// <summary>Makes one of everything that a restore must not give back, through the API.</summary>
internal sealed partial class RemovableThings(RestartedServer server, Receiver receiver, string owner, string other)
{
    public async Task<Removable[]> Make() =>
        [
            .. await CreateAccess(),
            .. await CreateOrganisations(),
            .. await CreateNews(),
            .. await CreateActivities(),
            .. await CreateParticipants(),
            .. await CreateWeekly(),
            .. await CreateMembers(),
            .. await CreateInNetworks(),
            .. await CreatePictures(),
            .. await CreateMirrored(),
            .. await CreatePlans(),
            .. await CreateSuccessors(),
        ];

    private async Task<Removable[]> CreateAccess()
    {
        var revoked = await server.Do(
            "POST",
            "/v1/keys",
            new
            {
                label = "Nettsted",
                organisation = owner,
                role = "editor",
            }
        );
        var removed = await CreateLeader();
        var lowered = await CreateLeader();
        var disabled = await server.Make("/v1/webhooks", Webhook());
        var deleted = await server.Make("/v1/webhooks", Webhook());
        return
        [
            new(
                "key",
                Works(revoked.Text("key"), "/v1/keys/current"),
                Sends("DELETE", $"/v1/keys/{revoked.Text("id")}")
            ),
            new(
                "role",
                Works(removed.Key, "/v1/keys/current"),
                Sends("DELETE", removed.Role),
                Sends("PUT", removed.Role, new { role = "reader" })
            ),
            new(
                "leader",
                Works(lowered.Key, "/v1/keys"),
                Sends("PUT", lowered.Role, new { role = "reader" }),
                Sends("PUT", lowered.Role, new { role = "leader" })
            ),
            new(
                "active webhook",
                Is(disabled, "active"),
                Sends("PATCH", disabled, new { disabled = true }),
                Sends("PATCH", disabled, new { disabled = false })
            ),
            new("webhook", Has(deleted, "active"), Sends("DELETE", deleted)),
        ];

        object Webhook() => new { url = receiver.Address(), types = (string[])["member.created"] };
    }

    private async Task<Removable[]> CreateOrganisations()
    {
        var networkPath = $"/v1/networks/{await server.Gateway.CreateNetwork()}";
        var centrePath = $"/v1/centres/{await server.Gateway.CreateCentre()}";
        await Join();
        await server.Do("PATCH", networkPath, new { purpose = "Vi lærer sammen", contact = "Kari svarer" });
        return
        [
            new(
                "membership",
                Is($"{networkPath}/members/{other}", "active"),
                Sends("POST", $"{networkPath}/members/{other}/leave"),
                Join
            ),
            new(
                "network's contact",
                Shows(networkPath, "Kari svarer"),
                Sends("PATCH", networkPath, new { contact = "Ring oss" })
            ),
            new(
                "network's purpose",
                Shows(networkPath, "sammen"),
                Sends("PATCH", networkPath, new { purpose = "Vi lærer" })
            ),
            new(
                "centre",
                async () =>
                    !await server.Service<IGrainFactory>().Centre(new(centrePath.Split('/')[^1])).IsClosed(default),
                Sends("POST", $"{centrePath}/close", new { }),
                Sends("POST", $"{centrePath}/reopen")
            ),
        ];

        async Task Join()
        {
            await server.Do("POST", $"{networkPath}/invitations", new { member = other, role = "member" });
            await server.Do("POST", $"{networkPath}/members/{other}/accept");
        }
    }

    private async Task<Removable[]> CreateNews()
    {
        var texts = ExampleItems.InBokmal("Veien ut", "Kari forteller.");
        var withdrawn = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                texts,
                publish = true,
            }
        );
        var joint = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                texts,
                publish = true,
                inviteCentres = new[] { other },
            }
        );
        var scheduled = await server.Make("/v1/updates", new { owner, texts });
        var pagePath = $"/v1/pages/{server.Gateway.UniqueName("side")}";
        var accept = Sends("POST", $"{joint}/consents/{other}", new { answer = "accept" });
        var schedule = Sends("PUT", $"{scheduled}/schedule", new { publishAt = "2099-12-01T09:00" });
        await accept();
        await schedule();
        var inviting = await server.Make("/v1/updates", ExampleItems.Update(owner, inviteCentres: [other]));
        var shared = await server.Make("/v1/updates", ExampleItems.Update(owner, inviteCentres: [other]));
        var consentPath = $"{shared}/consents/{other}";
        await server.Do("POST", consentPath, new { answer = "accept" });
        await server.Do("PUT", pagePath, new { texts });
        return
        [
            new(
                "update",
                InFeed(owner, withdrawn),
                Sends("POST", $"{withdrawn}/withdraw", new { reason = "Kari angrer" })
            ),
            new(
                "consent",
                InFeed(other, joint),
                Sends("POST", $"{joint}/consents/{other}", new { answer = "withdraw" }),
                accept
            ),
            new(
                "invitation to co-publish",
                Has(inviting, "\"invited\""),
                Sends("DELETE", $"{inviting}/consents/{other}"),
                Sends("PATCH", inviting, new { inviteCentres = new[] { other } })
            ),
            new("co-publisher", CanAccept, Sends("POST", $"{consentPath}/remove"), ReinviteAndAccept),
            new("schedule", Has(scheduled, "2099-12-01"), Sends("DELETE", $"{scheduled}/schedule"), schedule),
            new("page", Works(key: null, pagePath), Sends("DELETE", pagePath)),
        ];

        // Removing one that has not accepted would only take its invitation back.
        async Task ReinviteAndAccept()
        {
            await server.Do("POST", $"{consentPath}/reinvite");
            await server.Do("POST", consentPath, new { answer = "accept" });
        }

        async Task<bool> CanAccept()
        {
            var reply = await server.Gateway.Operator.Post(consentPath, new { answer = "accept" });
            return reply.Status == 200;
        }

        Func<Task<bool>> InFeed(string centre, string update) =>
            Shows($"/v1/feeds/centres/{centre}", update.Split('/')[^1]);
    }

    private async Task<Removable[]> CreateActivities()
    {
        var cancelled = await server.CreateActivity(owner, days: 20);
        var postponed = await server.CreateActivity(owner, days: 20);
        var joint = await server.CreateActivity(owner, days: 20, organisers: other);

        // An organiser that leaves ends the door link too, so that has an activity of its own.
        var staffed = await server.CreateActivity(owner, days: 20);
        var door = (await server.Do("POST", $"{staffed}/door-link")).Text("link").Split('/')[^1];
        var id = joint.Split('/')[^1];
        var shared = await server.CreateActivity(owner, days: 20, organisers: other);
        var invite = Sends("PATCH", staffed, new { organisers = new[] { other } });
        await invite();
        await server.Enter(cancelled, "kari");
        return
        [
            new("activity", Is(cancelled, "open"), Shape(cancelled, "cancelled"), Shape(cancelled, "physical")),
            new("activity's date", Is(postponed, "open"), Shape(postponed, "postponed"), Shape(postponed, "physical")),
            new(
                "listing",
                Shows($"/v1/activities?centre={owner}", id),
                Sends("PATCH", joint, new { listed = false }),
                Sends("PATCH", joint, new { listed = true })
            ),
            new("organiser", Shows(joint, $"\"{other}\""), Sends("POST", $"{joint}/organisers/{other}/leave")),
            new(
                "removed organiser",
                Shows(shared, $"\"{other}\""),
                Sends("POST", $"{shared}/organisers/{other}/remove")
            ),
            new(
                "invitation to organise",
                Has(staffed, $"\"{other}\""),
                Sends("POST", $"{staffed}/organisers/{other}/uninvite"),
                invite
            ),
            new(
                "door link",
                async () =>
                    (
                        await server
                            .Service<IGrainFactory>()
                            .Activity(new(staffed.Split('/')[^1]))
                            .GetCheckInList(new CheckInQuery(door), default)
                    ).Succeeded,
                Sends("DELETE", $"{staffed}/door-link")
            ),
        ];

        Func<Task> Shape(string activity, string to) =>
            Sends("POST", $"{activity}/shape", ExampleItems.Shape(to, "Kari er syk"));
    }

    private async Task<Removable[]> CreateParticipants()
    {
        var activity = await server.CreateActivity(owner, days: 20);
        var left = await server.Enter(activity, "kari");
        var mistyped = await server.Enter(activity, "feil");
        var linked = await server.Enter(activity, "per");
        var strangersLink = await Link(mistyped);
        var correct = Sends("PATCH", mistyped, new { email = "rett@example.org" });
        return
        [
            new("seat", Is(left, "registered"), Sends("POST", $"{left}/cancel")),
            new("address", async () => await Has(mistyped, "feil@")() || await strangersLink(), correct),
            new("private link", await Link(linked), Sends("POST", $"{linked}/private-link")),
        ];

        async Task<Func<Task<bool>>> Link(string registration)
        {
            var link = (await server.Do("POST", $"{registration}/private-link")).Text("privateLink");
            return Shows(link, $"action=\"{link}");
        }
    }

    private async Task<Removable[]> CreateWeekly()
    {
        var ended = await server.CreateOffering(owner);
        var paused = await server.CreateOffering(owner);
        var datePath = $"{paused}/dates/{Day(7)}";
        var hoursPath = $"/v1/centres/{owner}/hours";
        await server.Do("PUT", hoursPath, new { visits = "walk-in", times = Daily });
        object[] closing =
        [
            new
            {
                date = Day(3),
                until = Day(5),
                reason = "Kari er syk",
                reasonIsPublic = true,
            },
        ];
        return
        [
            new("offering", Works(key: null, ended), Sends("POST", $"{ended}/end")),
            new(
                "running offering",
                Is(paused, "published"),
                Sends("POST", $"{paused}/pause"),
                Sends("POST", $"{paused}/publish")
            ),
            new(
                "date",
                async () => !await Has(paused, Day(7))(),
                Sends("PUT", datePath, new { reason = "Kari er syk", reasonIsPublic = true }),
                Sends("DELETE", datePath)
            ),
            new(
                "open days",
                async () => !await Has(hoursPath, Day(5))(),
                Sends("PATCH", hoursPath, new { exceptions = closing }),
                Sends("PATCH", hoursPath, new { exceptions = Array.Empty<object>() })
            ),
        ];
    }

    private async Task<(string Role, string Key)> CreateLeader()
    {
        var person = (await server.Do("POST", "/v1/persons", new { name = "Kari" })).Text("id");
        var rolePath = $"/v1/centres/{owner}/staff/{person}";
        await server.Do("PUT", rolePath, new { role = "leader" });
        return (
            rolePath,
            (
                await server.Do(
                    "POST",
                    "/v1/keys",
                    new
                    {
                        label = "PC",
                        organisation = owner,
                        role = "leader",
                        person,
                    }
                )
            ).Text("key")
        );
    }

    private Func<Task> Sends(string method, string path, object? body = null) => () => server.Do(method, path, body);

    private Func<Task<bool>> Works(string? key, string path) =>
        async () => (await server.Gateway.Public.With(key).Get(path)).Status == 200;

    private Func<Task<bool>> Is(string path, string state) => async () => await server.ReadState(path) == state;

    private Func<Task<bool>> Has(string path, string text) =>
        async () => (await server.ReadText(path)).Contains(text, StringComparison.Ordinal);

    private Func<Task<bool>> Shows(string path, string text) =>
        async () =>
        {
            using var response = await server.Gateway.Public.Http.GetAsync(path);
            return (await response.Content.ReadAsStringAsync()).Contains(text, StringComparison.Ordinal);
        };
}
