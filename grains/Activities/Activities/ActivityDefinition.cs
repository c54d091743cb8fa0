using NetworkBackend.Agendas;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Maps an activity's events to state, read-model rows and messages.</summary>
internal sealed class ActivityDefinition : IAggregateDefinition<Activity, ActivityEvent>
{
    public string GrainTypeName => "activity";

    public char KeyPrefix => 'a';

    public Activity InitialState => Activity.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    [
        "activity_row",
        "activity_label",
        "activity_notice",
        "registration_notice",
        AttendanceRows.Table,
        "change",
        DeadlineRows.Table,
        SearchDocument.Table,
        PictureUses.Table,
        FollowUpRows.Table,
        PartnerConsents.Table,
        RemovedNetworks.Table,
    ];

    public ImmutableArray<string> EditEventTypes { get; } =
    ["activity.proposed", "activity.changed", "activity.seats_planned", "activity.reshaped"];

    /// <summary>The state must not depend on these, see <see cref="ErasablePlaces"/>.</summary>
    public EventTexts TextLocations { get; } =
        EventTexts.FromJsonPaths([
            .. NewActivityFields.All.ErasablePaths("facts"),
            .. ShownSessionFields.All.ErasablePaths("facts.programme"),
            .. ShownSessionFields.All.ErasablePaths("programme"),
            "reason",
        ]);

    public int SnapshotFormatVersion => 14;

    public Activity With(Activity state, ActivityEvent change) => state.With(change);

    /// <summary>A snapshot holds all registrations, so the interval grows with their number.</summary>
    public int EventsBetweenSnapshots(Activity state) => Math.Max(100, state.Seats.All.Count / 10);

    public string AuditSentence(string id, ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => $"proposed the activity {id} for {proposed.Owner}",
            ActivityChanged => $"changed the details of the activity {id}",
            OrganisersInvited invited =>
                $"invited {AuditActorText.JoinWithAnd(invited.Centres)} to co-organise the activity {id}",
            OrganiserAccepted accepted => $"accepted for {accepted.Centre} to co-organise the activity {id}",
            OrganiserDeclined declined => $"declined for {declined.Centre} to co-organise the activity {id}",
            OrganiserUninvited uninvited =>
                $"took back the invitation to {uninvited.Organisation} to co-organise the activity {id}",
            OrganiserWithdrew { IsRemoval: true } removed =>
                $"removed {removed.Centre} as organiser of the activity {id}",
            MemberAnswered { IsRemoval: true } removed => $"removed {removed.Member} as partner of the activity {id}",
            RemovalSeen { FormerOrganiser: { } reader } => $"read that {reader} was removed from the activity {id}",
            OrganiserWithdrew withdrew => $"withdrew {withdrew.Centre} as organiser of the activity {id}",
            MembersInvited invited =>
                $"invited {AuditActorText.JoinWithAnd(invited.Members)} to co-organise the activity {id} as partners",
            MemberAnswered { Consent: ConsentState.Accepted } answered => AuditSentence(
                id,
                new OrganiserAccepted(answered.Member)
            ),
            MemberAnswered { Consent: ConsentState.Declined } answered => AuditSentence(
                id,
                new OrganiserDeclined(answered.Member)
            ),
            MemberAnswered answered => $"withdrew {answered.Member} as partner of the activity {id}",
            ActivityNetworkRemoved removed => $"removed the activity {id} from the network {removed.Network}",
            RemovalSeen => $"read why the activity {id} was removed from its network",
            OrganisersTold told =>
                $"told {AuditActorText.JoinWithAnd(told.Organisers)} of a change to the activity {id}",
            OrganisationsNamed { Change: not null } named =>
                $"told {AuditActorText.JoinWithAnd(named.Organisations)} of a change to the activity {id} in its house",
            OrganisationsNamed named =>
                $"named {AuditActorText.JoinWithAnd(named.Organisations)} as partner or host of the activity {id}",
            MentionAnswered { Agrees: true } answered =>
                $"agreed for {answered.Organisation} to be named by the activity {id}",
            MentionAnswered answered => $"declined for {answered.Organisation} to be named by the activity {id}",
            DatesOffered => $"offered dates for the activity {id}",
            DatesAnswered answered => $"answered for {answered.Centre} about the dates of the activity {id}",
            ActivityConfirmed => $"confirmed the activity {id}",
            RegistrationOpened => $"opened the registration for the activity {id}",
            RegistrationClosed => $"closed the registration for the activity {id}",
            ActivityHeld => $"marked the activity {id} as held",
            ActivityCounted => $"counted who came to the activity {id}",
            ClosingOverruled { GoesOn: true } => $"let a day of the activity {id} take place in a closed house",
            ClosingOverruled => $"let a closing apply again to a day of the activity {id}",
            ScheduleLost => $"marked the time and place of the activity {id} as uncertain after a restore",
            ScheduleConfirmed => $"entered the time and place of the activity {id} again",
            ActivitySent => $"sent how the activity {id} should be",
            DayLostWithOffering => $"let a cancelled day of the activity {id} follow its offering after a restore",
            ActivityDoubted { IsUnconfirmed: true } => $"marked the activity {id} as not confirmed by its calendar",
            ActivityDoubted => $"marked the activity {id} as confirmed again",
            ActivityReported => $"reported the activity {id}",
            ReportReviewRequested => $"asked to publish the report of the activity {id}, which a person must review",
            ActivityReshaped { To: ActivityShape.Postponed } => $"postponed the activity {id}",
            ActivityReshaped { To: ActivityShape.Cancelled } => $"cancelled the activity {id}",
            ActivityReshaped reshaped => $"made the activity {id} {reshaped.To.LowerCaseName()}",
            ActivityReasonCorrected => $"corrected the reason for the last change of the activity {id}",
            ReshapingSeen seen => $"saw for {seen.Centre} that the format or schedule of the activity {id} has changed",
            SeatsPlanned => $"changed the seats of the activity {id}",
            SharesReleased => $"released the reserved shares of seats of the activity {id}",
            Registered { Waits: true } registered =>
                $"put {registered.Registration} on the waiting list of the activity {id}",
            Registered registered => $"registered {registered.Registration} for the activity {id}",
            SeatsChanged { Door: { } door, Changes: [var seatChange] } =>
                $"{(seatChange.State == RegistrationState.Attended ? "recorded" : "took back")} the attendance of {seatChange.Registration} at the activity {id}, with the link for the door that {door.MakerId} made",
            SeatsChanged { Changes: [var seatChange] } =>
                $"changed the registration {seatChange.Registration} for the activity {id}",
            SeatsChanged changed => $"changed {changed.Changes.Length} registrations for the activity {id}",
            RegistrantsForgotten => $"erased the names of the participants of the activity {id}",
            ActivityRedacted { Network: { } network } => $"read why the network {network} removed the activity {id}",
            ActivityRedacted => $"erased earlier texts of the activity {id}",
            ActivityMessageSent => $"sent a message to the participants of the activity {id}",
            CheckInLinkCreated => $"made a link for the door of the activity {id}",
            CheckInLinkRevoked => $"withdrew the link for the door of the activity {id}",
            PrivateLinkShown shown => $"saw the private link of {shown.Registration} for the activity {id}",
            PrivateLinkReplaced replaced =>
                $"replaced the private link of {replaced.Registration} for the activity {id}",
            ScheduleChanged => $"changed what applies to the coming days of the activity {id}",
            ParticipantsNotified notified =>
                $"notified {notified.Registrations.Length} of the participants of the activity {id}",
            ParticipantContacted => $"contacted a participant of the activity {id}",
            CallUndone => $"put a participant of the activity {id} back on the list of calls",
            RepeatsConverted => $"made the repeated sign-ups for the activity {id} registrations of their own",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// If the current description is among the texts, because its correction came after the backup, a placeholder takes
    /// its place.
    /// </summary>
    public IEnumerable<ActivityEvent> RepeatedErasureEvents(RepeatedErasure<Activity, ActivityEvent> erased)
    {
        yield return new ActivityRedacted(erased.ErasedTextHashes, erased.Reason.Body)
        {
            DaysAtErasedPlaces = ErasablePlaces.DaysAtEarlierPlaces(erased.CurrentState),
        };
        if (erased.CurrentState is { Facts: { Profile: { Title: "" } profile } facts } current)
        {
            facts = facts with
            {
                Profile = ActivityProfileFields.All.Erase(profile) with { Title = ErasedTexts.Untitled },
                Meeting = null,
                Welcome = null,
                Programme = facts.Programme.RemoveAll(it => it.Title.Length == 0),
            };
            yield return new ActivityChanged(facts, current.SeatRules, erased.At);
        }
    }

    /// <summary>Whoever opens the meeting sees who attends, so only the activity itself gives its link out.</summary>
    public ActivityEvent WithoutSensitiveFields(ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => proposed with { Facts = proposed.Facts with { Meeting = null } },
            ActivityChanged changed => changed with { Facts = changed.Facts with { Meeting = null } },
            ActivityMessageSent sent => sent with { ToCall = null },
            _ => change,
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Activity, ActivityEvent> applied) =>
        applied.Change switch
        {
            OrganiserUninvited uninvited => applied.After.OrganisersAndInvitees.Append(uninvited.Organisation),
            ReportReviewRequested => applied.After.OwnerAndAcceptedCentres,
            RemovalSeen { FormerOrganiser: { } reader } => [applied.After.Owner, reader],
            OrganiserDeclined declined => applied.After.OrganisersAndInvitees.Append(declined.Centre),
            OrganiserWithdrew withdrew => applied.After.OrganisersAndInvitees.Append(withdrew.Centre),
            Registered
            or SeatsChanged
            or CheckInLinkCreated
            or CheckInLinkRevoked
            or PrivateLinkShown
            or PrivateLinkReplaced => applied.After.OwnerAndAcceptedCentres,
            ParticipantsNotified or ParticipantContacted or CallUndone or RepeatsConverted => applied
                .After
                .OwnerAndAcceptedCentres,
            MemberAnswered answered => applied.After.OrganisersAndInvitees.Union([answered.Member]),
            ActivityNetworkRemoved or ActivityRedacted { Network: not null } => [applied.After.Owner],
            _ => applied.After.OrganisersAndInvitees,
        };

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Activity, ActivityEvent> applied) =>
        [
            .. ActivityRows.StatementsFor(applied),
            .. ActivityRows.NoticeStatements(applied),
            .. AttendanceRows.StatementsFor(applied),
            .. applied
                .After.Networks.RemovalsForTasks()
                .OwnerTaskRows($"activity/a:{applied.Id}", applied.Id, applied.Before.Owner, applied.After.Owner),
            .. FollowUpRows.Of(applied),
            .. ActivityNotices.StatementsFor(applied),
            .. PublicChangeStatements(applied),
            .. PictureUses.StatementsFor(
                GrainTypeName,
                applied.Id,
                PictureAndAudienceOf(applied.Before),
                PictureAndAudienceOf(applied.After)
            ),
            .. SearchDocument.IndexStatementsForChange(
                $"activity/a:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(applied.After)
            ),
            .. DeadlineRows.RowsForChange(
                $"activity/a:{applied.Id}",
                applied.Before.NextAutomaticChangeAt,
                applied.After.NextAutomaticChangeAt
            ),
        ];

    /// <summary>Sign-ups come by the thousand, and must not depend on other gateways.</summary>
    public bool ShouldWaitForGatewayCaches(Caller by, ImmutableArray<ActivityEvent> changes)
    {
        var changesSeatsOnly = !changes.IsEmpty && changes.All(it => it is Registered or SeatsChanged);
        return by.Role != Role.None && !changesSeatsOnly;
    }

    public bool HasOutbox => true;

    public string? OutboxMessageFor(Activity before, Activity after) =>
        ActivityOutbox.OutboxMessageForChange(before, after);

    private static SearchDocument? SearchDocumentOf(Activity activity)
    {
        if (!activity.IsListed || activity.Facts is not { Profile: var profile })
        {
            return null;
        }

        return new()
        {
            Kind = ThingKind.Activity,
            Dated = activity.Times.Starts,
            Known = activity.Created,
            Texts = [new(profile.Language, null, profile.Title, string.Join(" · ", SearchableTexts(activity.Facts)))],
            Centres = [.. activity.OrganisingCentres],
            Members = [.. activity.MemberConsentsIncludingOwner.ParticipatingMemberIds],
            Networks = profile.Network is { } network ? [network] : [],
            Topics = profile.Topics,
            Tags = profile.Tags ?? [],
        };
    }

    private static IEnumerable<string> SearchableTexts(ActivityFacts facts) =>
        [
            .. ActivityProfileFields.All.Searched(facts.Profile, ActivityProfileFields.Title),
            .. facts.Programme.SelectMany(it => ShownSessionFields.All.Searched(it)),
        ];

    /// <summary>
    /// The public change events: what the activity is, its state, and whether it is full. Never that somebody
    /// registered.
    /// </summary>
    private static IEnumerable<Statement> PublicChangeStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        if (applied is { Before.IsListed: true, After.IsListed: false })
        {
            return
            [
                PublicChanges.InsertPublicChangeStatement(
                    "activity.changed",
                    "activity",
                    applied.Id,
                    applied.After.Revision,
                    applied.At,
                    deleted: true
                ),
            ];
        }

        var type = applied.Change switch
        {
            ActivityConfirmed => "activity.confirmed",
            RegistrationOpened => "activity.opened",
            ActivityHeld => "activity.held",
            ActivityReported => "activity.reported",
            ActivityReshaped => "activity.reshaped",
            ActivityChanged
            or ActivityReasonCorrected
            or SeatsPlanned
            or SharesReleased
            or OrganiserAccepted
            or OrganiserWithdrew => "activity.changed",
            ScheduleChanged or RegistrationClosed or ActivityDoubted => "activity.changed",
            MentionAnswered when applied.Before.Revision != applied.After.Revision => "activity.changed",
            ActivityCounted or ClosingOverruled or ScheduleLost or ScheduleConfirmed => "activity.changed",
            MemberAnswered or ActivityNetworkRemoved or DayLostWithOffering => "activity.changed",
            ActivityRedacted { DaysAtErasedPlaces.IsEmpty: false } => "activity.changed",
            _ when applied.Before.State != applied.After.State => "activity.changed",
            _ => null,
        };
        return type is null || !applied.After.IsListed
            ? []
            :
            [
                PublicChanges.InsertPublicChangeStatement(
                    type,
                    "activity",
                    applied.Id,
                    applied.After.Revision,
                    applied.At
                ),
            ];
    }

    private static (PictureId?, PictureAudience) PictureAndAudienceOf(Activity activity) =>
        (activity.Facts?.Profile.Picture, activity.IsPublic ? PictureAudience.Everybody : PictureAudience.Staff);
}
