using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Members;

/// <summary>Holds the profile of an organisation that is not a centre, such as a municipality.</summary>
[GrainType("member")]
internal sealed class MemberGrain(IJournal<Member, MemberEvent> journal, NetworkNames names)
    : EventSourcedGrain<Member, MemberEvent>(journal),
        IMemberGrain
{
    private OrganisationId Id => new(IdText);

    public async Task<Outcome<MemberView>> Put(Command command, MemberProfile profile, CancellationToken cancellation)
    {
        var bare = profile with
        {
            OrganisationNumber = profile.OrganisationNumber is { } number ? OrganisationNumber.Normalise(number) : null,
        };
        var foreignLogo = await GrainFactory.CheckLogo(
            command.By,
            profile.Logo,
            Journal.Durable.State.Profile?.Logo,
            cancellation
        );
        var needsUnusedName = Journal.Durable.State.NeedsUnusedName(command.By, profile.Name);
        var isNameTaken = needsUnusedName && await names.IsTaken(profile.Name, cancellation);
        var outcome = await RecordAndErase(
            command,
            Decide,
            (_, events) => EraseReplaced(events, cancellation),
            it => it,
            cancellation
        );
        return outcome.Refusal?.Code == MemberRefusals.NameTaken.Code ? MemberRefusals.NameTaken : outcome.Select(View);

        Decision<MemberEvent> Decide(Member member)
        {
            var whole = MemberProfileFields.All.KeepOmitted(bare, member.Profile) with
            {
                Logo = Logos.After(bare.Logo, member.Profile?.Logo),
            };
            var decision = member
                .Put(command.By, Id, whole)
                .Unless(isNameTaken ? MemberRefusals.NameTaken : null)
                .Unless(MemberProfileFields.All.Check(whole, member.Profile) ?? foreignLogo);
            return needsUnusedName
                ? decision with
                {
                    Personal = [.. decision.Personal ?? [], NetworkNames.RequireUnused(whole.Name, Id)],
                }
                : decision;
        }
    }

    public async Task<Outcome<MemberView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } current ? View(current) : MemberRefusals.NotFound;

    protected override void WhenRecorded(AppendExtras extras)
    {
        base.WhenRecorded(extras);
        GrainFactory.HouseWatch.LookNow(CancellationToken.None).Ignore();
    }

    private MemberView View(Versioned<Member> of) => new(Id, of.Version, of.State.Profile!);

    private async Task<ErasurePlan<MemberEvent>> EraseReplaced(
        ImmutableArray<MemberEvent> events,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.Replaced(Journal, events, _ => true, cancellation);
        ImmutableArray<MemberEvent> redactions = replaced.IsEmpty ? [] : [new MemberRedacted(replaced)];
        return new(redactions, ErasedTexts.Of(Journal.Stream, replaced));
    }
}
