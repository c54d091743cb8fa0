using System.ComponentModel;
using NetworkBackend.Centres;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="ICentreGrain"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierCentreMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<CentreView>> Edit(
        this ICentreGrain grain,
        Command command,
        CentreProfile profile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    ) => grain.EditProfileAndContact(command, profile, pictureAlt, erasesEarlier, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<CentreView>> Redact(
        this ICentreGrain grain,
        Command command,
        string reason,
        CancellationToken cancellation
    ) => grain.RedactEarlierProfiles(command, reason, cancellation);
}
