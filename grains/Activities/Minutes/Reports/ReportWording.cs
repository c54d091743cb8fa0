using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Minutes.Reports;

/// <summary>The phrases of a report.</summary>
internal sealed class ReportWording(string language)
{
    private readonly PhraseSelector _say = new(language);

    public string KindLabel => _say["Hva slags", "Kva slag", "Type"];
    public string WhenLabel => _say["Når", "When"];
    public string WhereLabel => _say["Hvor", "Kvar", "Where"];
    public string WhatLabel => _say["Hva", "Kva", "What"];
    public string WhoLabel => _say["Hvem", "Kven", "Who"];
    public string OrganisersLabel => _say["Arrangører", "Arrangørar", "Organisers"];
    public string PartnersLabel => _say["Partnere", "Partnarar", "Partners"];
    public string FundingLabel => _say["Finansiering", "Funding"];
    public string AboutHeading => _say["Om arrangementet", "About"];
    public string ProgrammeHeading => _say["Program", "Programme"];
    public string AttendanceHeading => _say["Deltakelse", "Deltaking", "Attendance"];
    public string AttendanceModeLabel => _say["Hvordan", "Korleis", "Format"];
    public string SeatsLabel => _say["Plasser", "Plassar", "Places"];
    public string UnlimitedSeatsText => _say["så mange som kom", "no limit"];
    public string RegisteredLabel => _say["Påmeldt", "Påmelde", "Signed up"];
    public string AttendedLabel => _say["Møtte", "Attended"];
    public string NotCountedText => _say["ikke talt", "ikkje talt", "not counted"];
    public string ChangesHeading => _say["Endringer underveis", "Endringar undervegs", "Changes to the plan"];
    public string GroupWorkHeading => _say["Gruppearbeid", "Group work"];
    public string EvaluationHeading => _say["Evaluering", "Evaluation"];
    public string QuestionLabel => _say["Spørsmål", "Question"];
    public string AnswersLabel => _say["Svar", "Responses"];
    public string MeanScoreLabel => _say["Snitt", "Average"];
    public string AnswerDistributionLabel => _say["Fordeling", "Distribution"];

    /// <summary>The number of participants who agree to the minutes.</summary>
    public string AgreedCountSentence(int number) =>
        number == 1
            ? _say[
                "Én som deltok, slutter seg til referatet.",
                "Éin som deltok, sluttar seg til referatet.",
                "One participant has approved the minutes."
            ]
            : _say[
                $"{number} som deltok, slutter seg til referatet.",
                $"{number} som deltok, sluttar seg til referatet.",
                $"{number} participants have approved the minutes."
            ];

    /// <summary>The number of people who answered.</summary>
    public string AnsweredCountSentence(int number) =>
        _say[$"{number} svarte.", $"{number} svara.", $"Responses: {number}."];

    /// <summary>The notice that fewer people answered than the given number.</summary>
    public string TooFewAnswersNotice(int number) =>
        _say[
            $"Vises ikke: færre enn {number} svarte.",
            $"Vert ikkje vist: færre enn {number} svara.",
            $"Results are hidden because fewer than {number} people responded."
        ];

    /// <summary>A mean with one or two decimals, independent of the cultures installed on the server.</summary>
    public string FormatMean(double mean) =>
        mean.ToString("0.0#", new NumberFormatInfo { NumberDecimalSeparator = _say[",", "."] });

    public string KindName(ActivityKind kind) =>
        kind switch
        {
            ActivityKind.Gathering => _say["Samling", "Gathering"],
            ActivityKind.Conference => _say["Konferanse", "Conference"],
            ActivityKind.Course => _say["Kurs", "Course"],
            ActivityKind.Seminar => _say["Fagdag", "Seminar"],
            ActivityKind.Dialogue => _say["Dialogmøte", "Dialogue meeting"],
            _ => _say["Debatt", "Debate"],
        };

    public string ActivityFormatName(ActivityFormat format) =>
        format switch
        {
            ActivityFormat.Physical => _say["Fysisk", "In person"],
            ActivityFormat.Digital => _say["Digitalt", "Online"],
            _ => _say["Fysisk og digitalt", "In person and online"],
        };

    public string ModeName(AttendanceMode mode) =>
        ActivityFormatName(mode == AttendanceMode.Physical ? ActivityFormat.Physical : ActivityFormat.Digital);

    public string PartnerRoleName(PartnerRole role) =>
        role switch
        {
            PartnerRole.CoOrganiser => _say["medarrangør", "co-organiser"],
            PartnerRole.Funder => _say["bidrar med midler", "funder"],
            PartnerRole.Speaker => _say["innleder", "speaker"],
            PartnerRole.Commissioner => _say["ba om dette", "bad om dette", "commissioner"],
            _ => _say["støtter", "supporter"],
        };

    public string FundingStatusName(FundingStatus funding) =>
        funding switch
        {
            FundingStatus.NotNeeded => "",
            FundingStatus.Applied => _say["Søkt om", "Applied for"],
            FundingStatus.Secured => _say["På plass", "Secured"],
            _ => _say["Kom ikke på plass", "Kom ikkje på plass", "Unsuccessful"],
        };

    public string ShapeChangeLabel(ActivityShape shape) =>
        shape switch
        {
            ActivityShape.Physical => ActivityFormatName(ActivityFormat.Physical),
            ActivityShape.Digital => _say["Gjort digitalt", "Moved online"],
            ActivityShape.Hybrid => ActivityFormatName(ActivityFormat.Hybrid),
            ActivityShape.Postponed => _say["Utsatt", "Utsett", "Postponed"],
            _ => _say["Avlyst", "Cancelled"],
        };
}
