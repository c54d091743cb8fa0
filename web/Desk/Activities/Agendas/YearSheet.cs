using NetworkBackend.Agendas;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.VisitCounts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>
/// A year's figures as a spreadsheet, with the page's rows and warnings. Visits to the house, other visits and participants
/// have a column each, so that summing one never mixes them.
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
            words.HouseVisitsColumn,
            words.VisitsColumn,
            words.ParticipantsColumn,
            words.RemarkColumn,
        ];
        IReadOnlyList<object>[] rows =
        [
            .. (figures.House?.Months ?? []).Select(it => HouseRow(it, at)),
            .. figures.Groups.Select(it => GroupRow(it, at)),
            .. figures.Activities.Select(it => ActivityRow(it, at)),
            Remark($"{words.YearsFiguresFor(model.Year)}: {at.OrganisationOrSiteName}. {words.WhatYearIncludes}"),
            .. HouseRemarks(figures.House, at),
            Remark($"{words.WeeklyVisitsHeading(figures.Visits)}. {words.VisitsAreNotPeople}"),
            Remark(words.ActivitiesAreNotSummed),
        ];
        return CsvFile.ToExcelBytes(header, rows);
    }

    private static object[] Remark(string text) => ["", "", "", "", "", "", text];

    private static object[][] HouseRemarks(VisitYear? house, DeskContext at) =>
        house is null ? [] : [Remark($"{at.Words.HouseVisitsHeading(house.Visits)}. {at.Words.HouseVisitsStandAlone}")];

    private static object[] HouseRow(VisitMonth month, DeskContext at) =>
        [
            at.Words.TheHouse,
            at.Words.NameOfVisitMonth(month),
            month.IsTotal ? "" : month.CountedDays,
            month.Visits ?? (object)at.Words.UnknownFigure,
            "",
            "",
            at.Words.DescribeMonthsTotal(month) ?? "",
        ];

    private static object[] GroupRow(GroupFigures group, DeskContext at) =>
        [
            at.Words.WeeklyGroupKind,
            at.ChooseTranslation(group.Offering.Facts.Texts)?.Title ?? "",
            group.CountedDays,
            "",
            group.Visits ?? (object)at.Words.UnknownFigure,
            "",
            string.Join(
                ". ",
                new[] { at.Words.DescribeGaps(group), at.Words.DescribeTotalledMonths(group) }.OfType<string>()
            ),
        ];

    private static object[] ActivityRow(ActivityFigures figures, DeskContext at) =>
        [
            figures.OtherOrganisers.IsEmpty ? at.Words.OwnActivityKind : at.Words.JointFiguresHeading,
            figures.Activity.Profile.Title,
            "",
            "",
            figures.Visits ?? (object)"",
            figures.Attended ?? (object)at.Words.UnknownFigure,
            at.Words.DescribeDatesAndPartners(figures, at),
        ];
}
