using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Members;

/// <summary>Holds the profile of an organisation that is not a centre, such as a municipality.</summary>
/// <remarks>The rules are in <see cref="Member"/>.</remarks>
[GrainType("member")]
internal sealed class MemberGrain(IJournal<Member, MemberEvent> journal, NetworkNames names, TimeProvider clock)
    : EventSourcedGrain<Member, MemberEvent>(journal),
        IMemberGrain
{
    private OrganisationId Id => new(IdText);

    public async Task<Outcome<MemberView>> Put(Command command, MemberProfile profile, CancellationToken cancellation)
    {
        var normalised = profile with
        {
            OrganisationNumber = profile.OrganisationNumber is { } number ? OrganisationNumber.Normalise(number) : null,
        };
        var storedLogo = Committed.Profile?.Logo;
        var isLogoForeign = await GrainFactory.IsForeignLogo(command.By, profile.Logo, storedLogo, cancellation);
        var needsUnusedName = Committed.RequiresNameUniquenessCheck(command.By, profile.Name);
        var isNameTaken = needsUnusedName && await names.IsTaken(profile.Name, cancellation);
        MemberContext context = new(isNameTaken, isLogoForeign);

        var outcome = await RecordAndErase(command, Decide, PlanErasure, revisionOf: it => it, cancellation);

        // If the transaction finds the name taken, answer with the same text as the decision.
        return outcome.Refusal?.Code == MemberRefusals.NameTaken.Code
            ? MemberRefusals.NameTaken
            : outcome.Select(ToView);

        // The desk promises to erase all that is removed. A program may want to use its former logo again.
        async Task<ErasurePlan<MemberEvent>> PlanErasure(Member before, ImmutableArray<MemberEvent> events)
        {
            var plan = await PlanErasureOfReplacedTexts(events, cancellation);
            if (!command.IsFromDesk || events.IsEmpty)
            {
                return plan;
            }

            var logos = await ReplacedPictures.PlanErasure(
                Journal,
                events.Aggregate(before, (member, change) => member.With(change)),
                it => [it.Profile?.Logo],
                clock.Now(),
                cancellation
            );
            var extras = plan.Extras with { ExtraStatements = [.. plan.Extras.ExtraStatements, .. logos] };
            return plan with { Extras = extras };
        }

        Decision<MemberEvent> Decide(Member member)
        {
            var decision = member.Put(command.By, Id, normalised, context);
            if (!needsUnusedName)
            {
                return decision;
            }

            return decision with
            {
                ExtraStatements = [NetworkNames.RequireUnusedNameStatement(profile.Name, Id)],
            };
        }
    }

    public async Task<Outcome<MemberView>> Get(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { } current ? ToView(current) : MemberRefusals.NotFound;

    protected override void OnRecorded(AppendExtras extras)
    {
        base.OnRecorded(extras);
        GrainFactory.HouseWatch.LookNow(CancellationToken.None).Ignore();
    }

    private MemberView ToView(Versioned<Member> current) => new(Id, current.Version, current.State.Profile!);

    /// <summary>Plans to erase the texts that the new profile replaces, because they can name people.</summary>
    private async Task<ErasurePlan<MemberEvent>> PlanErasureOfReplacedTexts(
        ImmutableArray<MemberEvent> events,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.FindReplacedHashes(Journal, events, _ => true, cancellation);
        ImmutableArray<MemberEvent> redactions = replaced.IsEmpty ? [] : [new MemberRedacted(replaced)];
        return new(redactions, ErasedTexts.ErasureAppendExtras(Journal.Stream, replaced));
    }
}
