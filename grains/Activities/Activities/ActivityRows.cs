using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>The read-model rows of an activity, and the notifications to its registrants.</summary>
internal static class ActivityRows
{
    /// <summary>The kind of the labels that name <see cref="Activity.ChangeUnreadBy"/>.</summary>
    public const string UnawareLabel = "unaware";

    /// <summary>The kind of the labels that name <see cref="Activity.RemovalUnreadBy"/>.</summary>
    public const string RemovedLabel = "removed";

    /// <summary>The kind of the labels that name the organisers that have left since the activity was held.</summary>
    public const string FormerOrganiserLabel = "former";

    /// <summary>The kind of the labels that name <see cref="ActivityReporting.Reviewers"/>.</summary>
    public const string ReviewerLabel = "reviewer";

    /// <summary>The kind of the label that names the centre on whose premises it takes place.</summary>
    public const string HouseLabel = "house";

    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Activity, ActivityEvent> applied) =>
        [
            ActivityRowStatement(applied),
            .. MemberConsentStatements(applied),
            .. UpdateDoubtsStatements(applied),
            .. MentionStatements(applied),
            .. LabelStatements(applied),
        ];

    /// <summary>
    /// One notification for each changed registration, and for each participant whom a change touches.
    /// </summary>
    public static IEnumerable<Statement> NoticeStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        IEnumerable<(RegistrationId Id, string? Type)> notices = applied.Change switch
        {
            ParticipantsNotified notified => notified.Registrations.Select(id => (id, (string?)"activity.reshaped")),
            ActivityReshaped { IsCompared: false } when applied.Before.IsPublic => applied
                .Before.Seats.All.Values.Where(it =>
                    it is { IsNeitherCancelledNorAttended: true, GetsChangeNotices: true }
                )
                .Select(it => (it.Id, (string?)"activity.reshaped")),
            SeatsChanged { IsMailed: false } changed => changed
                .Changes.Where(change =>
                    change.Cause != SeatCause.Reshaped
                    && applied.After.Seats.FindRegistration(change.Registration)!.GetsChangeNotices
                )
                .Select(change => (change.Registration, NoticeTypeOf(change))),
            _ => [],
        };
        var difference = applied.Change is ParticipantsNotified { Days: { } days } notice
            ? JournalJson.Write(new ScheduleDifference(notice.Aspects, days))
            : null;
        return notices
            .Where(it => it.Type is not null)
            .GroupBy(it => it.Id)
            .Select(it => Insert(it.Key, it.Last().Type));

        Statement Insert(RegistrationId id, string? type)
        {
            var isConcealed = applied.After.Seats.FindRegistration(id)!.IsConcealed;
            return Statement.Of(
                $"""
                INSERT INTO registration_notice (activity, registration, seq, type, at, concealed, difference)
                VALUES ({applied.Id}, {id.Value}, {EventPosition.OfThisEvent}, {type}, {applied.At}, {isConcealed},
                  {difference})
                """
            );
        }
    }

    /// <summary>The sort key of lists: the start time, or the start of the period.</summary>
    public static DateTimeOffset SortDate(PlannedTime times) =>
        times.Starts ?? (Period.TryParse(times.Period, out var period) ? period.Begins : DateTimeOffset.UnixEpoch);

    private static string? NoticeTypeOf(SeatChange change) =>
        change switch
        {
            { State: RegistrationState.Offered } => "registration.offered",
            {
                State: RegistrationState.Registered,
                Cause: not (SeatCause.Free or SeatCause.Switched),
                ChooseUntil: null
            } => "registration.seated",
            {
                State: RegistrationState.Cancelled,
                Cause: SeatCause.OfferExpired or SeatCause.NotChosen or SeatCause.Removal
            } => "registration.cancelled",
            _ => null,
        };

    /// <summary>
    /// A registration updates two columns only, so that its cost does not depend on the activity's size.
    /// </summary>
    private static Statement ActivityRowStatement(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var after = applied.After;
        var pools = JournalJson.Write(PoolViews.Of(after));
        var ends = after.Times.Ends
            ?? (Period.TryParse(after.Times.Period, out var period) ? period.Ends : SortDate(after.Times));
        if (applied.Change is Registered or SeatsChanged)
        {
            return Statement.Of(
                $"UPDATE activity_row SET state = {after.State.LowerCaseName()}, pools = {pools} WHERE id = {applied.Id}"
            );
        }

        return Statement.Of(
            $"""
            INSERT INTO activity_row (id, revision, state, owner, facts, format, rules, others, pools, dated, created, changed, sequence, reason_hash, ends, history)
            VALUES ({applied.Id}, {after.Revision}, {after.State.LowerCaseName()}, {after.Owner.Value},
              {JournalJson.Write(after.Facts)}, {after.Format.LowerCaseName()},
              {JournalJson.Write(after.SeatRules)}, {JournalJson.Write(after.CoOrganiserConsents)}, {pools}, {SortDate(
                after.Times
            )},
              {after.Created}, {after.Changed}, {after.Sequence}, {after.ReasonHash},
              {ends}, {(after.CourseHistory is null ? null : JournalJson.Write(after.CourseHistory))})
            ON CONFLICT (id) DO UPDATE SET revision = excluded.revision, state = excluded.state, facts = excluded.facts, format = excluded.format, rules = excluded.rules,
              others = excluded.others, pools = excluded.pools, dated = excluded.dated, changed = excluded.changed, sequence = excluded.sequence, reason_hash = excluded.reason_hash,
              ends = excluded.ends, history = excluded.history
            """
        );
    }

    private static IEnumerable<Statement> LabelStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var before = FilterLabelsOf(applied.Before);
        var after = FilterLabelsOf(applied.After);
        if (before.SetEquals(after))
        {
            return [];
        }

        var inserts = after
            .Order()
            .Select(label =>
                Statement.Of(
                    $"INSERT INTO activity_label (kind, value, dated, activity) VALUES ({label.Kind}, {label.Value}, {label.Dated}, {applied.Id})"
                )
            );
        return [Statement.Of($"DELETE FROM activity_label WHERE activity = {applied.Id}"), .. inserts];
    }

    /// <summary>
    /// The labels to filter by: as the public sees the activity, and prefixed with <c>any</c> for callers who see more.
    /// </summary>
    private static HashSet<(string Kind, string Value, DateTimeOffset Dated)> FilterLabelsOf(Activity activity)
    {
        if (activity.Phase == ActivityPhase.Unknown)
        {
            return [];
        }

        (string Kind, string Value)[] labels =
        [
            ("all", ""),
            ("kind", activity.Facts!.Profile.Kind.LowerCaseName()),
            ("state", activity.State.LowerCaseName()),
            .. activity.Facts.Profile.Network is { } network ? new[] { ("network", network.Value) } : [],
            .. activity.Facts.Profile.Topics.Select(it => (LabelCriterion.Topic, it)),
            .. (activity.Facts.Profile.Tags ?? []).Select(it => (LabelCriterion.Tag, SuggestedTag.KeyOf(it))),
            .. activity.Facts.Profile.Series is { } series ? new[] { ("series", series) } : [],
            .. activity.Facts.Profile.Offering is { } offering ? new[] { ("offering", offering.Value) } : [],
        ];
        var dated = SortDate(activity.Times);
        IEnumerable<(string Kind, string Value)> publicLabels = activity switch
        {
            { IsListed: true } => labels.Concat(activity.OrganisingCentres.Select(it => ("centre", it.Value))),
            { IsPublic: true } => activity.OwnerAndAcceptedCentres.Select(it => ("unlisted", it.Value)),
            _ => [],
        };
        return
        [
            .. publicLabels.Select(it => (it.Kind, it.Value, dated)),
            .. labels
                .Concat(activity.OrganisersAndInvitees.Select(it => (Kind: "party", it.Value)))
                .Select(it => ($"any.{it.Kind}", it.Value, dated)),
            .. activity.Facts.Profile.Location?.Centre is { } house ? new[] { (HouseLabel, house.Value, dated) } : [],
            .. activity.IsListed
                ? activity.MemberConsentsIncludingOwner.ParticipatingMemberIds.Select(it =>
                    (LabelCriterion.Member, it.Value, dated)
                )
                : [],
            .. activity
                .ChangeUnreadBy.Intersect(activity.PubliclyShownOrganisers)
                .Select(it => (UnawareLabel, it.Value, dated)),
            .. activity.RemovalUnreadBy.Select(it => (RemovedLabel, it.Value, dated)),
            .. activity
                .CoOrganiserConsents.LeftAfterHeldIds.Concat(activity.InvitedMembers.LeftAfterHeldIds)
                .Select(it => (FormerOrganiserLabel, it.Value, dated)),
            .. activity.Reporting.Reviewers.Select(it => (ReviewerLabel, it.Value, dated)),
        ];
    }

    private static IEnumerable<Statement> MentionStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var before = applied.Before;
        var after = applied.After;
        if (
            applied.Change is Registered or SeatsChanged
            || (
                before.Mentions == after.Mentions
                && before.MentionedOrganisations.SequenceEqual(after.MentionedOrganisations)
            )
        )
        {
            return [];
        }

        var declined = after.Mentions.Declined.IsEmpty ? null : JournalJson.Write(after.Mentions.Declined);
        return after
            .Mentions.ReplaceRowsStatements(applied.Id, after.Owner, after.MentionedOrganisations)
            .Append(Statement.Of($"UPDATE activity_row SET declined = {declined} WHERE id = {applied.Id}"));
    }

    private static IEnumerable<Statement> UpdateDoubtsStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        if (applied.Before.ScheduleDoubts != applied.After.ScheduleDoubts)
        {
            var doubts = JournalJson.Write(applied.After.ScheduleDoubts);
            yield return Statement.Of($"UPDATE activity_row SET doubts = {doubts} WHERE id = {applied.Id}");
        }
    }

    private static IEnumerable<Statement> MemberConsentStatements(AppliedEvent<Activity, ActivityEvent> applied)
    {
        if (applied.Before.MemberConsentsIncludingOwner.SequenceEqual(applied.After.MemberConsentsIncludingOwner))
        {
            return [];
        }

        var members = JournalJson.Write(applied.After.MemberConsentsIncludingOwner);
        return [Statement.Of($"UPDATE activity_row SET members = {members} WHERE id = {applied.Id}")];
    }
}
