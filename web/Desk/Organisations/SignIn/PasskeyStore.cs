using Microsoft.AspNetCore.Identity;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The owner of a passkey: a person acting for an organisation.</summary>
/// <param name="UserHandle">The WebAuthn user handle.</param>
internal sealed record PasskeyOwner(string UserHandle);

/// <summary>Adapts the key grains to the framework's passkey store. Only reading is supported.</summary>
/// <param name="grains">Store the passkeys.</param>
/// <param name="own">
/// The passkeys of the caller: a new one must be on another device, and only these confirm who it is. Empty for anybody
/// who signs in.
/// </param>
internal sealed class PasskeyStore(IGrainFactory grains, ImmutableArray<UserPasskeyInfo> own)
    : IUserPasskeyStore<PasskeyOwner>
{
    public Task<PasskeyOwner?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
        Task.FromResult<PasskeyOwner?>(new(userId));

    public Task<string> GetUserIdAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        Task.FromResult(user.UserHandle);

    public async Task<UserPasskeyInfo?> FindPasskeyAsync(
        PasskeyOwner user,
        byte[] credentialId,
        CancellationToken cancellationToken
    ) =>
        (await grains.ApiKey(Passkeys.DeriveKeyId(credentialId)).GetPasskey(cancellationToken)).Value is { } passkey
            ? Passkeys.Deserialise(passkey)
            : null;

    public async Task<PasskeyOwner?> FindByPasskeyIdAsync(byte[] credentialId, CancellationToken cancellationToken) =>
        (await grains.ApiKey(Passkeys.DeriveKeyId(credentialId)).GetPasskey(cancellationToken)).Succeeded
            ? new("")
            : null;

    public Task<IList<UserPasskeyInfo>> GetPasskeysAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        Task.FromResult<IList<UserPasskeyInfo>>([.. own]);

    public Task AddOrUpdatePasskeyAsync(
        PasskeyOwner user,
        UserPasskeyInfo passkey,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task RemovePasskeyAsync(PasskeyOwner user, byte[] credentialId, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<string?> GetUserNameAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(user.UserHandle);

    public Task<string?> GetNormalizedUserNameAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(user.UserHandle);

    public Task SetUserNameAsync(PasskeyOwner user, string? userName, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task SetNormalizedUserNameAsync(
        PasskeyOwner user,
        string? normalizedName,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task<IdentityResult> CreateAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IdentityResult> UpdateAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IdentityResult> DeleteAsync(PasskeyOwner user, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<PasskeyOwner?> FindByNameAsync(string normalizedUserName, CancellationToken cancellationToken) =>
        Task.FromResult<PasskeyOwner?>(null);

    public void Dispose() { }
}
