using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>
/// The inputs for numbers of visits. Each name says what its number covers, so a page that was left open overnight
/// still counts the day that it named. A hidden input beside it has the number that the page showed.
/// </summary>
internal static class VisitFields
{
    private const string Prefix = "besok_";

    public static string NameOf(VisitTally tally) => $"{Prefix}{tally.FormatPeriod()}_{tally.Offering}";

    public static string ShownNameOf(VisitTally tally) => $"vist_{NameOf(tally)}";

    /// <summary>The inputs that were edited. An emptied one removes its number, and other text is out of range.</summary>
    public static ImmutableArray<VisitCountChange> ReadChanges(DeskRequest request) =>
        [
            .. from tally in request.SubmittedFields.Keys.Select(ParseName).OfType<VisitTally>()
            let typed = request.ReadLine(NameOf(tally))
            where typed != request.ReadLine(ShownNameOf(tally))
            select new VisitCountChange(tally, typed.Length == 0 ? null : DeskRequest.ParseNumber(typed) ?? -1)
            {
                IsConditional = true,
                Shown = request.ReadNumber(ShownNameOf(tally)),
            },
        ];

    private static VisitTally? ParseName(string name)
    {
        if (name.Split('_') is not [_, var period, var group] || VisitTally.Parse(period) is not { } tally)
        {
            return null;
        }

        tally = OfferingId.TryFrom(group, out var offering) ? tally with { Offering = offering } : tally;
        return name == NameOf(tally) ? tally : null;
    }
}
