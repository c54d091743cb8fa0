using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>The phrases of an activity's announcement.</summary>
internal sealed class AnnouncementWords(string language)
{
    private static readonly ImmutableArray<string> sámiMonths =
        ["ođđajagemánu", "guovvamánu", "njukčamánu", "cuoŋománu", "miessemánu", "geassemánu", "suoidnemánu", "borgemánu", "čakčamánu", "golggotmánu",
            "skábmamánu", "juovlamánu"];

    private readonly PhraseSelector _say = new(language);

    public string Cancelled => _say["Avlyst", "Avlyst", "Šluhttejuvvon", "Cancelled"];
    public string Postponed => _say["Utsatt", "Utsett", "Maŋiduvvon", "Postponed"];
    public string IsCancelled => _say["Det er avlyst.", "Det er avlyst.", "Dat lea šluhttejuvvon.", "This activity has been cancelled."];
    public string IsPostponed => _say[
        "Det er utsatt, og ny tid er ikke bestemt.", "Det er utsett, og ny tid er ikkje bestemt.",
        "Dat lea maŋiduvvon, ja ođđa áigi ii leat mearriduvvon.", "This activity has been postponed until further notice."];
    public string IsResumed => _say[
        "Det blir noe av likevel.", "Det blir noko av likevel.",
        "Dat lágiduvvo goittotge.", "This activity is going ahead after all."];

    /// <summary>It names the days, because it can stand below another day that is still cancelled.</summary>
    public string GoesAheadOn(IEnumerable<DateOnly> days) => _say[
        $"Det blir noe av likevel {FormatDays(days)}.", $"Det blir noko av likevel {FormatDays(days)}.",
        $"Dat lágiduvvo goittotge {FormatDays(days)}.", $"This is going ahead on {FormatDays(days)} after all."];

    public string IsMoved => _say["Tiden er endret.", "Tida er endra.", "Áigi lea rievdaduvvon.", "The time has changed."];
    public string HasOtherSeats => _say[
        "Antall plasser er endret.", "Talet på plassar er endra.", "Sajiid lohku lea rievdaduvvon.", "The number of places has changed."];
    public string IsUnlisted => _say[
        "Den er bare for dem som har lenken.", "Han er berre for dei som har lenka.", "Dat lea dušše sidjiide geain lea liŋka.",
        "This activity is now only open to people with the link."];
    public string IsOpen => _say[
        "Påmeldingen er åpen til det begynner.", "Påmeldinga er open til det byrjar.",
        "Dieđiheapmi lea rabas dassážii go doallu álgá.", "Registration is open until it begins."];
    public string SignUpDeadlineSentence(DateOnly? last) =>
        last is { } day ? $"{_say["Påmeldingsfrist", "Påmeldingsfrist", "Dieđihanáigemearri", "Last day to sign up"]}: {FormatDay(day)}." : IsOpen;

    public string HasOtherPlace => _say["Stedet er endret.", "Staden er endra.", "Báiki lea rievdaduvvon.", "The location has changed."];

    public string RingFirst => _say["Ring først", "Ring først", "Riŋge vuos", "Call first"];

    public string Price => _say["Pris", "Pris", "Haddi", "Price"];

    public string Reason => _say["Grunn", "Grunn", "Sivva", "Reason"];
    public string When => _say["Tid", "Tid", "Áigi", "When"];
    public string CourseDays => _say["Dager", "Dagar", "Beaivvit", "Days"];
    public string Where => _say["Sted", "Stad", "Báiki", "Where"];
    public string Organiser => _say["Arrangør", "Arrangør", "Lágideaddji", "Organiser"];
    public string Organisers => _say["Arrangører", "Arrangørar", "Lágideaddjit", "Organisers"];
    public string More => _say["Mer", "Meir", "Eanet", "More"];
    public string Online => _say["digitalt", "digitalt", "neahtas", "online"];

    /// <summary>For a hybrid activity: in person and online.</summary>
    public string Both => _say["på stedet og digitalt", "på staden og digitalt", "báikki alde ja neahtas", "in person and online"];

    public string KindName(ActivityKind kind) => kind switch
    {
        ActivityKind.Gathering => _say["Samling", "Samling", "Čoahkkaneapmi", "Gathering"],
        ActivityKind.Conference => _say["Konferanse", "Konferanse", "Konferánsa", "Conference"],
        ActivityKind.Course => _say["Kurs", "Kurs", "Kursa", "Course"],
        ActivityKind.Seminar => _say["Fagdag", "Fagdag", "Fágabeaivi", "Seminar"],
        ActivityKind.Dialogue => _say["Dialogmøte", "Dialogmøte", "Dialogačoahkkin", "Dialogue meeting"],
        _ => _say["Debatt", "Debatt", "Digaštallan", "Debate"],
    };

    /// <summary>A sentence that announces the new format.</summary>
    public string NewFormatSentence(ActivityFormat format) => format switch
    {
        ActivityFormat.Digital => _say["Det er nå digitalt.", "Det er no digitalt.", "Dat lea dál neahtas.", "It is now online."],
        ActivityFormat.Hybrid => _say[
            "Man kan nå delta både på stedet og digitalt.", "Ein kan no delta både på staden og digitalt.",
            "Dál sáhttá searvat sihke báikki alde ja neahtas.", "It is now both in person and online."],
        _ => _say["Man møtes nå på stedet.", "Ein møtest no på staden.", "Dat lea dál báikki alde.", "It is now in person."],
    };

    public string JoinWithAnd(IReadOnlyList<string> names) => DocumentPhrases.JoinNames(names, _say["og", "og", "ja", "and"]);

    public string FormatDays(IEnumerable<DateOnly> days) => string.Join(", ", days.Select(FormatDay));

    /// <summary>
    /// The date and time in Norwegian local time; null if no time is set. English readers may be abroad, so they see
    /// the time zone.
    /// </summary>
    public string? FormatTimes(PlannedTime times) => times switch
    {
        { Starts: { } starts, Ends: { } ends } when Oslo.DayOf(starts) == Oslo.DayOf(ends) => $"{FormatDayAndTime(starts)}–{FormatTimeOfDay(ends)}{_say["", " (Norwegian time)"]}",
        { Starts: { } starts, Ends: { } ends } => $"{FormatDayAndTime(starts)} – {FormatDayAndTime(ends)}{_say["", " (Norwegian time)"]}",
        _ when Period.TryParse(times.Period, out var period) => period.FirstDay == period.LastDay ? FormatDay(period.FirstDay) : $"{FormatDay(period.FirstDay)} – {FormatDay(period.LastDay)}",
        _ => null,
    };

    private string FormatDayAndTime(DateTimeOffset time) => $"{FormatDay(Oslo.DayOf(time))}{_say[" kl. ", " kl. ", " dii. ", ", "]}{FormatTimeOfDay(time)}";

    private string FormatDay(DateOnly day) => language == "se" ? $"{sámiMonths[day.Month - 1]} {day.Day}. b. {day.Year}" : new DocumentPhrases(language).FormatDate(day);

    private string FormatTimeOfDay(DateTimeOffset time) => new DocumentPhrases(language).FormatTime(Oslo.TimeOf(time));
}
