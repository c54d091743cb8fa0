using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Changes of an activity's texts, format and schedule.</summary>
internal sealed partial class ActivityGrain : IActivityEditing
{
    public Task<Outcome<ActivityView>> Edit(
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    ) =>
        LookUpAndRecordEdit(
            command,
            change,
            (it, edit, context, _) => it.Edit(command.By, basedOn, edit, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ActivityView>> EditAndReschedule(
        Command command,
        long? basedOn,
        ActivityEdit edit,
        CancellationToken cancellation
    )
    {
        var isEarlierReason = edit.IsSentBack && edit.Reason == await LoadReasonText(Committed, cancellation);
        var (writtenText, refusal) = NormalisedText.Normalise(isEarlierReason ? "" : edit.Reason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        var extras = reason.Body.Length == 0 ? AppendExtras.None : AppendExtras.None with { Texts = [reason] };
        return await LookUpAndRecordEdit(command, edit.Change, Decide, extras, cancellation);

        Decision<ActivityEvent> Decide(
            Activity activity,
            ActivityChange change,
            ActivityContext context,
            OrganiserCommandChecks checks
        )
        {
            var prepared = edit with { Change = change, Reason = reason.Body };
            return activity.EditAndReschedule(basedOn, prepared, reason.Hash, context, checks, Clock.Now());
        }
    }

    public async Task<Outcome<ActivityView>> EditWithFormatAndSchedule(
        Command command,
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(shape.Reason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        shape = shape with { Reason = reason.Body };

        // An empty reason is not stored, so it reads as none.
        var extras = reason.Body.Length == 0 ? AppendExtras.None : AppendExtras.None with { Texts = [reason] };
        ImmutableArray<ActivityEvent> recorded = [];
        var saved = await LookUpAndRecordEdit(command, change, Decide, extras, cancellation);
        return await saved.Then(async it => it with { Told = await AffectedParticipants(recorded, cancellation) });

        Decision<ActivityEvent> Decide(
            Activity activity,
            ActivityChange edit,
            ActivityContext context,
            OrganiserCommandChecks checks
        )
        {
            (var decision, recorded) = activity.EditWithShape(
                command.By,
                basedOn,
                edit,
                shape,
                reason.Hash,
                context,
                checks,
                Clock.Now()
            );
            return decision;
        }
    }

    public async Task<Outcome<ScheduleChangeResult>> ChangeFormatScheduleOrCancel(
        Command command,
        long? basedOn,
        ScheduleChange change,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(change.Reason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        var isVenueMissing = await IsVenueMissing(change.Location, cancellation);
        var before = Committed;
        change = change with { Reason = reason.Body };
        if (isDryRun)
        {
            var decision = checks.EnforceAndAddNotifications(before, Decide(before), Clock.Now());
            if (decision.Refusal is not null)
            {
                return decision.Refusal;
            }

            var preview = ShapeOutcomeOf(before, before.With(decision.Events), reason.Body, command.By, isDryRun);
            return preview with { Affected = await AffectedParticipants(decision.Events, cancellation) };
        }

        var extras = AppendExtras.None with { Texts = [reason] };
        var outcome = await RecordWithCommandChecks(command, checks, Decide, extras, cancellation);
        await DispatchOutboxWithBriefWait(outcome, cancellation);
        return outcome.Select(after =>
            ShapeOutcomeOf(
                outcome.Replayed ? after.State : before,
                after.State,
                reason.Body,
                command.By,
                isDryRun: false
            )
        );

        Decision<ActivityEvent> Decide(Activity activity)
        {
            before = activity;
            return activity.Reshape(
                command.By,
                basedOn,
                change,
                reason.Hash,
                Clock.Now(),
                checks.Venues,
                isVenueMissing
            );
        }
    }

    public async Task<Outcome<ActivityView>> OverruleVenueClosing(
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await RecordOrganiserCommand(
            command,
            checks,
            it => it.OverruleClosing(command.By, day, goesOn, checks.Venues, Clock.Now()),
            cancellation
        );
    }

    public async Task ApplyVenueOrOfferingChange(Command command, WatchedChange change, CancellationToken cancellation)
    {
        var (decide, texts) = await PrepareVenueOrOfferingChange(change, cancellation);
        var outcome = await Record(command, decide, AppendExtras.SkipIfNoEvents with { Texts = texts }, cancellation);
        await DispatchOutboxWithBriefWait(outcome, cancellation);
    }

    public async Task<Outcome<ScheduleChangeResult>> PreviewEffectOnParticipants(
        Caller by,
        ActivityChange change,
        ScheduleChange? shape,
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

    public async Task<AffectedActivity> PreviewVenueOrOfferingChange(
        Caller by,
        WatchedChange change,
        CancellationToken cancellation
    )
    {
        var (decide, _) = await PrepareVenueOrOfferingChange(change, cancellation);
        var view = (await Get(by, cancellation)).Value;
        var affected = await AffectedParticipants(decide(Committed).Events, cancellation);
        var isHidden = view is { IsUnlisted: true } && !Committed.OwnerAndAcceptedCentres.Any(by.MayReadFor);
        return new(isHidden ? null : view, affected);
    }

    /// <summary>Reads what the decision needs, and returns it with the texts that its events may name.</summary>
    private async Task<(
        Func<Activity, Decision<ActivityEvent>> Decide,
        ImmutableArray<StoredText> Texts
    )> PrepareVenueOrOfferingChange(WatchedChange change, CancellationToken cancellation)
    {
        var venues = await LoadVenueLookup(cancellation);
        var stored = Committed;
        if (change.Offering is null || stored.Facts is null)
        {
            return (it => it.OnVenueOrOfferingChanged(change, venues, Clock.Now()), []);
        }

        var reason = StoredTextFactory.FromBody(GeneralReasonIn(stored.Facts.Profile.Language));
        var cancelledDays = (stored.ScheduleDoubts.CancelledWithOffering ?? []).Select(it => it.Day);
        var dropped = await DroppedDayFinder.FindAll(Journal, cancelledDays, cancellation);
        return (Decide, [reason]);

        Decision<ActivityEvent> Decide(Activity activity)
        {
            // An erasure since the history was read may have removed the days' words.
            var restorable = activity.RedactionCount == stored.RedactionCount ? dropped : [];
            var now = Clock.Now();
            OfferingFollower follower = new(change, reason, restorable, now)
            {
                IsDuringRestore = lastRestore.IsUnfinished,
            };
            return activity.OnVenueOrOfferingChanged(change, venues, now, follower);
        }
    }

    /// <summary>Looks up what an edit names, and records it with its invitations, picture and erasure.</summary>
    private async Task<Outcome<ActivityView>> LookUpAndRecordEdit(
        Command command,
        ActivityChange change,
        Func<Activity, ActivityChange, ActivityContext, OrganiserCommandChecks, Decision<ActivityEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var picture = change.Fields?.Picture ?? change.Profile?.Picture;
        var offering = change.Fields?.Offering ?? change.Profile?.Offering;
        var references = await LookUpPictureAndOffering(command.By, picture, offering, cancellation);
        if (Activity.CheckPictureAndOfferingExist(references) is { } refusal)
        {
            return refusal;
        }

        var storedProfile = Committed.Facts?.Profile;
        if (change.Profile is { } profile)
        {
            profile = profile with
            {
                Picture = PictureOrNull(profile.Picture ?? storedProfile?.Picture),
                Questions = profile.QuestionsAfter(storedProfile?.Questions),
            };
            change = change with { Profile = profile };
        }

        var (context, checks) = await LoadEditContext(command.By, change, storedProfile, cancellation);
        var outcome = change.ErasesEarlier
            ? await EraseEarlierTexts(command, checks, Decide, ErasedTexts.AfterCorrection, extras, cancellation)
            : await DispatchOutboxAndBuildView(
                await RecordWithCommandChecks(command, checks, Decide, extras, cancellation),
                command.By,
                cancellation
            );
        await context.PictureAltTextChange.InvalidateCachesIfSaved(outcome.Succeeded);
        return outcome;

        Decision<ActivityEvent> Decide(Activity activity) => decide(activity, change, context, checks);
    }

    private async Task<(ActivityContext Context, OrganiserCommandChecks Checks)> LoadEditContext(
        Caller by,
        ActivityChange change,
        ActivityProfile? storedProfile,
        CancellationToken cancellation
    )
    {
        var profile = change.ProfileFrom(storedProfile);
        var context = await LoadContext(profile, change.Organisers ?? [], change.Programme ?? [], cancellation);
        var partners = (profile?.Partners ?? []).Select(it => it.Id);
        var checks = await LoadOrganiserCommandChecks(by, [.. change.Organisers ?? [], .. partners], cancellation);
        var picture = (profile ?? storedProfile)?.Picture;
        context = context with
        {
            Venues = checks.Venues,
            IsVenueMissing = await IsVenueMissing(profile?.Location, cancellation),
            NamedMemberOrganisations = await GrainFactory.MembersAmong(change.InviteMembers, cancellation),
            PictureAltTextChange = await AltTextChange.Prepare(
                GrainFactory,
                by,
                picture,
                change.PictureAlt,
                cancellation
            ),
        };
        return (context, checks with { IsPlaceCorrection = change.IsPlaceCorrection });
    }

    private async Task<ActivityContext> LoadContext(
        ActivityProfile? profile,
        IReadOnlyCollection<OrganisationId> centres,
        IReadOnlyCollection<ProgrammeSession> programme,
        CancellationToken cancellation
    )
    {
        var partners = (profile?.Partners ?? []).Select(it => it.Id);
        var speakers = programme.SelectMany(it => it.Speakers).Select(it => it.Organisation).OfType<OrganisationId>();
        OrganisationId[] namedIds = [.. partners.Union(speakers)];
        return new(
            centres.Count == 0 ? [] : await GrainFactory.CentreQueries.ListUnknownIds([.. centres.Distinct()], cancellation),
            namedIds.Length == 0 ? [] : await GrainFactory.MemberQueries.ListUnknownIds([.. namedIds], cancellation),
            profile?.Network is not { } network
                || (await GrainFactory.NetworkQueries.ListUnknownIds([network], cancellation)).IsEmpty
        );
    }

    /// <summary>An empty id removes the picture.</summary>
    private static PictureId? PictureOrNull(PictureId? picture) => picture is { Value.Length: > 0 } ? picture : null;

    /// <summary>Says which new picture or offering does not exist, or is not for the caller.</summary>
    private async Task<ActivityReferenceLookups> LookUpPictureAndOffering(
        Caller by,
        PictureId? picture,
        OfferingId? offering,
        CancellationToken cancellation
    )
    {
        if (PictureOrNull(picture) is { } pictureId && pictureId != Committed.Facts?.Profile.Picture)
        {
            var owner = await GrainFactory.Picture(pictureId).GetOwner(cancellation);
            if (owner is null || !by.MayEditFor(owner.Value))
            {
                return new(IsPictureMissing: true);
            }
        }

        if (offering is { } offeringId && offeringId != Committed.Facts?.Profile.Offering)
        {
            var found = await GrainFactory.Offering(offeringId).Get(by, cancellation);
            return new(IsOfferingMissing: !found.Succeeded);
        }

        return new();
    }

    private ScheduleChangeResult ShapeOutcomeOf(Activity before, Activity after, string reason, Caller by, bool isDryRun)
    {
        var concerned = before
            .Seats.All.Values.Where(it => it.IsSeatedOrWaiting)
            .Select(it => (Before: it, After: after.Seats.FindRegistration(it.Id)!))
            .ToArray();
        var changed = concerned.Where(it => HasChanged(it.Before, it.After)).ToArray();
        return new(
            ActivityViews.Of(Id, after, reason, by),
            concerned.Length - changed.Length,
            changed.Count(it => it.After.ChooseUntil is not null),
            changed.Select(it => it.After.ChooseUntil).Max(),
            [.. changed.Select(it => ConsequenceOf(it.Before, it.After))],
            isDryRun
        );

        static bool HasChanged(Registration before, Registration after) =>
            (before.State, before.Mode) != (after.State, after.Mode)
            || (after.ChooseUntil is not null && after.ChooseUntil != before.ChooseUntil);

        static ScheduleChangeConsequence ConsequenceOf(Registration before, Registration after) =>
            new(after.Id, before.State, before.Mode, after.State, after.Mode, after.ChooseUntil is not null);
    }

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
}
