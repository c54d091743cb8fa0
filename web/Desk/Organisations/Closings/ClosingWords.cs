using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The texts about what a closed centre affects.</summary>
internal static class ClosingWords
{
    extension(DeskWords words)
    {
        public string WhatClosingAffects => words["Dette blir berørt", "Dette blir påverka", "What this affects"];
        public string DateHasSeats => words[
            "Denne gangen har påmelding. Endre eller avlys den der.",
            "Denne gongen har påmelding. Endre eller avlys han der.",
            "People can sign up for this date. Open it to edit or cancel it."];
        public string AffectedDateCountText(int number) => words[$"{number} ganger", $"{number} gonger", $"{number} dates"];
        public string NothingAffected => words[
            "Ingenting er planlagt som dette endrer.",
            "Ingenting er planlagt som dette endrar.",
            "Nothing you have planned is affected."];
        public string GoesOnAnyway => words["Det går likevel", "Det går likevel", "Go ahead anyway"];
        public string GoesOnInClosedCentre => words[
            "Går likevel som planlagt.", "Går likevel som planlagt.", "Going ahead as planned."];
        public string SiteSays => words["Nettsiden sier", "Nettsida seier", "The site shows"];
        public string AsPlanned => words["Står som planlagt.", "Står som planlagt.", "Still shown as going ahead."];
        public string OpenOnEasterSaturday => words[
            "Det er påskeaften. Er det åpent?",
            "Det er påskeaftan. Er det ope?",
            "Are you open on Easter Saturday?"];

        public string CloseToday => words["Steng i dag", "Steng i dag", "Close today"];

        public string CloseTodayQuestion => words["Stenge i dag?", "Stengje i dag?", "Close for today?"];

        public string CancelTodayQuestion => words["Avlyse i dag?", "Avlyse i dag?", "Cancel for today?"];

        public string SiteWillShowClosed(string days) => words[
            $"Nettsiden vil vise «Stengt» {days}.",
            $"Nettsida vil vise «Stengt» {days}.",
            $"The site will show ‘Closed’ for {days}."];

        public string SiteWillShowOtherHours(string days) => words[
            $"Nettsiden vil vise de nye tidene {days}.",
            $"Nettsida vil vise dei nye tidene {days}.",
            $"The site will show the special hours for {days}."];

        public string CancelRow => words["Avlys", "Avlys", "Cancel"];

        public string RowGoesAhead => words["Går likevel", "Går likevel", "Go ahead"];

        public string CloseHouse => words["Steng", "Steng", "Close"];

        public string CloseAndTell => words["Steng og gi beskjed", "Steng og gi beskjed", "Close and notify"];

        public string CancelAndTell => words["Avlys og gi beskjed", "Avlys og gi beskjed", "Cancel and notify"];

        public string CloseEarlierOrOtherDays => words[
            "Steng tidligere, eller andre dager",
            "Steng tidlegare, eller andre dagar",
            "Close early, or on other days"];

        public string UsualClosedDayReason => words[
            "Vi må dessverre holde stengt denne dagen.",
            "Vi må diverre halde stengt denne dagen.",
            "Unfortunately, we have to close for the day."];

        public string UsualClosedDaysReason => words[
            "Vi holder stengt disse dagene.",
            "Vi held stengt desse dagane.",
            "We are closed on these days."];

        public string UsualOtherHoursReason => words[
            "Vi har andre åpningstider.",
            "Vi har andre opningstider.",
            "Our opening hours are different."];

        public string UsualCancellationReason => words[
            "Vi må dessverre avlyse denne gangen.",
            "Vi må diverre avlyse denne gongen.",
            "Unfortunately, we have to cancel this date."];

        public string TodayCanBeUndone => words[
            "Du kan angre etterpå, og da får de påmeldte en ny beskjed. En aktivitet som skulle ha begynt, kan ikke hentes tilbake.",
            "Du kan angre etterpå, og då får dei påmelde ei ny beskjed. Ein aktivitet som skulle ha byrja, kan ikkje hentast tilbake.",
            "You can undo this later, and participants are then notified again. An activity cannot be restored once its start time has passed."];

        public string CanBeUndoneWithClosing => words[
            "Tar du bort stengingen, kan du angre avlysningene. De påmeldte får da en ny beskjed.",
            "Tek du bort stenginga, kan du angre avlysingane. Dei påmelde får då ei ny beskjed.",
            "If you remove the closure, you can undo the cancellations. Participants are then notified again."];

        public string IsOnlineOrByPhone => words[
            "Er på nett eller telefon.",
            "Er på nett eller telefon.",
            "Takes place online or by phone."];

        public string IsElsewhere(string? place) =>
            $"{words["Er et annet sted", "Er ein annan stad", "Takes place elsewhere"]}{(place is null ? "" : $": {place}")}.";

        public string IsJointWith(string others) => words[
            $"Felles med {others}: en avlysning gjelder alle.",
            $"Felles med {others}: ei avlysing gjeld alle.",
            $"Held jointly with {others}: cancelling affects everyone."];

        public string OnlySiteTells => words[
            "Ingen påmelding, så bare nettsiden sier fra.",
            "Inga påmelding, så berre nettsida seier frå.",
            "There are no sign-ups, so only the site will tell people."];

        public string WasChosenToGoAhead => words[
            "Dere har valgt at det går likevel.",
            "De har valt at det går likevel.",
            "Your centre has chosen to let it go ahead."];

        public string RingFirstWithoutChoice => words[
            "Velger du ikke, ber vi folk ringe først.",
            "Vel du ikkje, ber vi folk ringje først.",
            "If you do not choose, people are asked to call first."];

        public string AsPlannedWithoutChoice => words[
            "Velger du ikke, står det som planlagt.",
            "Vel du ikkje, står det som planlagt.",
            "If you do not choose, it is still shown as going ahead."];

        public string StaysCancelled => words["Fortsatt avlyst", "Framleis avlyst", "Keep it cancelled"];

        public string AllDaysAreCancelled => words[
            "Avlyser du, blir alle dagene avlyst.",
            "Avlyser du, blir alle dagane avlyste.",
            "Cancelling applies to all its days."];

        public string OtherDaysStay => words[
            "De andre dagene går som før.",
            "Dei andre dagane går som før.",
            "Other dates are not affected."];

        public string NextTimeIs(string time) => words[
            $"Neste gang er {time}.",
            $"Neste gong er {time}.",
            $"The next session is on {time}."];

        public string CourseEndsEarly => words[
            "Avlyser du, har kurset ingen flere ganger.",
            "Avlyser du, har kurset ingen fleire gonger.",
            "If you cancel, the course has no sessions left."];

        public string IsCancelledAlready => words["Er avlyst.", "Er avlyst.", "Has been cancelled."];

        public string HasBegunAndStays => words[
            "Folk har kommet, så det blir ikke avlyst herfra, og tallene står.",
            "Folk har kome, så det blir ikkje avlyst herfrå, og tala står.",
            "People have arrived, so it cannot be cancelled here, and its figures stay."];

        public string GuestIsAsked(string owner) => words[
            $"{owner} bestemmer, og blir spurt om det går. Inntil da ber vi folk ringe først.",
            $"{owner} avgjer, og blir spurd om det går. Til då ber vi folk ringje først.",
            $"{owner} decides, and will be asked whether it goes ahead. Until then, people are asked to call first."];

        public string GuestInClosedHouse(string owner) => words[
            $"{owner} låner huset og bestemmer selv om det går. Gi dem beskjed.",
            $"{owner} låner huset og avgjer sjølv om det går. Gi dei beskjed.",
            $"{owner} is using your building and decides whether it goes ahead. Please let them know."];

        public string PageWasOutOfDate => words[
            "Siden var fra tidligere, så ingenting er endret. Se over, og send på nytt.",
            "Sida var frå tidlegare, så ingenting er endra. Sjå over, og send på nytt.",
            "That page was out of date, so nothing has changed. Check the details and submit again."];

        public string NotAllWasDone => words[
            "Ikke alt ble gjort.",
            "Ikkje alt vart gjort.",
            "Not everything was saved."];

        public string OpenAfterAll => words["Åpne likevel", "Opne likevel", "Open after all"];

        public string OpenAfterAllQuestion => words["Åpne likevel?", "Opne likevel?", "Open after all?"];

        public string OnceReopened => words["når dere åpner.", "når de opnar.", "once you reopen."];

        public string ReturnWithTheHouse(string[] titles) => words[
            $"Dette går igjen når dere åpner: {words.JoinWithAnd(titles)}.",
            $"Dette går igjen når de opnar: {words.JoinWithAnd(titles)}.",
            $"Reopening also brings back {words.JoinWithAnd(titles)}."];

        public string ParticipantsHearAgain => words[
            "Er avlyst. Angrer du, har de påmeldte plassene sine, og får en ny beskjed.",
            "Er avlyst. Angrar du, har dei påmelde plassane sine, og får ei ny beskjed.",
            "Has been cancelled. If you undo that, participants keep their places and are notified again."];

        public string ReturnsAsPlanned => words[
            "Er avlyst. Angrer du, går det som planlagt.",
            "Er avlyst. Angrar du, går det som planlagt.",
            "Has been cancelled. If you undo that, it runs as planned."];

        public string ReturnsWithoutSessions => words[
            "Tidligere tekster er slettet, så dagen kommer tilbake uten program.",
            "Tidlegare tekstar er sletta, så dagen kjem tilbake utan program.",
            "Earlier text has been erased, so the day returns without its programme."];

        public string CannotReturnAfterStart => words[
            "Er avlyst, og kan ikke hentes tilbake, for det skulle ha begynt.",
            "Er avlyst, og kan ikkje hentast tilbake, for det skulle ha byrja.",
            "Has been cancelled, and cannot be restored because its start time has passed."];

        public string ReturnsOnItsOwnPage => words[
            "Er flyttet, eller avlyst for alle dager. Det endrer du på aktivitetens egen side.",
            "Er flytta, eller avlyst for alle dagar. Det endrar du på sida til aktiviteten.",
            "Has been moved, or cancelled for all its days. Change that on the activity’s own page."];

        public string AnotherClosingStays => words[
            "Forblir avlyst, for en annen stenging gjelder fortsatt.",
            "Blir verande avlyst, for ei anna stenging gjeld framleis.",
            "Stays cancelled, because another closing still applies."];

        public string CancelledInOtherSystem => words[
            "Forblir avlyst, for det er avlyst eller tatt bort i systemet eller kalenderen det kommer fra.",
            "Blir verande avlyst, for det er avlyst eller teke bort i systemet eller kalenderen det kjem frå.",
            "Stays cancelled, because the system or calendar that it comes from has cancelled or removed it."];

        public string NothingCanReturn => words[
            "Det er ingen avlysning å angre her.",
            "Det er inga avlysing å angre her.",
            "There is no cancellation to undo here."];

        /// <summary>The hours of a row today, e.g. "kl. 18", and otherwise its days.</summary>
        public string DescribeWhen(ProgrammeRow row, SiteContext site)
        {
            const int MaxNamedDays = 4;
            var occurrences = row.Entries.Select(it => it.Occurrence).ToArray();
            if (ProgrammeRow.SpansSeveralDays(row.First))
            {
                var last = DateOnly.FromDateTime(NorwegianDates.ToLocal(row.First.LastMoment));
                return NorwegianDates.FormatDateRange(row.First.Day, last, words);
            }

            if (occurrences.All(it => it.Day == site.Today && it.Precision == TimePrecision.Exact))
            {
                var hours = occurrences.Select(it => NorwegianDates.FormatTime(NorwegianDates.ToLocal(it.Starts), words));
                return $"{words.AtClock} {words.JoinWithAnd([.. hours.Distinct()])}";
            }

            var days = occurrences.Select(it => it.Day).Distinct().ToArray();
            return days.Length > MaxNamedDays
                ? $"{words.AffectedDateCountText(days.Length)}, {NorwegianDates.FormatDateRange(days[0], days[^1], words)}"
                : words.JoinWithAnd([.. days.Select(it => NorwegianDates.FormatDateRange(it, it, words))]);
        }
    }
}
