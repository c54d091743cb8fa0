using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Tests.Desk;

/// <summary>
/// A telephone or a password manager that makes passkeys, and signs in with them (WebAuthn, 6.1 and 6.5). It is as
/// strict as browsers.
/// </summary>
internal sealed class PasskeyDevice : IDisposable
{
    private const byte PresentVerifiedAndSynced = 0x1D;
    private const byte HasNewKey = 0x40;

    private readonly List<(byte[] Id, ECDsa Key)> _passkeys = [];

    /// <summary>The options that the site sent last.</summary>
    public JsonElement Options { get; private set; }

    /// <summary>The ids of its passkeys, as pages have them.</summary>
    public IEnumerable<string> Ids => _passkeys.Select(it => Base64Url.EncodeToString(it.Id));

    /// <summary>Sends the form of a page that a passkey completes, as the desk's script does.</summary>
    /// <param name="person">Who has the page open.</param>
    /// <param name="changed">Fields with other values than on the page, or more.</param>
    public Task Complete(Visitor person, params (string Name, string Value)[] changed) =>
        Complete(person, late: false, changed);

    /// <param name="person">Who has the page open.</param>
    /// <param name="late">True to answer after the site has forgotten what it asked.</param>
    /// <param name="changed">Fields with other values than on the page, or more.</param>
    public async Task Complete(Visitor person, bool late, params (string Name, string Value)[] changed)
    {
        var form = person.Page.QuerySelector<IHtmlFormElement>("form[data-passkey]")
            ?? throw new InvalidOperationException($"no passkey in {person.Text}");
        var action = form.GetAttribute("action")!;
        var fields = form.Elements.SelectMany(Visitor.Filled).ToDictionary(it => it.Name, it => (string)it.Value!);
        foreach (var (name, value) in changed)
        {
            fields[name] = value;
        }

        await person.Send(new(HttpMethod.Post, $"{action}/start") { Content = new FormUrlEncodedContent(fields) });
        var asked = JsonDocument.Parse(person.Page.Body!.TextContent).RootElement;
        Options = asked.GetProperty("options");
        fields["forsok"] = late ? "forgotten" : asked.GetProperty("attempt").GetString()!;
        fields["svar"] = form.GetAttribute("data-passkey") == "create" ? Make(person.Origin) : SignIn(person.Origin);
        await person.Send(new(HttpMethod.Post, action) { Content = new FormUrlEncodedContent(fields) });
    }

    public void Dispose() => _passkeys.ForEach(it => it.Key.Dispose());

    private string Make(string origin)
    {
        Assert.InRange(
            Base64Url.DecodeFromChars(Options.GetProperty("user").GetProperty("id").GetString()).Length,
            1,
            64
        );
        Assert.True(
            Listed("excludeCredentials").Intersect(Ids).Any() is false,
            "InvalidStateError: the device has a passkey of this user"
        );
        var (id, key) = (RandomNumberGenerator.GetBytes(32), ECDsa.Create(ECCurve.NamedCurves.nistP256));
        _passkeys.Add((id, key));
        var point = key.ExportParameters(false).Q;

        // The public key in COSE (RFC 9053, 7.1), and the attestation object around it, both in CBOR.
        byte[] cose = [0xA5, 1, 2, 3, 0x26, 0x20, 1, 0x21, 0x58, 32, .. point.X!, 0x22, 0x58, 32, .. point.Y!];
        byte[] data =
        [
            .. About(Options.GetProperty("rp").GetProperty("id").GetString()!, HasNewKey),
            .. new byte[16],
            0,
            32,
            .. id,
            .. cose,
        ];
        byte[] attestation =
        [
            0xA3,
            0x63,
            .. "fmt"u8,
            0x64,
            .. "none"u8,
            0x67,
            .. "attStmt"u8,
            0xA0,
            0x68,
            .. "authData"u8,
            0x58,
            (byte)data.Length,
            .. data,
        ];
        return Answer(
            id,
            new() { ["clientDataJSON"] = Client("webauthn.create", origin), ["attestationObject"] = attestation }
        );
    }

    private string SignIn(string origin)
    {
        var allowed = Listed("allowCredentials").ToArray();
        var (id, key) = _passkeys.First(it => allowed.Length == 0 || allowed.Contains(Base64Url.EncodeToString(it.Id)));
        var (client, data) = (Client("webauthn.get", origin), About(Options.GetProperty("rpId").GetString()!, 0));
        var signature = key.SignData(
            [.. data, .. SHA256.HashData(client)],
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        return Answer(
            id,
            new()
            {
                ["clientDataJSON"] = client,
                ["authenticatorData"] = data,
                ["signature"] = signature,
            }
        );
    }

    private IEnumerable<string> Listed(string name) =>
        Options.TryGetProperty(name, out var list)
            ? list.EnumerateArray().Select(it => it.GetProperty("id").GetString()!)
            : [];

    private byte[] Client(string type, string origin) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                type,
                challenge = Options.GetProperty("challenge").GetString(),
                origin,
                crossOrigin = false,
            }
        );

    /// <summary>The authenticator data without a new key. Synced passkeys always count to 0.</summary>
    private static byte[] About(string site, byte more) =>
        [.. SHA256.HashData(Encoding.UTF8.GetBytes(site)), (byte)(PresentVerifiedAndSynced | more), 0, 0, 0, 0];

    private static string Answer(byte[] id, Dictionary<string, byte[]> response) =>
        JsonSerializer.Serialize(
            new
            {
                id = Base64Url.EncodeToString(id),
                rawId = Base64Url.EncodeToString(id),
                type = "public-key",
                clientExtensionResults = new { },
                response = response.ToDictionary(it => it.Key, it => Base64Url.EncodeToString(it.Value)),
            }
        );
}
