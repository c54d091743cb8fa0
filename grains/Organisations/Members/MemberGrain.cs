using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Members;

/// <summary>Holds the profile of an organisation that is not a centre, such as a municipality.</summary>
/// <remarks>The rules are in <see cref="Member"/>. <see cref="MemberDefinition"/> says what a save erases.</remarks>
[GrainType("member")]
internal sealed class MemberGrain(IJournal<Member, MemberEvent> journal, NetworkNames names)
    : EventSourcedGrain<Member, MemberEvent>(journal),
        IMemberGrain
{
    private OrganisationId Id => new(IdText);

    public async Task<Outcome<MemberView>> SaveProfile(
        Command command,
        MemberProfile profile,
        CancellationToken cancellation
    )
    {
        var logo = await GrainFactory.LeaveOutIfErased(command.By, profile.Logo, Committed.Profile?.Logo, cancellation);
        profile = profile with { Logo = logo };
        var context = await LoadContext(command.By, profile, cancellation);
        return await Execute(command, it => it.Put(command.By, Id, profile, context), ToView, cancellation);
    }

    public async Task<Outcome<MemberView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? ToView(current) : MemberRefusals.NotFound;
    }

    /// <summary>Wakes the grain that passes a new name on to the activities that show it.</summary>
    protected override void OnCommitted(Decision<MemberEvent> decision) =>
        GrainFactory.VenueChangeRelay.TriggerPoll(CancellationToken.None).Ignore();

    private async Task<MemberContext> LoadContext(Caller by, MemberProfile profile, CancellationToken cancellation)
    {
        var storedLogo = Committed.Profile?.Logo;
        var isLogoForeign = await GrainFactory.IsForeignLogo(by, profile.Logo, storedLogo, cancellation);
        var needsUnusedName = Committed.RequiresNameUniquenessCheck(by, profile.Name);
        var isNameTaken = needsUnusedName && await names.IsTaken(profile.Name, cancellation);
        return new(isNameTaken, isLogoForeign);
    }

    private MemberView ToView(Versioned<Member> current) => new(Id, current.Version, current.State.Profile!);
}
