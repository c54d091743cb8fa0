using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;
using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The options for a WebAuthn request.</summary>
/// <param name="AttemptId">The id under which the challenge is stored.</param>
/// <param name="Options">
/// The options for the browser's <c>navigator.credentials</c>, as JSON (WebAuthn, sections 5.4 and 5.5).
/// </param>
internal sealed record PasskeyChallenge(string AttemptId, string Options);

/// <summary>
/// Registers and verifies passkeys (WebAuthn) with the framework, and stores them in key grains. A grain holds the
/// challenge, because the response can reach another gateway.
/// </summary>
internal sealed class Passkeys(IGrainFactory grains) : ISingleton
{
    /// <summary>The owner during a sign-in. The passkey's own id says whose it is.</summary>
    private static readonly PasskeyOwner anybody = new("");

    /// <summary>Starts the registration of a passkey for the signed-in caller.</summary>
    public async Task<PasskeyChallenge> BeginRegistration(
        DeskRequest request,
        string person,
        CancellationToken cancellation
    )
    {
        PasskeyUserEntity user = new()
        {
            Id = UserHandleOf(request.By),
            Name = $"{person}, {request.Context.OrganisationOrSiteName}",
            DisplayName = person,
        };
        var made = await CreatePasskeyHandler(request.Context, await ListForCaller(request.By, cancellation))
            .MakeCreationOptionsAsync(user, CreateHttpContext(request.Context));
        return await StoreChallenge(made.AttestationState!, made.CreationOptionsJson, cancellation);
    }

    /// <summary>
    /// Verifies and stores a new passkey, and returns its key id; null if the device's response is invalid.
    /// </summary>
    public async Task<KeyId?> CompleteRegistration(DeskRequest request, CancellationToken cancellation)
    {
        var challenge = await grains.SignInAttempt(request.ReadText("forsok")).ConsumeChallenge(cancellation);
        if (challenge is null)
        {
            return null;
        }

        var result = await CreatePasskeyHandler(request.Context, [])
            .PerformAttestationAsync(
                new PasskeyAttestationContext()
                {
                    HttpContext = CreateHttpContext(request.Context),
                    CredentialJson = request.ReadText("svar"),
                    AttestationState = challenge,
                }
            );
        if (result is not { Succeeded: true, Passkey: { } passkey })
        {
            return null;
        }

        var key = DeriveKeyId(passkey.CredentialId);
        var added = await grains
            .ApiKey(key)
            .AddPasskey(
                request.CreateCommand(),
                DeviceNames.FromUserAgent(request.UserAgent),
                Serialise(passkey),
                cancellation
            );
        return added.Succeeded ? key : null;
    }

    /// <summary>Starts a sign-in with a passkey.</summary>
    /// <param name="allowed">The passkeys to choose from; empty for any that the device has for this site.</param>
    public async Task<PasskeyChallenge> BeginSignIn(
        DeskRequest request,
        ImmutableArray<UserPasskeyInfo> allowed,
        CancellationToken cancellation
    )
    {
        var made = await CreatePasskeyHandler(request.Context, allowed)
            .MakeRequestOptionsAsync(anybody, CreateHttpContext(request.Context));
        return await StoreChallenge(made.AssertionState!, made.RequestOptionsJson, cancellation);
    }

    /// <summary>The passkeys of a caller for their current organisation.</summary>
    public async Task<ImmutableArray<UserPasskeyInfo>> ListForCaller(Caller by, CancellationToken cancellation)
    {
        var keys = (await grains.KeyQueries.ListSessions(by, cancellation)).Where(it =>
            it.Request.Purpose == KeyPurpose.Passkey
        );
        var stored = await Task.WhenAll(keys.Select(it => grains.ApiKey(it.Id).GetPasskey(cancellation)));
        return [.. stored.Select(it => it.Value).OfType<string>().Select(Deserialise)];
    }

    /// <summary>
    /// Returns the id of a presented passkey if it was removed here; null if it is valid, or the response is
    /// unreadable.
    /// </summary>
    public async Task<string?> FindRemovedPasskeyId(DeskRequest request, CancellationToken cancellation)
    {
        try
        {
            using var response = JsonDocument.Parse(request.ReadText("svar"));
            return
                response.RootElement.GetProperty("id").GetString() is { } id
                && Base64Url.IsValid(id)
                && !(await grains.ApiKey(DeriveKeyId(Base64Url.DecodeFromChars(id))).GetPasskey(cancellation)).Succeeded
                ? id
                : null;
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>
    /// Verifies a sign-in and returns the passkey's key id; null if the device's response is invalid.
    /// </summary>
    public async Task<KeyId?> VerifySignIn(DeskRequest request, CancellationToken cancellation)
    {
        var challenge = await grains.SignInAttempt(request.ReadText("forsok")).ConsumeChallenge(cancellation);
        var result = challenge is null
            ? null
            : await CreatePasskeyHandler(request.Context, [])
                .PerformAssertionAsync(
                    new PasskeyAssertionContext()
                    {
                        HttpContext = CreateHttpContext(request.Context),
                        CredentialJson = request.ReadText("svar"),
                        AssertionState = challenge,
                    }
                );
        return result is { Succeeded: true, Passkey: { } passkey } ? DeriveKeyId(passkey.CredentialId) : null;
    }

    /// <summary>Derives the key id from the credential id, so that no index is needed.</summary>
    internal static KeyId DeriveKeyId(byte[] credential) =>
        new($"key-{Convert.ToHexStringLower(SHA256.HashData(credential))[..40]}");

    /// <summary>
    /// The user handle of new passkeys. Password managers keep one passkey for each, and may reveal it, so it names
    /// neither person nor organisation. It has 43 of 64 allowed characters. Passkeys from before 0.4.0 have another,
    /// which nothing compares.
    /// </summary>
    internal static string UserHandleOf(Caller by) =>
        Base64Url.EncodeToString(
            by.Person is { } person
                ? SHA256.HashData(Encoding.UTF8.GetBytes($"{person}/{by.Organisation}"))
                : RandomNumberGenerator.GetBytes(32)
        );

    internal static string Serialise(UserPasskeyInfo info) =>
        JsonSerializer.Serialize(
            new StoredPasskey(
                Base64Url.EncodeToString(info.CredentialId),
                Base64Url.EncodeToString(info.PublicKey),
                info.CreatedAt,
                info.SignCount,
                info.IsUserVerified,
                info.IsBackupEligible,
                info.IsBackedUp
            )
        );

    internal static UserPasskeyInfo Deserialise(string text)
    {
        var passkey = JsonSerializer.Deserialize<StoredPasskey>(text)!;
        return new(
            Base64Url.DecodeFromChars(passkey.Id),
            Base64Url.DecodeFromChars(passkey.Key),
            passkey.At,
            passkey.Count,
            transports: null,
            passkey.IsVerified,
            passkey.MayBeBackedUp,
            passkey.IsBackedUp,
            attestationObject: [],
            clientDataJson: []
        );
    }

    private async Task<PasskeyChallenge> StoreChallenge(string state, string options, CancellationToken cancellation)
    {
        var attempt = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
        await grains.SignInAttempt(attempt).StoreChallenge(state, cancellation);
        return new(attempt, options);
    }

    private PasskeyHandler<PasskeyOwner> CreatePasskeyHandler(DeskContext at, ImmutableArray<UserPasskeyInfo> own)
    {
        Uri here = new(at.Site.PublicOrigin);
        IdentityPasskeyOptions options = new()
        {
            ServerDomain = here.Host,
            ResidentKeyRequirement = "required",
            UserVerificationRequirement = "required",
            ValidateOrigin = context =>
                ValueTask.FromResult(
                    !context.CrossOrigin
                        && Uri.TryCreate(context.Origin, UriKind.Absolute, out var origin)
                        && origin.Authority == here.Authority
                ),
        };
        UserManager<PasskeyOwner> users = new(
            new PasskeyStore(grains, own),
            null!,
            null!,
            null!,
            null!,
            null!,
            null!,
            null!,
            null!
        );
        return new(users, Options.Create(options));
    }

    private static DefaultHttpContext CreateHttpContext(DeskContext at) =>
        new() { Request = { Host = new(new Uri(at.Site.PublicOrigin).Authority) } };

    /// <summary>The stored form of a passkey.</summary>
    private sealed record StoredPasskey(
        string Id,
        string Key,
        DateTimeOffset At,
        uint Count,
        bool IsVerified,
        bool MayBeBackedUp,
        bool IsBackedUp
    );
}
