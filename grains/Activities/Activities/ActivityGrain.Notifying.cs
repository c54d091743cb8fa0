using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>Previews and notifications of changes.</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<ShapeOutcome>> PreviewSave(
        Caller by,
        ActivityChange change,
        ShapeChange? shape,
        CancellationToken cancellation
    )
    {
        DeactivateSoonIfUnknown();
        var checks = await ChecksFor(by, [], cancellation) with { IsPlaceCorrection = change.IsPlaceCorrection };
        var activity = Journal.DurableState.State;
        var context = ActivityContext.Nothing with { Surroundings = checks.Surroundings };
        var edit = shape is null
            ? activity.Change(by, basedOn: null, change, context, Clock.Now())
            : activity.Save(by, basedOn: null, change, shape, reasonHash: "", context, Clock.Now());
        var decision = checks.Apply(activity, edit, Clock.Now());
        if (decision.Refusal is not null)
        {
            return decision.Refusal;
        }

        var preview = ShapeOutcomeOf(activity, activity.With(decision.Events), shape?.Reason ?? "", by, isDryRun: true);
        return preview with { Affected = await AffectedIn(decision.Events, cancellation) };
    }

    public async Task<ImmutableArray<AffectedParticipant>> AffectedBy(
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    ) => (await PreviewSave(by, change, shape: null, cancellation)).Value?.Affected ?? [];

    public async Task Follow(Command command, WatchedChange change, CancellationToken cancellation)
    {
        var surroundings = await CurrentSurroundings(cancellation);
        var outcome = await Record(
            command,
            it => it.Follow(change, surroundings, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        await DispatchSoon(outcome, cancellation);
    }

    public async Task<AffectedActivity> PreviewFollow(Caller by, WatchedChange change, CancellationToken cancellation)
    {
        var surroundings = await CurrentSurroundings(cancellation);
        var view = (await Get(by, cancellation)).Value;
        var decision = Journal.DurableState.State.Follow(change, surroundings, Clock.Now());
        var affected = await AffectedIn(decision.Events, cancellation);
        var isHidden = view is { IsUnlisted: true } && !Journal.DurableState.State.Organisers.Any(by.MayReadFor);
        return new(isHidden ? null : view, affected);
    }

    private async Task<ImmutableArray<AffectedParticipant>> AffectedIn(
        ImmutableArray<ActivityEvent> events,
        CancellationToken cancellation
    )
    {
        var notices = events.OfType<ParticipantsNotified>().ToArray();
        HashSet<RegistrationId> withEmail = notices.Length == 0 ? [] : [.. await followUps.WithEmail(Id, cancellation)];
        return
        [
            .. from notice in notices
            from id in notice.Registrations
            select new AffectedParticipant(id, notice.Aspects) { HasEmail = withEmail.Contains(id) },
        ];
    }

    private async Task<VenueLookup> CurrentSurroundings(CancellationToken cancellation) =>
        (await agenda.Current(cancellation)).Surroundings;

    /// <summary>True if a newly named house does not exist.</summary>
    private async Task<bool> IsHouseMissing(Location? location, CancellationToken cancellation)
    {
        if (location is not { Kind: LocationKind.House } || location == Journal.DurableState.State.Facts?.Profile.Location)
        {
            return false;
        }

        var surroundings = await CurrentSurroundings(cancellation);
        return location.Centre is not { } centre || surroundings.House(centre) is null;
    }

    /// <summary>If this call is lost, the mailer's next round sends it.</summary>
    private void SendMailSoon() => GrainFactory.Mailer.LookNow(CancellationToken.None).Ignore();
}
