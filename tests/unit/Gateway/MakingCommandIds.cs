using System.Text;
using System.Text.Json;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Idempotency;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Gateway;

public class MakingCommandIds
{
    private static readonly Caller mine = Caller.Public with { Key = new KeyId("key-aaaaaaaa") };
    private static readonly Caller others = Caller.Public with { Key = new KeyId("key-bbbbbbbb") };

    [Theory]
    [InlineData("updates.write", true, true)]
    [InlineData("registrations.write", false, true)]
    [InlineData("registrations.write", true, false)]
    [InlineData("keys.write", false, false)]
    [InlineData("keys.rotate", false, false)]
    public void a_rotated_key_shares_command_ids_unless_a_replay_would_reveal_private_data(
        string permission,
        bool isPersonal,
        bool isShared
    )
    {
        var first = mine with { Person = isPersonal ? new PersonId("per-aaaaaaaa") : null };
        var successor = first with { Key = others.Key, FirstKey = first.Key };

        var before = CommandIds.Create(first, "POST", "/", "k", permission);
        Assert.Equal(isShared, before == CommandIds.Create(successor, "POST", "/", "k", permission));
    }

    [Fact]
    public void the_same_request_and_idempotency_key_give_the_same_command_id() =>
        Assert.Equal(
            CommandIds.Create(mine, "POST", "/v1/updates", "k"),
            CommandIds.Create(mine, "POST", "/v1/updates", "k")
        );

    [Fact]
    public void another_credential_gives_another_command_id() =>
        Assert.NotEqual(
            CommandIds.Create(mine, "POST", "/v1/updates", "k"),
            CommandIds.Create(others, "POST", "/v1/updates", "k")
        );

    [Fact]
    public void another_http_method_gives_another_command_id() =>
        Assert.NotEqual(
            CommandIds.Create(mine, "POST", "/v1/updates", "k"),
            CommandIds.Create(mine, "PUT", "/v1/updates", "k")
        );

    [Fact]
    public void another_path_gives_another_command_id() =>
        Assert.NotEqual(
            CommandIds.Create(mine, "POST", "/v1/updates", "k"),
            CommandIds.Create(mine, "POST", "/v1/keys", "k")
        );

    [Fact]
    public void requests_without_an_idempotency_key_get_different_command_ids() =>
        Assert.NotEqual(
            CommandIds.Create(mine, "POST", "/v1/updates", null),
            CommandIds.Create(mine, "POST", "/v1/updates", null)
        );

    [Fact]
    public void ids_derived_from_a_command_are_valid_update_person_and_key_ids()
    {
        Assert.True(UpdateId.TryFrom(CommandIds.DeriveResourceId("upd", "a command"), out _));
        Assert.True(PersonId.TryFrom(CommandIds.DeriveResourceId("per", "a command"), out _));
        Assert.True(KeyId.TryFrom(CommandIds.DeriveResourceId("key", "a command"), out _));
    }

    [Theory]
    [InlineData("""{"a":1,"b":[true,null,"å"]}""", """ { "b" : [ true , null, "\u00e5" ], "a" : 1 } """)]
    [InlineData("""{"a":{"c":1,"b":2}}""", """{"a":{"b":2,"c":1}}""")]
    public void the_body_fingerprint_ignores_whitespace_escapes_and_member_order(string one, string other) =>
        Assert.Equal(Fingerprint(one), Fingerprint(other));

    [Theory]
    [InlineData("""{"a":1}""", """{"a":2}""")]
    [InlineData("""{"a":[1,2]}""", """{"a":[2,1]}""")]
    [InlineData("""{"a":null}""", """{}""")]
    [InlineData("""{"a":"1"}""", """{"a":1}""")]
    public void different_bodies_get_different_fingerprints(string one, string other) =>
        Assert.NotEqual(Fingerprint(one), Fingerprint(other));

    private static string Fingerprint(string json) =>
        CommandIds.FingerprintRequest(
            "POST",
            "/v1/updates",
            CanonicalJson.Serialise(JsonElement.Parse(Encoding.UTF8.GetBytes(json)))
        );
}
