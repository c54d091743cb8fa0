namespace NetworkBackend.Tests.Access;

/// <summary>Member organisations in the centre's network.</summary>
public sealed partial class AccessStory
{
    private async Task<Asking[]> CreateMembers()
    {
        var owner = await gateway.CreateMember();
        var coOrganiser = await gateway.CreateMember();
        var invited = await gateway.CreateMember();
        var former = await gateway.CreateMember();
        var networkPath = $"/v1/networks/{_names["network"]}";
        var members = new[] { owner, coOrganiser, invited, former }.Select(member => new { member, role = "member" });
        await gateway.Operator.Put($"{networkPath}/members:sync", new { members }).IsStatus(200);

        await gateway
            .Operator.Patch(ActivityPath, new { inviteMembers = new[] { coOrganiser, invited, former } }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{coOrganiser}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{former}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{former}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"{networkPath}/members/{former}/leave", null).IsStatus(200);
        await CreateHosted(owner, coOrganiser, invited);

        return
        [
            await SignInLeader("member as owner", owner),
            await SignInLeader("member as co-organiser", coOrganiser),
            await SignInLeader("invited member", invited),
            await SignInLeader("former member", former),
        ];
    }

    /// <summary>A member's own activity, with a participant.</summary>
    private async Task CreateHosted(string owner, string coOrganiser, string invited)
    {
        _names["hosted"] = await Create(
            "/v1/activities",
            new
            {
                owner,
                network = _names["network"],
                kind = "seminar",
                title = "Fagdag",
                format = "digital",
                starts = later,
                ends = later.AddHours(1),
                inviteMembers = new[] { coOrganiser, invited },
                organisers = new[] { _names["declined"] },
                pools = new { digital = new { } },
            }
        );
        var path = $"/v1/activities/{_names["hosted"]}";
        await gateway.Operator.Post($"{path}/organisers/{coOrganiser}/accept", null).IsStatus(200);
        await gateway
            .Operator.Patch(path, new { meetingUrl = "https://example.org/hemmelig-rom" }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"{path}/organisers/{_names["declined"]}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await Create(
            $"{path}/registrations",
            new
            {
                mode = "digital",
                name = "Perolav Strand",
                note = "Penicillinallergi",
            }
        );
    }
}
