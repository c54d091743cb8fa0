using System.Net;

namespace NetworkBackend.Tests.Start;

[Trait("Size", "long")]
public class RegainingControl
{
    [Fact]
    public async Task a_start_issues_a_new_operator_key_when_all_are_revoked()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        var lost = await Revoked(database);

        await using var again = await Server.StartOn(database);
        Assert.NotEqual(lost, again.OperatorKey);
        Assert.Equal(HttpStatusCode.OK, (await again.Operator.GetAsync("/v1/keys")).StatusCode);
        using var before = again.CreateClient(lost);
        Assert.Equal(HttpStatusCode.Unauthorized, (await before.GetAsync("/v1/keys")).StatusCode);
    }

    [Fact]
    public async Task the_new_operator_key_option_replaces_a_lost_but_valid_key()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        string lost;
        await using (var first = await Server.StartOn(database))
        {
            lost = first.OperatorKey;
            File.Delete(first.KeyFile);
            Assert.Equal(0, await first.Stop());
        }

        await using (var second = await Server.StartOn(database))
        {
            Assert.Equal(
                "no longer there (NETWORK_NEW_OPERATOR_KEY=true for one start issues another)",
                second.Line("Operator's key")
            );
            Assert.Equal(0, await second.Stop());
        }

        await using var third = await Server.StartOn(database, "--new-operator-key");
        Assert.NotEqual(lost, third.OperatorKey);
        var revoked = await third.Operator.DeleteAsync("/v1/keys/key-firstoperator");
        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
    }

    private static async Task<string> Revoked(FreshDatabase database)
    {
        await using var server = await Server.StartOn(database);
        Assert.Equal(
            HttpStatusCode.NoContent,
            (await server.Operator.DeleteAsync("/v1/keys/key-firstoperator")).StatusCode
        );
        Assert.Equal(HttpStatusCode.Unauthorized, (await server.Operator.GetAsync("/v1/keys")).StatusCode);
        var key = server.OperatorKey;
        Assert.Equal(0, await server.Stop());
        return key;
    }
}
