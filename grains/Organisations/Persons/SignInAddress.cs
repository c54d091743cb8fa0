using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>
/// A confirmed sign-in address. Its text is outside the event log, in <see cref="SignInAddressRows"/>.
/// </summary>
/// <param name="Organisation">The only organisation for which it counts.</param>
/// <param name="Session">The session that confirmed it.</param>
internal sealed record SignInAddress(SignInAddressId Id, OrganisationId Organisation, KeyId Session)
{
    /// <summary>
    /// The confirming session can come from the replaced address. It then continues, and ends with this one.
    /// </summary>
    public bool IsOriginOfCredential(KeyId key, KeyRequest request) =>
        request.Organisation == Organisation && (request.SignInAddress == Id || key == Session);
}

/// <param name="IsOn">False with <c>--no-mail-sign-in</c>.</param>
internal sealed record MailSignInOption(bool IsOn);
