using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>The read-model rows of an activity, and the notifications to its registrants.</summary>
internal static class ActivityRows
{
    /// <summary>The kind of the labels that name <see cref="Activity.Unaware"/>.</summary>
    public const string UnawareLabel = "unaware";

    /// <summary>The kind of the label that names the centre in whose house it is.</summary>
    public const string HouseLabel = "house";

    public static IEnumerable<Statement> Of(AppliedEvent<Activity, ActivityEvent> happened) =>
        [Row(happened), .. Members(happened), .. Doubts(happened), .. Mentioned(happened), .. Labels(happened)];

    /// <summary>One notification for each changed registration, and for each participant whom a change touches.</summary>
    public static IEnumerable<Statement> Notices(AppliedEvent<Activity, ActivityEvent> happened)
    {
        IEnumerable<(RegistrationId Id, string? Type)> notices = happened.Change switch
        {
            ParticipantsNotified notified => notified.Registrations.Select(id => (id, (string?)"activity.reshaped")),
            ActivityReshaped { IsCompared: false } when happened.Before.IsPublic => happened
                .Before.Seats.All.Values.Where(it => it is { IsActive: true, GetsNotices: true })
                .Select(it => (it.Id, (string?)"activity.reshaped")),
            SeatsChanged { IsMailed: false } changed => changed
                .Changes.Where(change =>
                    change.Cause != SeatCause.Reshaped && happened.After.Seats.Find(change.Registration)!.GetsNotices
                )
                .Select(change => (change.Registration, Type(change))),
            _ => [],
        };
        var difference = happened.Change is ParticipantsNotified { Days: { } days } notice
            ? JournalJson.Write(new ScheduleDifference(notice.Aspects, days))
            : null;
        return notices
            .Where(it => it.Type is not null)
            .GroupBy(it => it.Id)
            .Select(it =>
                Statement.Of(
                    $"""
                    INSERT INTO registration_notice (activity, registration, seq, type, at, concealed, difference)
                    VALUES ({happened.Id}, {it.Key.Value}, {EventPosition.OfThisEvent}, {it.Last().Type}, {happened.At}, {happened.After.Seats.Find(
                        it.Key
                    )!.IsConcealed},
                      {difference})
                    """
                )
            );
    }

    /// <summary>The sort key of lists: the start time, or the start of the period.</summary>
    public static DateTimeOffset Dated(PlannedTime times) =>
        times.Starts ?? (Period.TryParse(times.Period, out var period) ? period.Begins : DateTimeOffset.UnixEpoch);

    private static string? Type(SeatChange change) =>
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

    /// <summary>A registration updates two columns only, so that its cost does not depend on the activity's size.</summary>
    private static Statement Row(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var after = applied.After;
        var pools = JournalJson.Write(PoolViews.Of(after));
        var ends = after.Times.Ends
            ?? (Period.TryParse(after.Times.Period, out var period) ? period.Ends : Dated(after.Times));
        return applied.Change is Registered or SeatsChanged
            ? Statement.Of(
                $"UPDATE activity_row SET state = {after.State.Word()}, pools = {pools} WHERE id = {applied.Id}"
            )
            : Statement.Of(
                $"""
                INSERT INTO activity_row (id, revision, state, owner, facts, format, rules, others, pools, dated, created, changed, sequence, reason_hash, ends, history)
                VALUES ({applied.Id}, {after.Revision}, {after.State.Word()}, {after.Owner.Value}, {JournalJson.Write(
                    after.Facts
                )}, {after.Format.Word()},
                  {JournalJson.Write(after.Rules)}, {JournalJson.Write(after.Others)}, {pools}, {Dated(
                    after.Times
                )}, {after.Created}, {after.Changed}, {after.Sequence}, {after.ReasonHash},
                  {ends}, {(after.History is null ? null : JournalJson.Write(after.History))})
                ON CONFLICT (id) DO UPDATE SET revision = excluded.revision, state = excluded.state, facts = excluded.facts, format = excluded.format, rules = excluded.rules,
                  others = excluded.others, pools = excluded.pools, dated = excluded.dated, changed = excluded.changed, sequence = excluded.sequence, reason_hash = excluded.reason_hash,
                  ends = excluded.ends, history = excluded.history
                """
            );
    }

    private static IEnumerable<Statement> Labels(AppliedEvent<Activity, ActivityEvent> applied)
    {
        var was = LabelsOf(applied.Before);
        var now = LabelsOf(applied.After);
        return was.SetEquals(now)
            ? []
            :
            [
                Statement.Of($"DELETE FROM activity_label WHERE activity = {applied.Id}"),
                .. now.Order()
                    .Select(label =>
                        Statement.Of(
                            $"INSERT INTO activity_label (kind, value, dated, activity) VALUES ({label.Kind}, {label.Value}, {label.Dated}, {applied.Id})"
                        )
                    ),
            ];
    }

    /// <summary>The labels to filter by: as the public sees the activity, and prefixed with <c>any</c> for callers who see more.</summary>
    private static HashSet<(string Kind, string Value, DateTimeOffset Dated)> LabelsOf(Activity of)
    {
        if (of.Phase == ActivityPhase.Unknown)
        {
            return [];
        }

        (string Kind, string Value)[] labels =
        [
            ("all", ""),
            ("kind", of.Facts!.Profile.Kind.Word()),
            ("state", of.State.Word()),
            .. of.Facts.Profile.Network is { } network ? new[] { ("network", network.Value) } : [],
            .. of.Facts.Profile.Topics.Select(it => (Criterion.Topic, it)),
            .. (of.Facts.Profile.Tags ?? []).Select(it => (Criterion.Tag, SuggestedTag.KeyOf(it))),
            .. of.Facts.Profile.Series is { } series ? new[] { ("series", series) } : [],
            .. of.Facts.Profile.Offering is { } offering ? new[] { ("offering", offering.Value) } : [],
        ];
        var dated = Dated(of.Times);
        return
        [
            .. of.IsListed
                ? labels
                    .Concat(of.Centres.Select(it => (Kind: "centre", it.Value)))
                    .Select(it => (it.Kind, it.Value, dated))
            : of.IsPublic ? of.Organisers.Select(it => ("unlisted", it.Value, dated))
            : [],
            .. labels
                .Concat(of.Parties.Select(it => (Kind: "party", it.Value)))
                .Select(it => ($"any.{it.Kind}", it.Value, dated)),
            .. of.Facts.Profile.Location?.Centre is { } house ? new[] { (HouseLabel, house.Value, dated) } : [],
            .. of.IsListed ? of.MemberConsents.Members.Select(it => (Criterion.Member, it.Value, dated)) : [],
            .. of.Unaware.Intersect(of.NamedOrganisers).Select(it => (UnawareLabel, it.Value, dated)),
        ];
    }

    private static IEnumerable<Statement> Mentioned(AppliedEvent<Activity, ActivityEvent> happened)
    {
        var before = happened.Before;
        var after = happened.After;
        if (
            happened.Change is Registered or SeatsChanged
            || (before.Mentions == after.Mentions && before.Mentioned.SequenceEqual(after.Mentioned))
        )
        {
            return [];
        }

        var declined = after.Mentions.Declined.IsEmpty ? null : JournalJson.Write(after.Mentions.Declined);
        return after
            .Mentions.Rows(happened.Id, after.Owner, after.Mentioned)
            .Append(Statement.Of($"UPDATE activity_row SET declined = {declined} WHERE id = {happened.Id}"));
    }

    private static IEnumerable<Statement> Doubts(AppliedEvent<Activity, ActivityEvent> happened)
    {
        if (happened.Before.Doubts != happened.After.Doubts)
        {
            var doubts = JournalJson.Write(happened.After.Doubts);
            yield return Statement.Of($"UPDATE activity_row SET doubts = {doubts} WHERE id = {happened.Id}");
        }
    }

    private static IEnumerable<Statement> Members(AppliedEvent<Activity, ActivityEvent> happened) =>
        happened.Before.MemberConsents.SequenceEqual(happened.After.MemberConsents)
            ? []
            :
            [
                Statement.Of(
                    $"UPDATE activity_row SET members = {JournalJson.Write(happened.After.MemberConsents)} WHERE id = {happened.Id}"
                ),
            ];
}
