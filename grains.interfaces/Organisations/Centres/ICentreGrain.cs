using NetworkBackend.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Centres;

/// <summary>A centre. Keyed by <see cref="OrganisationId"/>.</summary>
[Alias("centre"), GrainKey<OrganisationId>('o')]
public interface ICentreGrain : IOutboxOwner
{
    /// <summary>Creates the centre (operators) or replaces its profile (its editors). Idempotent.</summary>
    [Alias("put")]
    Task<Outcome<CentreView>> SaveProfile(Command command, CentreProfile profile, CancellationToken cancellation);

    /// <summary>
    /// Replaces the profile with one that began with the telephone number and address that the site shows. These can
    /// come from the opening hours: left as they are, the profile keeps its own; changed, they replace both. With
    /// <paramref name="erasesEarlier"/>, the texts of all earlier profiles are erased in the same transaction.
    /// <paramref name="pictureAlt"/> is saved in it too, as the alternative text of the picture; null keeps that.
    /// </summary>
    [Alias("edit-profile-and-contact")]
    Task<Outcome<CentreView>> EditProfileAndContact(
        Command command,
        CentreProfile profile,
        string? pictureAlt,
        bool erasesEarlier,
        CancellationToken cancellation
    );

    /// <summary>
    /// Changes the telephone number or the address alone. For the centre's editors. Idempotent. It interleaves, because
    /// the centre's opening hours call it while another call may be waiting to tell them of a change.
    /// </summary>
    [Alias("change-contact"), AlwaysInterleave]
    Task<Outcome<CentreView>> ChangeContact(Command command, ContactChange change, CancellationToken cancellation);

    /// <summary>Returns the centre, or <c>centre.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<CentreView>> Get(CancellationToken cancellation);

    /// <summary>
    /// True if the centre is closed; false if it does not exist. Most commands ask this first, so it does not queue
    /// behind other calls.
    /// </summary>
    [Alias("is-closed"), AlwaysInterleave]
    Task<bool> IsClosed(CancellationToken cancellation);

    /// <summary>
    /// Erases the texts of all earlier profiles, with a reason for the audit log. The current profile stays, so correct
    /// it first. For the centre's editors. Idempotent.
    /// </summary>
    [Alias("redact-earlier-profiles")]
    Task<Outcome<CentreView>> RedactEarlierProfiles(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Closes the centre, or names another successor. The centre then leaves other organisations' coming activities,
    /// also after a crash. For operators. Idempotent.
    /// </summary>
    [Alias("close")]
    Task<Outcome<CentreView>> Close(Command command, OrganisationId? successor, CancellationToken cancellation);

    /// <summary>Opens a closed centre again. For operators. Idempotent.</summary>
    [Alias("reopen")]
    Task<Outcome<CentreView>> Reopen(Command command, CancellationToken cancellation);
}
