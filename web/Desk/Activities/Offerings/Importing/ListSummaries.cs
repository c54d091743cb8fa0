using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Puts the rows of a list, and the items that they are about, into the words of the preview.</summary>
internal sealed class ListSummaries(DeskContext at)
{
    private const string Nothing = "–";

    private DeskWords Words => at.Words;

    public static string StoredDescriptionOf(ListMatch match) =>
        match.Group?.Facts.Texts.FirstOrDefault()?.Body ?? match.Activity?.Profile.Summary ?? "";

    public string TitleOf(OfferingView group) => at.ChooseTranslation(group.Facts.Texts)?.Title ?? Words.Unnamed;

    public string TitleOf(ListMatch match) =>
        match.Group is null ? match.Activity!.Profile.Title : TitleOf(match.Group);

    public string Describe(OfferingView group)
    {
        var facts = group.Facts;
        return Join(
            DescribeTimes(WeeklySlots.Latest(facts.Times)),
            DescribePlace(facts.Place),
            facts.Price ?? Words.Free
        );
    }

    public string Describe(ActivityView activity) =>
        Join(
            DescribeDates(ActivityDates.DatesOf(activity)) ?? activity.Period,
            activity.Profile.Place,
            activity.Profile.Price
        );

    /// <summary>Of a course or a group, dated rows are only about their own days.</summary>
    public string DescribeStored(ListMatch match) =>
        match switch
        {
            { FirstRow.Date: not null, Activity: null or { CourseDays.IsEmpty: false } } => DescribeDates(
                match.Rows.Select(it => it.Date!)
            )!,
            { Group: { } group } => Describe(group),
            _ => Describe(match.Activity!),
        };

    /// <param name="isPlaceKnown">False while the page asks about the place. The answer then changes no line.</param>
    public string DescribeNew(ListMatch match, bool isPlaceKnown)
    {
        var row = match.FirstRow;
        var facts = row.Facts!;
        var place = isPlaceKnown ? DescribePlace(facts.Place) : row.Fields.Place;
        return row.Date is { } date
            ? Join(DescribeDates([date]), place, row.HasPrice ? facts.Price ?? Words.Free : null)
            : Join(DescribeTimes(match.Times), place, facts.Price ?? Words.Free);
    }

    /// <summary>What else a new row makes public.</summary>
    public IEnumerable<string> DescribeDetails(ImportedRow row)
    {
        var facts = row.Facts!;
        var isPlainKind = row.Date is not null || facts.Kind is OfferingKind.DropIn or OfferingKind.OpenGroup;
        var details = Join(
            isPlainKind ? null : Words.LabelOf(facts.Kind),
            facts.ForWhom.IsEmpty ? null : DescribeAudience(facts.ForWhom),
            row.HasAccess ? Words.LabelOf(facts.Access) : null,
            facts.Texts[0].Body
        );
        return details.Length > 0 ? [details] : [];
    }

    /// <summary>Why people do not find what the list has, and what its rows cannot change.</summary>
    public IEnumerable<string> DescribeState(ListMatch match)
    {
        var state = match switch
        {
            { Group.State: OfferingState.Draft } or { Activity.State: ActivityState.Proposed } => Words.StaysDraft,
            { IsSecondOfItsName: true } => Words.BecomesSecondGroup,
            { RevivesEndedGroup: true } => Words.NamesakeWasEnded,
            { Group.State: OfferingState.Paused } => Words.StaysPaused,
            { Activity.State: ActivityState.Cancelled or ActivityState.Postponed } => Words.StaysCalledOff,
            _ => null,
        };
        string?[] remarks = [state, RowComparison.HasIgnoredPlaceOrPrice(match) ? Words.OnlyTimeIsCompared : null];
        return remarks.OfType<string>();
    }

    public IEnumerable<PreviewChange> DescribeChange(ListMatch match, ListEntry entry, ProgrammeField field) =>
        field switch
        {
            ProgrammeField.Times when match.Group is null => DescribeMovedDates(match),
            _ when entry.Group is { } wanted => [DescribeGroupChange(match, wanted, field)],
            _ => [DescribeActivityChange(match, entry.Activity!, field)],
        };

    public string DescribeTimes(WeeklyTimes times)
    {
        var period = at.Site.Words.DescribeValidityPeriod(times, at.Site.Today);
        return Join(Words.DescribeWeeklyTimes(times, at.Site.Words), period);
    }

    /// <summary>With the present times too, if others are planned: a change can replace both.</summary>
    private string DescribeComingTimes(WeeklyTimes times)
    {
        var latest = WeeklySlots.Latest(times);
        var hasPlannedChange = times.NotEndedOn(at.Site.Today).Length > latest.Times.Length;
        return hasPlannedChange ? Words.DescribeTimes(times, at.Site) : DescribeTimes(latest);
    }

    private PreviewChange DescribeGroupChange(ListMatch match, WantedOffering wanted, ProgrammeField field)
    {
        var stored = match.Group!.Facts;
        return field switch
        {
            ProgrammeField.Times when wanted.Times is { } times && !times.SequenceEqual(match.Times.Times) => new(
                DescribeComingTimes(stored.Times),
                DescribeComingTimes(stored.Times with { Times = times })
            ),
            ProgrammeField.Times => new(DescribeComingTimes(stored.Times), DescribeTimes(match.Times)),
            ProgrammeField.Place => new(DescribePlace(stored.Place), DescribeListedPlace(match)),
            ProgrammeField.Price => new(stored.Price ?? Words.Free, wanted.Price is "" ? Words.Free : wanted.Price!),
            ProgrammeField.Access => new(Words.LabelOf(stored.Access), Words.LabelOf(wanted.Access!.Value)),
            ProgrammeField.ForWhom => new(DescribeAudience(stored.ForWhom), DescribeAudience(wanted.ForWhom!.Value)),
            _ => DescribeNewDescription(match, wanted.Description!),
        };
    }

    private static PreviewChange DescribeActivityChange(ListMatch match, WantedActivity wanted, ProgrammeField field)
    {
        var stored = match.Activity!.Profile;
        return field switch
        {
            ProgrammeField.Place or ProgrammeField.Format => new(stored.Place ?? Nothing, DescribeListedPlace(match)),
            ProgrammeField.Price => new(stored.Price ?? Nothing, wanted.Price!),
            _ => DescribeNewDescription(match, wanted.Summary!),
        };
    }

    private static PreviewChange DescribeNewDescription(ListMatch match, string description) =>
        new(StoredDescriptionOf(match) is [_, ..] stored ? stored : Nothing, description);

    private IEnumerable<PreviewChange> DescribeMovedDates(ListMatch match)
    {
        var stored = ActivityDates.DatesOf(match.Activity!);
        return from row in WantedActivities.RowsWithNewTimes(match)
            let before = stored.Length > 1 ? stored.Where(it => it.Day == row.Date!.Day) : stored
            select new PreviewChange(
                DescribeDates(before) ?? match.Activity!.Period ?? Nothing,
                DescribeDates([row.Date!])!
            );
    }

    private string? DescribeDates(IEnumerable<DatedTime> dates)
    {
        string[] texts = [.. dates.Distinct().Select(it => Words.DescribeDatedTime(it.Day, it.Time, at.Site.Today))];
        return texts.Length > 0 ? string.Join(", ", texts) : null;
    }

    /// <summary>In the list's own words, which an answer about the place does not change.</summary>
    private static string DescribeListedPlace(ListMatch match)
    {
        var row = match.Rows.First(it => it.HasPlace);
        return string.Join(", ", new[] { row.Fields.Place, row.Address, row.Fields.Town }.Where(it => it.Length > 0));
    }

    private string DescribePlace(OfferingPlace place)
    {
        if (place.Town is null)
        {
            return place.Venue ?? Words.OnlineOrByTelephone;
        }

        if (place.Location?.Centre == at.Organisation)
        {
            return place.Venue ?? Words.InTheHouse;
        }

        var hasTown = place.Address?.Contains(place.Town, StringComparison.OrdinalIgnoreCase) == true;
        string?[] parts = [place.Venue, place.Address, hasTown ? null : place.Town];
        return Join(string.Join(", ", parts.OfType<string>()), place.Address is null ? Words.AddressOnContact : null);
    }

    private string DescribeAudience(ImmutableArray<ForWhom> audience) =>
        audience.IsEmpty ? Words.ForAll : string.Join(", ", audience.Select(it => Words.LabelOf(it)));

    private static string Join(params string?[] parts) =>
        string.Join(" · ", parts.Where(it => !string.IsNullOrEmpty(it)));
}
