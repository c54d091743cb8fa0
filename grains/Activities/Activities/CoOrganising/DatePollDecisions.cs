using NetworkBackend.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>Who may use an activity's <see cref="DatePoll"/>, and what choosing a date does. Pure.</summary>
internal static class DatePollDecisions
{
    extension(Activity activity)
    {
        public Decision<ActivityEvent> ReplaceProposedDates(Caller by, ImmutableArray<ActivityTime> dates) =>
            activity.CheckIsOrganiser(by) ?? CheckIsDraft(activity) ?? activity.DatePoll.Replace(dates);

        public Decision<ActivityEvent> AddProposedDate(Caller by, ActivityTime date) =>
            activity.CheckIsOrganiser(by)
            ?? CheckIsDraft(activity)
            ?? activity.DatePoll.Add(date, activity.Times, activity.Schedule);

        public Decision<ActivityEvent> RecordSuitableDates(
            Caller by,
            OrganisationId centre,
            ImmutableArray<DateTimeOffset> suiting
        ) => activity.CheckCanAnswer(by, centre) ?? CheckIsDraft(activity) ?? activity.DatePoll.Answer(centre, suiting);

        /// <summary>An ordinary change of the activity's time. Its programme moves with it, by local time.</summary>
        public Decision<ActivityEvent> ChooseProposedDate(Caller by, DateTimeOffset starts, DateTimeOffset now)
        {
            if (activity.DatePoll.Find(starts) is not { } date)
            {
                return activity.CheckIsOrganiser(by) ?? ActivityRefusals.NoTime;
            }

            var programme = ProgrammeMovedTo(activity.Schedule, date.Starts);
            var change = ActivityChange.None with { Time = DatePoll.TimeOf(date), Programme = programme };
            return activity.ChangeFactsSeatsAndRules(by, basedOn: null, change, ActivityContext.Empty, now);
        }
    }

    private static Refusal? CheckIsDraft(Activity activity) => activity.IsPublic ? ActivityRefusals.TimeIsAShape : null;

    public static ImmutableArray<ProgrammeSession> ProgrammeMovedTo(Schedule schedule, DateTimeOffset starts) =>
        [
            .. schedule
                .ProgrammeWhenMovedTo(starts)
                .Select(session => new ProgrammeSession(
                    new Moment(session.Starts, null),
                    new Moment(session.Ends, null),
                    session.Title,
                    session.Track,
                    session.Room,
                    session.Speakers
                )),
        ];
}
