using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>What the desk says about a followed calendar.</summary>
internal sealed class ExternalCalendarMessages : IDeskMessages
{
    public static DeskMessage Followed { get; } =
        new("kalender-ok", "Adressen er lagret.", "Adressa er lagra.", "Address saved.");

    public static DeskMessage Saved { get; } =
        new("kalender-lagret", "Programmet er oppdatert.", "Programmet er oppdatert.", "Your programme has been updated.");

    public static DeskMessage Stopped { get; } = new(
        "kalender-stoppet",
        "Dere følger ikke kalenderen lenger, og adressen er slettet.",
        "De følgjer ikkje kalenderen lenger, og adressa er sletta.",
        "You no longer follow the calendar, and its address has been erased.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "calendar.not_an_address",
            "Lim inn hele adressen. Den begynner med https:// eller webcal://, og har ikke brukernavn eller passord.",
            "Lim inn heile adressa. Ho byrjar med https:// eller webcal://, og har ikkje brukarnamn eller passord.",
            "Paste the full address. It starts with https:// or webcal://, and has no user name or password."),
        new(
            "calendar.not_a_calendar",
            "Adressen gir ikke en hel kalender. Bruk lenken som er merket ICS eller iCal, ikke den til nettsiden.",
            "Adressa gir ikkje ein heil kalender. Bruk lenkja som er merkt ICS eller iCal, ikkje den til nettsida.",
            "This address does not return a complete calendar. Use the link marked ICS or iCal, not the link to the web page."),
        new(
            "calendar.not_published",
            "Det er ingen publisert kalender på adressen. Publiser den på nytt, og lim inn den nye adressen.",
            "Det er ingen publisert kalender på adressa. Publiser han på nytt, og lim inn den nye adressa.",
            "There is no published calendar at this address. Publish it again, and paste the new address."),
        new(
            "calendar.only_busy",
            "Kalenderen viser bare «Opptatt». Publiser den med titler og steder, og lim inn den nye adressen.",
            "Kalenderen viser berre «Oppteken». Publiser han med titlar og stader, og lim inn den nye adressa.",
            "This calendar only shows ‘Busy’. Publish it with titles and locations, and paste the new address."),
        new(
            "calendar.too_large",
            "Kalenderen er for stor. Vi leser opptil 20 MB. Lag en egen kalender for programmet.",
            "Kalenderen er for stor. Vi les opptil 20 MB. Lag ein eigen kalender for programmet.",
            "The calendar is too large. We read up to 20 MB. Use a separate calendar for your programme."),
        new(
            "calendar.address_lost",
            "Vi har mistet adressen til kalenderen. Lim den inn på nytt.",
            "Vi har mista adressa til kalenderen. Lim henne inn på nytt.",
            "We no longer have the calendar’s address. Paste it again."),
        new(
            "calendar.not_followed",
            "Dere følger ingen kalender nå.",
            "De følgjer ingen kalender no.",
            "You are not following a calendar."),
        new(
            "calendar.place_unanswered",
            "Svar på om stedet er i huset.",
            "Svar på om staden er i huset.",
            "Say whether the location is in your building."),
    ];
}
