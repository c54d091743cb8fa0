using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Consultations.Desk;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Networks;

/// <summary>Every way in which an item names an organisation or a network: who is told, and how they get off.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class NamingOthers(RunningGateway gateway)
{
    private const string Reason = "Hører til i nord";

    private static readonly Dictionary<string, Way> ways = new()
    {
        ["centre as co-publisher"] = new(
            "updates",
            Named.Centre,
            id => new { inviteCentres = new[] { id } },
            TaskTypes.Consent,
            Decline
        ),
        ["member as co-publisher"] = new(
            "updates",
            Named.Member,
            id => new { inviteMembers = new[] { id } },
            TaskTypes.Consent,
            Decline
        ),
        ["centre as organiser"] = new(
            "activities",
            Named.Centre,
            id => new { organisers = new[] { id } },
            TaskTypes.Invitation,
            Leave
        ),
        ["member as organiser"] = new(
            "activities",
            Named.Member,
            id => new { inviteMembers = new[] { id } },
            TaskTypes.Invitation,
            Leave
        ),
        ["centre as party and speaker"] = new(
            "consultations",
            Named.Centre,
            Patch: null,
            TaskTypes.Signature,
            LeaveText
        ),
        ["member as party and speaker"] = new(
            "consultations",
            Named.Member,
            Patch: null,
            TaskTypes.Signature,
            LeaveText
        ),

        ["centre as partner"] = new("activities", Named.Centre, Partner("supporter"), TaskTypes.NamedPartner, Leave),
        ["member as partner"] = new("activities", Named.Member, Partner("co-organiser"), TaskTypes.NamedPartner, Leave),
        ["commissioner"] = new(
            "activities",
            Named.Member,
            Partner("commissioner"),
            TaskTypes.NamedPartner,
            Leave,
            IsPubliclyNamed
        ),
        ["house of an activity"] = new(
            "activities",
            Named.Centre,
            id => new { location = House(id) },
            TaskTypes.NamedHost,
            Leave,
            InvitesPeople
        ),
        ["house of an offering"] = new(
            "offerings",
            Named.Centre,
            id => new
            {
                location = House(id),
                town = "Vadsø",
                times = RestartedServer.Daily,
            },
            TaskTypes.NamedHost,
            DeclineAsHost,
            InvitesPeople
        ),

        // A network has agreed by admitting the owner, so its coordinator gets no task.
        ["network of news"] = new("updates", Named.Network, id => new { networks = new[] { id } }, Told: null, Remove),
        ["network of an activity"] = new("activities", Named.Network, id => new { network = id }, Told: null, Remove),
        ["network of an offering"] = new(
            "offerings",
            Named.Network,
            id => new { shownIn = new[] { id } },
            Told: null,
            Remove
        ),
        ["network of a joint text"] = new(
            "consultations",
            Named.Network,
            id => new { network = id },
            Told: null,
            Remove
        ),
    };

    private enum Named
    {
        Centre,
        Member,
        Network,
    }

    public static TheoryData<string> All => [.. ways.Keys];

    public static TheoryData<string> OfNetworks => [.. ways.Keys.Where(it => ways[it].Named == Named.Network)];

    [Theory, MemberData(nameof(All))]
    public async Task a_named_organisation_or_network_is_notified_and_can_remove_its_name(string name)
    {
        var way = ways[name];
        var item = await Publish(way);
        await Join(item);

        await Name(way, item);

        Assert.Equal(way.Told, await TaskOf(item));
        Assert.True(await Stands(way, item));

        await way.GetOff(item);

        Assert.Null(await TaskOf(item));
        Assert.False(await Stands(way, item));
    }

    [Theory, MemberData(nameof(OfNetworks))]
    public async Task every_item_type_needs_membership_to_name_a_network_and_a_removal_is_final(string name)
    {
        var way = ways[name];
        var item = await Publish(way);
        var naming = way.Patch!(item.NamedId);

        // An outsider is refused, an operator is not, and a network that the item has is not checked again.
        Assert.True((await item.Editor.Patch(item.Path, naming, IfMatch.Any)).Status is 403 or 422);
        await gateway.Operator.Patch(item.Path, naming, IfMatch.Any).IsStatus(200);
        await item.Editor.Patch(item.Path, naming, IfMatch.Any).IsStatus(200);

        await Remove(item);
        using var owner = await Visitor.SignInAt(gateway, item.Owner);
        owner.Shows(Reason);
        Assert.True(await IsReasonStored(item));
        await owner.Press("Greit, slett begrunnelsen");

        owner.ShowsNo("Tatt ut");
        Assert.DoesNotContain("i nord", (await item.Editor.Get(item.Path)).Json.ToString(), StringComparison.Ordinal);
        Assert.False(await IsReasonStored(item));
        await gateway.Operator.Patch(item.Path, naming, IfMatch.Any).IsProblem(409, "network.removed");
    }

    [PostgresFact, Trait("Size", "long")]
    public Task the_rules_for_naming_networks_and_showing_memberships_hold_on_postgres() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, gateway, async other =>
        {
            foreach (var name in ways.Keys.Where(it => ways[it].Named == Named.Network))
            {
                await new NamingOthers(other).every_item_type_needs_membership_to_name_a_network_and_a_removal_is_final(
                    name
                );
            }

            await new BelongingToANetwork(
                other
            ).a_rejected_application_is_visible_only_to_the_applicant_and_the_coordinator();
            await new BelongingToANetwork(other).a_former_member_with_a_new_application_is_still_shown_as_left();
            await new BelongingToANetwork(other).a_centre_cannot_take_the_name_of_a_member_or_a_network();
            await new CorrectingAnOpEd(
                other
            ).a_printed_op_ed_can_get_a_network_and_have_its_headline_erased_everywhere();
        });

    private static Func<string, object> Partner(string role) => id => new { partners = new[] { new { id, role } } };

    private static object House(string centre) => new { kind = "house", centre };

    private static async Task<bool> IsPubliclyNamed(Client reader, Item item) =>
        (await reader.Get(item.Path)).IsStatus(200).Json.ToString().Contains(item.NamedId, StringComparison.Ordinal);

    private static async Task<bool> InvitesPeople(Client reader, Item item) =>
        (await reader.Get($"/v1/agenda?centre={item.Owner}")).Items.Any(it =>
            it.GetProperty("state").GetString() == "on"
        );

    private static async Task DeclineAsHost(Item item) =>
        await item.Leader.Post($"{item.Path}/hosts/{item.NamedId}", new { agrees = false }).IsStatus(200);

    private static async Task Decline(Item item) =>
        await item.Leader.Post($"{item.Path}/consents/{item.NamedId}", new { answer = "decline" }).IsStatus(200);

    private static async Task Leave(Item item) =>
        Assert.InRange((await item.Leader.Post($"{item.Path}/organisers/{item.NamedId}/leave", null)).Status, 200, 204);

    private static async Task LeaveText(Item item) =>
        await item.Leader.Delete($"{item.Path}/response/centres/{item.NamedId}").IsStatus(204);

    private static async Task Remove(Item item) =>
        await item
            .Leader.Post($"{item.Network.Path}/{item.Kind}/{item.Id}/remove", new { reason = Reason })
            .IsStatus(204);

    private static async Task Name(Way way, Item item)
    {
        if (way.Patch is { } patch)
        {
            await item.Editor.Patch(item.Path, patch(item.NamedId), IfMatch.Any).IsStatus(200);
            return;
        }

        await item.Editor.Put($"{item.Path}/response/centres/{item.NamedId}", new { }).IsStatus(200);
        await item
            .Editor.Put($"{item.Path}/response/speakers", new { speakers = new[] { item.NamedId } })
            .IsStatus(200);
    }

    private static async Task Join(Item item)
    {
        await item.Editor.Post($"{item.Network.Path}/applications", new { member = item.Owner }).IsStatus(201);
        await item.Network.Coordinator.Post($"{item.Network.Path}/members/{item.Owner}/accept", null).IsStatus(200);
    }

    private static async Task<string?> TaskOf(Item item)
    {
        var tasks = (await item.Leader.Get($"/v1/centres/{item.Organisation}/waiting")).Items;
        return tasks
            .Where(it => it.ToString().Contains(item.Id, StringComparison.Ordinal))
            .Select(it => it.GetProperty("type").GetString())
            .SingleOrDefault();
    }

    /// <summary>True if the owner sees the name, other than in the record of a no.</summary>
    private static async Task<bool> IsNamed(Item item)
    {
        var isParty = item.Kind == "consultations" && item.NamedId == item.Organisation;
        var shown = await item.Editor.Get(isParty ? $"{item.Path}/response" : item.Path).IsStatus(200);
        return shown
            .Json.EnumerateObject()
            .Where(it => it.Name != "removedFrom")
            .Select(it => it.Value.GetRawText())
            .Where(it => !it.Contains("\"declined\"", StringComparison.Ordinal))
            .Any(it => it.Contains($"\"{item.NamedId}\"", StringComparison.Ordinal));
    }

    private async Task<bool> IsReasonStored(Item item)
    {
        var stream = $"%:{item.Id}";
        var found = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query(
                $"SELECT hash FROM content WHERE stream LIKE {stream} AND body LIKE '%i nord%'",
                row => row.Text("hash"),
                CancellationToken.None
            );
        return !found.IsEmpty;
    }

    private Task<bool> Stands(Way way, Item item) => way.Stands?.Invoke(gateway.Public, item) ?? IsNamed(item);

    private async Task<Item> Publish(Way way)
    {
        var network = await SmallNetwork.Start(gateway);
        var owner = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(owner, "leader");
        var id = (await editor.Post($"/v1/{way.Kind}", ExampleItems.Of(way.Kind, owner))).IsStatus(201).Text("id");
        Item item = new(way.Kind, id, owner, editor, network, way.Named);
        if (way.Kind == "activities")
        {
            await editor.Post($"{item.Path}/confirm", null, IfMatch.Any).IsStatus(200);
        }
        else if (way.Kind == "consultations")
        {
            await editor.Post($"{item.Path}/open", null).IsStatus(200);
            await editor.Post($"{item.Path}/response", ExampleItems.Response(owner)).IsStatus(201);
        }

        return item;
    }

    /// <param name="Kind">The item's collection in the API.</param>
    /// <param name="Named">What is named.</param>
    /// <param name="Patch">The change that names it; null for a party, which has operations of its own.</param>
    /// <param name="Told">The task that the named organisation gets.</param>
    /// <param name="GetOff">What its leader does to say no.</param>
    /// <param name="Stands">Whether the public can rely on the name, where the owner goes on seeing it.</param>
    private sealed record Way(
        string Kind,
        Named Named,
        Func<string, object>? Patch,
        string? Told,
        Func<Item, Task> GetOff,
        Func<Client, Item, Task<bool>>? Stands = null
    );

    private sealed record Item(string Kind, string Id, string Owner, Client Editor, SmallNetwork Network, Named What)
    {
        public string Path => $"/v1/{Kind}/{Id}";

        /// <summary>The named organisation, or the coordinator of the named network.</summary>
        public string Organisation => What == Named.Member ? Network.Member : Network.Centre;

        public Client Leader => What == Named.Member ? Network.Municipality : Network.Coordinator;

        public string NamedId => What == Named.Network ? Network.Id : Organisation;
    }
}
