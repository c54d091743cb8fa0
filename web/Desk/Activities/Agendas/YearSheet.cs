using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>
/// A year's figures as a spreadsheet, with the page's rows and warnings. Visits and participants have a column each, so
/// that summing one never mixes them.
/// </summary>
internal static class YearSheet
{
    public static byte[] ToCsv(YearModel model, DeskContext at)
    {
        var words = at.Words;
        var figures = model.Figures;
        string[] header =
        [
            words.KindColumn,
            words.NameColumn,
            words.CountedDatesColumn,
            words.VisitsColumn,
            words.ParticipantsColumn,
            words.RemarkColumn,
        ];
        IReadOnlyList<object>[] rows =
        [
            .. figures.Groups.Select(it => GroupRow(it, at)),
            .. figures.Activities.Select(it => ActivityRow(it, at)),
            Remark($"{words.YearsFiguresFor(model.Year)}: {at.OrganisationOrSiteName}. {words.WhatYearIncludes}"),
            Remark($"{words.WeeklyVisitsHeading(figures.Visits)}. {words.VisitsAreNotPeople}"),
            Remark(words.ActivitiesAreNotSummed),
        ];
        return CsvFile.ToExcelBytes(header, rows);
    }

    private static object[] Remark(string text) => ["", "", "", "", "", text];

    private static object[] GroupRow(GroupFigures group, DeskContext at) =>
        [
            at.Words.WeeklyGroupKind,
            at.ChooseTranslation(group.Offering.Facts.Texts)?.Title ?? "",
            group.CountedDays,
            group.Visits ?? (object)at.Words.UnknownFigure,
            "",
            at.Words.DescribeGaps(group) ?? "",
        ];

    private static object[] ActivityRow(ActivityFigures figures, DeskContext at) =>
        [
            figures.OtherOrganisers.IsEmpty ? at.Words.OwnActivityKind : at.Words.JointFiguresHeading,
            figures.Activity.Profile.Title,
            "",
            "",
            figures.Attended ?? (object)at.Words.UnknownFigure,
            at.Words.DescribeDatesAndPartners(figures, at),
        ];
}
