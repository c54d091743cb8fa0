using NetworkBackend.Agendas;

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
        var checks = await LoadOrganiserCommandChecks(by, [], cancellation) with
        {
            IsPlaceCorrection = change.IsPlaceCorrection,
        };
        var activity = Committed;
        var context = ActivityContext.Empty with { Venues = checks.Venues };
        var edit = shape is null
            ? activity.ChangeFactsSeatsAndRules(by, basedOn: null, change, context, Clock.Now())
            : activity.EditAndReshape(by, basedOn: null, change, shape, reasonHash: "", context, Clock.Now());
        var decision = checks.EnforceAndAddNotifications(activity, edit, Clock.Now());
        if (decision.Refusal is not null)
        {
            return decision.Refusal;
        }

        var preview = ShapeOutcomeOf(activity, activity.With(decision.Events), shape?.Reason ?? "", by, isDryRun: true);
        return preview with { Affected = await AffectedParticipants(decision.Events, cancellation) };
    }

    public async Task<ImmutableArray<AffectedParticipant>> AffectedBy(
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    ) => (await PreviewSave(by, change, shape: null, cancellation)).Value?.Affected ?? [];

    public async Task Follow(Command command, WatchedChange change, CancellationToken cancellation)
    {
        var venues = await LoadVenueLookup(cancellation);
        var outcome = await Record(
            command,
            it => it.OnVenueOrOfferingChanged(change, venues, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        await DispatchOutboxWithBriefWait(outcome, cancellation);
    }

    public async Task<AffectedActivity> PreviewFollow(Caller by, WatchedChange change, CancellationToken cancellation)
    {
        var venues = await LoadVenueLookup(cancellation);
        var view = (await Get(by, cancellation)).Value;
        var decision = Committed.OnVenueOrOfferingChanged(change, venues, Clock.Now());
        var affected = await AffectedParticipants(decision.Events, cancellation);
        var isHidden = view is { IsUnlisted: true } && !Committed.OwnerAndAcceptedCentres.Any(by.MayReadFor);
        return new(isHidden ? null : view, affected);
    }

    private async Task<ImmutableArray<AffectedParticipant>> AffectedParticipants(
        ImmutableArray<ActivityEvent> events,
        CancellationToken cancellation
    )
    {
        var notices = events.OfType<ParticipantsNotified>().ToArray();
        HashSet<RegistrationId> withEmail =
            notices.Length == 0 ? [] : [.. await followUps.RegistrationsWithEmail(Id, cancellation)];
        return
        [
            .. from notice in notices
            from id in notice.Registrations
            select new AffectedParticipant(id, notice.Aspects) { HasEmail = withEmail.Contains(id) },
        ];
    }

    private async Task<VenueLookup> LoadVenueLookup(CancellationToken cancellation) =>
        (await agenda.CurrentDirectory(cancellation)).Venues;

    /// <summary>True if a newly named venue does not exist.</summary>
    private async Task<bool> IsVenueMissing(Location? location, CancellationToken cancellation)
    {
        if (location is not { Kind: LocationKind.House } || location == Committed.Facts?.Profile.Location)
        {
            return false;
        }

        var venues = await LoadVenueLookup(cancellation);
        return location.Centre is not { } centre || venues.FindCentre(centre) is null;
    }

    /// <summary>If this call is lost, the mailer's next round sends it.</summary>
    private void WakeMailer() => GrainFactory.Mailer.LookNow(CancellationToken.None).Ignore();
}
