namespace NetworkBackend.Members;

/// <summary>
/// An organisation that can be a member of networks and is not a centre. Keyed by <see cref="OrganisationId"/>.
/// </summary>
[Alias("member"), GrainKey<OrganisationId>('o')]
public interface IMemberGrain : IGrainWithStringKey
{
    /// <summary>Creates the member (operators) or replaces its profile (its leaders). Idempotent.</summary>
    [Alias("put")]
    Task<Outcome<MemberView>> SaveProfile(Command command, MemberProfile profile, CancellationToken cancellation);

    /// <summary>Returns the member, or <c>member.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<MemberView>> Get(CancellationToken cancellation);
}
