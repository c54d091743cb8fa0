namespace NetworkBackend.Networks;

/// <summary>
/// An organisation's membership in a network, which both sides have to accept. Keyed by network and organisation.
/// </summary>
[Alias("membership")]
public interface IMembershipGrain : IGrainWithStringKey
{
    /// <summary>Invites the organisation. For leaders of the network's coordinators, and operators.</summary>
    [Alias("invite")]
    Task<Outcome<MembershipView>> InviteOrganisation(Command command, string role, CancellationToken cancellation);

    /// <summary>Applies for membership. For the organisation's leaders.</summary>
    [Alias("apply")]
    Task<Outcome<MembershipView>> ApplyForMembership(Command command, string role, CancellationToken cancellation);

    /// <summary>
    /// Accepts an invitation or application, for the side that received it. <paramref name="since"/> sets an earlier
    /// first day; operators only.
    /// </summary>
    [Alias("accept")]
    Task<Outcome<MembershipView>> Accept(Command command, DateOnly? since, CancellationToken cancellation);

    /// <summary>
    /// Applies one entry of a list for the network's side: leaders of its coordinators, and operators. A refusal is
    /// returned as a result, because the list continues.
    /// </summary>
    [Alias("sync")]
    Task<SyncedMember> Sync(Command command, string role, DateOnly? since, CancellationToken cancellation);

    /// <summary>
    /// Ends the membership, invitation or application. In every command, only an operator can take away the network's
    /// last coordinator (<c>membership.last_coordinator</c>).
    /// </summary>
    [Alias("leave")]
    Task<Outcome<MembershipView>> End(Command command, CancellationToken cancellation);

    /// <summary>Gives a member another role.</summary>
    [Alias("change-role")]
    Task<Outcome<MembershipView>> ChangeRole(Command command, string role, CancellationToken cancellation);

    /// <summary>
    /// Records the yes of an invited organisation without staff, or takes it back. For leaders of coordinators.
    /// Idempotent.
    /// </summary>
    [Alias("record-yes")]
    Task<Outcome<MembershipView>> RecordConsent(Command command, RecordedYes yes, CancellationToken cancellation);
}
