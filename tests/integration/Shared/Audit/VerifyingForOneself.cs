namespace NetworkBackend.Tests.Audit;

[Collection("site")]
public class VerifyingForOneself(RunningGateway gateway)
{
    [Fact]
    public async Task leaders_can_verify_their_own_streams_and_only_operators_the_whole_log()
    {
        var (owner, invited, other) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var draft = await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        var path = $"/v1/audit/verify?stream=update/{draft.Text("id")}";
        foreach (
            var client in new[]
            {
                gateway.Operator,
                await gateway.IssueKeyFor(owner, "leader"),
                await gateway.IssueKeyFor(invited, "leader"),
            }
        )
        {
            var seen = (await client.Get(path)).Json.GetProperty("checked");
            Assert.Equal(
                (1, 2, 1),
                (
                    seen.GetProperty("streams").GetInt32(),
                    seen.GetProperty("events").GetInt32(),
                    seen.GetProperty("texts").GetInt32()
                )
            );
        }

        var outsider = await gateway.IssueKeyFor(other, "leader");
        var hidden = await outsider.Get(path).IsProblem(404, "audit.no_stream");
        Assert.Equal(
            (await outsider.Get("/v1/audit/verify?stream=update/upd-aaaaaaaaaaaaaaaaaaaaaaaa")).Said(),
            hidden.Said()
        );
        await gateway.Operator.Get("/v1/audit/verify?stream=nothing/of-the-kind").IsProblem(404, "audit.no_stream");
        await gateway
            .Operator.Get("/v1/audit/verify?stream=update/upd-aaaaaaaaaaaaaaaaaaaaaaaa")
            .IsProblem(404, "audit.no_stream");
        await (await gateway.IssueKeyFor(owner, "editor")).Get(path).IsProblem(403, "audit.not_leader");
        await (await gateway.IssueKeyFor(owner, "leader")).Get("/v1/audit/verify").IsProblem(403, "audit.not_operator");
        await gateway.Public.Get("/v1/audit/verify").IsProblem(401, "auth.required");
        await gateway.Operator.Get("/v1/audit/verify?limit=1").IsProblem(400, "query.invalid");
    }
}
