using NetworkBackend.Api;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>
/// Every kind of caller asks everything there is, of its own and of others, and is answered as the table says.
/// </summary>
[Collection("walking")]
[Trait("Size", "rest")]
public class ComparingWithTheTable(RunningGateway gateway)
{
    [Fact]
    public void the_access_table_has_a_row_for_exactly_the_mapped_operations() =>
        Assert.Equal(
            gateway.Requests.Select(it => it.Operation.Name).Distinct().Order(),
            ApiConcepts.Operations.All.Select(it => it.Name).Order()
        );

    [Fact]
    public void no_public_operation_requires_a_key_with_a_permission() =>
        Assert.Empty(
            from operation in ApiConcepts.Operations.All
            where operation.Access.IsPublic && operation is { Permission: not null, NeedsNoKey: false }
            select operation.Name
        );

    /// <summary>Each answer is held against the API's description too, so none may be left out.</summary>
    [Fact]
    public async Task every_operation_answers_every_kind_of_caller_as_the_access_table_says()
    {
        var shared = await Common.CreateIn(gateway);
        var outside = await gateway.CreateCentre();
        var walks = await Task.WhenAll(
            Walking.Kinds.Select(async kind =>
            {
                var walker = new Walker(gateway, kind, outside);
                try
                {
                    await new Story(gateway, walker, shared).Walk();
                }
                catch (Exception e)
                {
                    walker.Otherwise.Add($"{kind} could not go on: {e}");
                }

                return walker;
            })
        );
        var otherwise = walks.SelectMany(it => it.Otherwise).ToArray();
        Assert.True(otherwise.Length == 0, string.Join('\n', otherwise));

        // What hubs elsewhere ask and tell is let in by the address that only they know.
        string[] ofHubs = ["answerHub", "hearHub"];
        Assert.All(walks, walker =>
            Assert.Equal(ApiConcepts.Operations.All.Select(it => it.Name).Except(ofHubs).Order(), walker.Tried.Order())
        );
        await gateway.Public.Get("/health/live").IsStatus(200);
        await gateway.Public.Get("/health/ready").IsStatus(200);
        await gateway.Public.Get("/health/overall").IsStatus(200);
        Assert.Empty(
            gateway.Description.Operations.Select(it => it.Name).Except(gateway.Description.Succeeded).Except(ofHubs)
        );
    }
}
