using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.IdentityModel.Tokens;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Gateway.Running;

/// <summary>
/// An issuer of tokens on this machine: it describes itself, shows its public keys, and signs whatever a test wants.
/// </summary>
internal sealed class TestIssuer : IAsyncDisposable
{
    // Making or importing an RSA key is slow, and every gateway has three. So each name has one key for the whole run.
    private static readonly ConcurrentDictionary<string, Lazy<RSA>> made = [];
    private readonly ScriptedServer _server = ScriptedServer.Start();
    private readonly Dictionary<string, RSA> _keys = [];

    public TestIssuer(string wellKnown, params string[] kids)
    {
        WellKnown = $"/.well-known/{wellKnown}";
        foreach (var kid in kids)
        {
            _keys[kid] = made.GetOrAdd($"{wellKnown} {kid}", _ => new(MakeKey)).Value;
        }

        PublishKeys(kids);
    }

    public string Address => _server.At("/").AbsoluteUri;

    public string WellKnown { get; }

    /// <summary>How often its keys were asked for.</summary>
    public int Asked => _server.Requests.Count(it => it.StartsWith("GET /keys ", StringComparison.Ordinal));

    /// <summary>The server itself, for what a proper issuer would not do.</summary>
    public ScriptedServer Server => _server;

    /// <summary>From now on it shows these keys, and no others.</summary>
    public void PublishKeys(params string[] kids) =>
        PublishKeys(new JsonObject { ["keys"] = new JsonArray([.. kids.Select(kid => (JsonNode)Public(kid))]) });

    public void PublishKeys(JsonObject set)
    {
        _server.SetAnswer(
            WellKnown,
            "200 OK\nContent-Type: application/json",
            Bytes(new JsonObject { ["issuer"] = Address, ["jwks_uri"] = _server.At("/keys").AbsoluteUri })
        );
        _server.SetAnswer("/keys", "200 OK\nContent-Type: application/json", Bytes(set));
    }

    /// <summary>A public key as JSON (RFC 7517).</summary>
    public JsonObject Public(string kid)
    {
        var parameters = _keys[kid].ExportParameters(false);
        return new()
        {
            ["kty"] = "RSA",
            ["use"] = "sig",
            ["alg"] = "RS256",
            ["kid"] = kid,
            ["n"] = Base64UrlEncoder.Encode(parameters.Modulus!),
            ["e"] = Base64UrlEncoder.Encode(parameters.Exponent!),
        };
    }

    /// <summary>The public key as text, as an attacker who takes it for a shared secret has it.</summary>
    public byte[] PublicText(string kid) => Encoding.ASCII.GetBytes(_keys[kid].ExportSubjectPublicKeyInfoPem());

    /// <summary>
    /// A token with these claims; <c>iss</c> and <c>exp</c> are this issuer's and five minutes, unless the claims have
    /// others. Its header has <c>kid</c> and <c>alg</c> alone, as Digdir documents it for access tokens, unless a type
    /// is given.
    /// </summary>
    public string IssueToken(object claims, string kid = "one", string? type = null, string? named = null)
    {
        var payload = JsonSerializer.SerializeToNode(claims)!.AsObject();
        payload.TryAdd("iss", Address);
        payload.TryAdd("exp", TestClock.Now.AddMinutes(5).ToUnixTimeSeconds());
        foreach (var absent in payload.Where(it => it.Value is null).Select(it => it.Key).ToArray())
        {
            payload.Remove(absent);
        }

        return Sign(
            payload,
            new(new RsaSecurityKey(_keys[kid]) { KeyId = named ?? kid }, SecurityAlgorithms.RsaSha256),
            type
        );
    }

    public static string Sign(JsonObject payload, SigningCredentials with, string? type = null)
    {
        JsonObject header = new() { ["kid"] = with.Key.KeyId, ["alg"] = with.Algorithm };
        if (type is not null)
        {
            header["typ"] = type;
        }

        var text =
            $"{Base64UrlEncoder.Encode(header.ToJsonString())}.{Base64UrlEncoder.Encode(payload.ToJsonString())}";
        using var signer = with.Key.CryptoProviderFactory.CreateForSigning(
            with.Key,
            with.Algorithm,
            cacheProvider: false
        );
        return $"{text}.{Base64UrlEncoder.Encode(signer.Sign(Encoding.ASCII.GetBytes(text)))}";
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private static RSA MakeKey() => RSA.Create(2048);

    private static byte[] Bytes(JsonObject json) => Encoding.UTF8.GetBytes(json.ToJsonString());
}
