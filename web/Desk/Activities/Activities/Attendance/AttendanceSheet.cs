using NetworkBackend.Activities;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Requests;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The check-in list as a spreadsheet that Excel opens with Norwegian settings.</summary>
internal static class AttendanceSheet
{
    // csharpier-ignore
    private static readonly string[] headings =
        ["Navn", "Antall", "Påmelding", "Deltar", "Organisasjon", "Telefon", "E-post", "Merknad", "Ekstern id", "Påmeldingens id",
            "Mat", "Overnatting", "Transport"];

    // csharpier-ignore
    private static readonly string[] englishHeadings =
        ["Name", "People", "Sign-up", "Attends", "Organisation", "Phone", "E-mail", "Note", "External id", "Sign-up id",
            "Food", "Overnight stay", "Transport"];

    /// <summary>Returns the file: all that are not cancelled, sorted by name.</summary>
    /// <param name="days">The days of an activity over several. Each has a column.</param>
    /// <param name="isEnglish">False for Bokmål, which the desk in Nynorsk also gives.</param>
    public static byte[] ToCsv(
        IEnumerable<RegistrationView> allRegistrations,
        ImmutableArray<DateOnly> days,
        bool isEnglish = false
    )
    {
        var siteWords = isEnglish ? SiteWords.English : SiteWords.Bokmal;
        return CsvFile.ToExcelBytes(
            [
                .. isEnglish ? englishHeadings : headings,
                .. days.Select(it => NorwegianDates.FormatDateWithoutYear(it.ToDateTime(default), siteWords)),
            ],
            ActiveRegistrations(allRegistrations).Select(it => RowOf(it, days, siteWords))
        );
    }

    private static object[] RowOf(RegistrationView person, ImmutableArray<DateOnly> days, SiteWords siteWords)
    {
        var details = person.Details;
        var words = DeskWords.ForLanguage(siteWords.Language);
        var yes = siteWords["Ja", "Ja", "Yes"];
        return
        [
            details?.Name ?? "",
            person.Party,
            words.RegistrationStateLabel(person.State),
            person.Mode == AttendanceMode.Digital ? siteWords.Online : siteWords.InTheRoom,
            person.Organisation?.Value ?? "",
            details?.Phone ?? "",
            details?.Email ?? "",
            NotesOn(person, words),
            details?.ExternalId ?? "",
            person.Id.Value,
            details?.Answers?.Food ?? "",
            details?.Answers?.Overnight switch
            {
                true => yes,
                false => words.No,
                null => "",
            },
            details?.Answers?.Transport ?? "",
            .. days.Select(day => !person.Days.IsDefault && person.Days.Contains(day) ? yes : ""),
        ];
    }

    /// <summary>The note, and the notes from the same person's repeated sign-ups.</summary>
    private static string NotesOn(RegistrationView registration, DeskWords words) =>
        string.Join(
            " ",
            new[] { registration.Details?.Note }
                .Concat(
                    registration.SeatlessRepeats.SelectMany(repeatedSignUp =>
                        new[] { words.RepeatedSignUpNotice(repeatedSignUp, registration.Party), repeatedSignUp.Note }
                    )
                )
                .OfType<string>()
        );

    /// <summary>Returns those who come or wait, sorted by name.</summary>
    public static IEnumerable<RegistrationView> ActiveRegistrations(IEnumerable<RegistrationView> allRegistrations) =>
        allRegistrations
            .Where(it => it.State != RegistrationState.Cancelled)
            .OrderBy(it => it.Details?.Name ?? "", NorwegianOrder.NameComparer);
}
