using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>Says in words what the agenda says of an occurrence.</summary>
internal static class OccurrenceWords
{
    extension(Occurrence occurrence)
    {
        /// <summary>What ends at midnight does not last into the next day.</summary>
        public DateTimeOffset LastMoment => occurrence.Ends.AddTicks(-1);

        /// <summary>
        /// True for an activity that ends on a later day. A date of an offering that passes midnight is one evening.
        /// </summary>
        public bool LastsDays => occurrence.Activity is not null && DateOnly.FromDateTime(NorwegianDates.ToLocal(occurrence.LastMoment)) > occurrence.Day;
    }

    extension(SiteWords words)
    {
        /// <summary>
        /// How to take part, e.g. "Bare kom", unless the state is more important. Null if there is nothing to say.
        /// </summary>
        public string? DescribeHowToJoin(Occurrence occurrence) => occurrence switch
        {
            _ when occurrence.MovedTo() is { } starts =>
                $"{words["Flyttet til", "Flytta til", "Moved to"]} {NorwegianDates.FormatDate(starts, words, occurrence.Starts)}",
            { Cause: OccurrenceCause.Postponed } => words.DisplayName(ActivityState.Postponed),
            { State: OccurrenceState.Cancelled } => words.DisplayName(ActivityState.Cancelled),
            { State: OccurrenceState.RingFirst } => words.RingBefore,
            { Way: WayToJoin.SignUp, Activity: { } activity } when words.SeatsLeftText(activity) is { } left => $"{words.SignUpHere}, {left}",
            { Activity.State: ActivityState.Held or ActivityState.Reported } => words.DisplayName(ActivityState.Held),
            { Way: WayToJoin.NotOpen, Activity: { } activity } when activity.HasOpenedSignUp() => words.WhySignUpHasEnded(activity),
            _ => words.LabelOf(occurrence.Way),
        };

        public string WhySignUpHasEnded(ActivityView activity) =>
            activity.IsFullElsewhere() ? words["Fullt", "Fullt", "Fully booked"] : words.SignUpHasEnded;

        public string SignUpHasEnded => words["Påmeldingen er stengt", "Påmeldinga er stengd", "Sign-up has closed"];

        /// <summary>
        /// What to know before opening an activity's page: the state of its next day, or else the later days in doubt.
        /// Null if all are on.
        /// </summary>
        public string? UpcomingDaysWarning(IEnumerable<Occurrence> occurrences, DateTimeOffset now)
        {
            var remaining = occurrences.Where(it => it.MattersAt(now)).ToArray();
            if (remaining is [{ State: not OccurrenceState.On } next, ..])
            {
                return words.DescribeHowToJoin(next);
            }

            var inDoubt = remaining.Where(it => it.State == OccurrenceState.RingFirst);
            var dates = inDoubt.Select(it => NorwegianDates.FormatDate(it.Starts, words, now)).ToArray();
            return dates.Length == 0 ? null : $"{words.RingBefore}: {words.JoinWithAnd([.. dates])}";
        }

        public string? LabelOf(WayToJoin way) => way switch
        {
            WayToJoin.WalkIn => words.DropInLabel,
            WayToJoin.Call => words["Bare ring", "Berre ring", "Just call"],
            WayToJoin.ContactFirst => words.RingBefore,
            WayToJoin.SignUp => words.SignUpHere,
            WayToJoin.WaitingList => words.DisplayName(ActivityState.Full),
            WayToJoin.Referral => words["Du trenger henvisning", "Du treng tilvising", "You need a referral"],
            _ => null,
        };

        /// <summary>All that differs on a date: why it is cancelled or in doubt, and its note. Null if nothing does.</summary>
        public string? DescribeChangesAndNote(Occurrence occurrence) => (words.DescribeCauseAndReason(occurrence), occurrence.Note) switch
        {
            ({ } cause, { } note) => cause is [.., '.' or '!' or '?'] ? $"{cause} {note}" : $"{cause}. {note}",
            var (cause, note) => cause ?? note,
        };

        /// <summary>
        /// Why it is cancelled, in doubt or at another time: its cause, and what staff wrote. Null if there is nothing
        /// to say.
        /// </summary>
        public string? DescribeCauseAndReason(Occurrence occurrence)
        {
            var cause = occurrence switch
            {
                { Cause: OccurrenceCause.CentreClosed, LastsDays: true } => words[
                    "Senteret er stengt noen av dagene.",
                    "Senteret er stengt nokre av dagane.",
                    "The centre is closed on some of these days."],
                { Cause: OccurrenceCause.CentreClosed, Reason: { } reason } when reason.StartsWith(words.Closed, StringComparison.OrdinalIgnoreCase) => null,
                { Cause: OccurrenceCause.CalledOff, State: OccurrenceState.RingFirst } => words[
                    "Dette kan være avlyst.", "Dette kan vere avlyst.", "This may be cancelled."],
                _ => words.LabelOf(occurrence.Cause),
            };
            return cause is not null && occurrence.Reason is not null ? $"{cause} {occurrence.Reason}" : cause ?? occurrence.Reason;
        }

        /// <summary>Null for causes that the state says by itself.</summary>
        private string? LabelOf(OccurrenceCause? cause) => cause switch
        {
            OccurrenceCause.CentreClosed => words["Senteret er stengt.", "Senteret er stengt.", "The centre is closed."],
            OccurrenceCause.ShorterHours => words[
                "Senteret har andre åpningstider denne dagen.",
                "Senteret har andre opningstider denne dagen.",
                "The centre’s opening hours are different on this day."],
            OccurrenceCause.Eve => words[
                "Mange holder stengt denne dagen.",
                "Mange held stengt denne dagen.",
                "Many places are closed on this day."],
            OccurrenceCause.ScheduleLost => words[
                "Vi har hatt en teknisk feil, så tid og sted kan være endret.",
                "Vi har hatt ein teknisk feil, så tid og stad kan vere endra.",
                "We have had a technical problem, so the time and location may have changed."],
            OccurrenceCause.HostDeclined =>
                words["Stedet er ikke avklart.", "Staden er ikkje avklart.", "The venue is not confirmed."],
            OccurrenceCause.Unconfirmed => words[
                "Tid og sted kan være endret.",
                "Tid og stad kan vere endra.",
                "The time and location may have changed."],
            OccurrenceCause.Unchecked => words.DoubtMeans,
            _ => null,
        };
    }
}
