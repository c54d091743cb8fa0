namespace NetworkBackend.Tests.Access;

/// <summary>Member organisations in the centre's network.</summary>
public sealed partial class AccessStory
{
    private async Task<Asking[]> Members()
    {
        var owner = await gateway.Member();
        var coOrganiser = await gateway.Member();
        var invited = await gateway.Member();
        var former = await gateway.Member();
        var network = $"/v1/networks/{names["network"]}";
        var members = new[] { owner, coOrganiser, invited, former }.Select(member => new { member, role = "member" });
        await gateway.Operator.Put($"{network}/members:sync", new { members }).IsStatus(200);

        await gateway
            .Operator.Patch(ActivityPath, new { inviteMembers = new[] { coOrganiser, invited, former } }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{coOrganiser}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{former}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"{ActivityPath}/organisers/{former}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"{network}/members/{former}/leave", null).IsStatus(200);
        await Hosted(owner, coOrganiser, invited);

        return
        [
            await Leader("member as owner", owner),
            await Leader("member as co-organiser", coOrganiser),
            await Leader("invited member", invited),
            await Leader("former member", former),
        ];
    }

    /// <summary>A member's own activity, with a participant.</summary>
    private async Task Hosted(string owner, string coOrganiser, string invited)
    {
        names["hosted"] = await Made(
            "/v1/activities",
            new
            {
                owner,
                network = names["network"],
                kind = "seminar",
                title = "Fagdag",
                format = "digital",
                starts = later,
                ends = later.AddHours(1),
                inviteMembers = new[] { coOrganiser, invited },
                organisers = new[] { names["declined"] },
                pools = new { digital = new { } },
            }
        );
        var path = $"/v1/activities/{names["hosted"]}";
        await gateway.Operator.Post($"{path}/organisers/{coOrganiser}/accept", null).IsStatus(200);
        await gateway
            .Operator.Patch(path, new { meetingUrl = "https://example.org/hemmelig-rom" }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"{path}/organisers/{names["declined"]}/leave", null).IsStatus(200);
        await gateway.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await Made(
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
