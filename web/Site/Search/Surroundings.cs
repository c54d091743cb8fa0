using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Search;
using NetworkBackend.SiteSearch;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Search;

/// <summary>What there is around the visitor, whatever she asked, so that a gap in a word list hides nothing.</summary>
/// <param name="Doors">The centres within reach, or else the nearest. Without a place, some open ones.</param>
/// <param name="Items">The offerings and activities within reach that are no hits. Far from every centre, the remote ones too.</param>
public sealed record Surroundings(ImmutableArray<OpeningStatus> Doors, ImmutableArray<SiteHit> Items)
{
    private const int FewCentres = 3;

    /// <summary>The page links to the whole agenda of the place.</summary>
    private const int MaxItems = 200;

    /// <summary>True if a centre is within reach.</summary>
    public bool IsAnyNear => Doors.Any(IsWithinReach);

    /// <summary>The centres of neighbouring towns, which follow the town's own offerings.</summary>
    public ImmutableArray<OpeningStatus> FartherDoors =>
        Doors.RemoveAll(it => !IsAnyNear || it.Distance == Doors[0].Distance);

    /// <summary>A few centres to go to. Within reach, open ones come first.</summary>
    public ImmutableArray<OpeningStatus> DoorsToVisit =>
        [.. Doors.OrderByDescending(it => it.CanWalkIn && IsAnyNear).Take(FewCentres)];

    internal static async Task<Surroundings> Load(
        SiteAnswer answer,
        IGrainFactory grains,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        if (answer.Place is not { } place)
        {
            return new(
                await grains.OpeningHoursQueries.ListSuggestedCentres(preferred: [], FewCentres, at.Now, cancellation),
                Items: []
            );
        }

        AgendaSelection selection = new(at.Today, at.Today.AddMonths(3))
        {
            Place = place.Name,
            IsFromNow = true,
            IsFirstOfEach = true,
            WithoutCancelled = true,
            WithAnyTime = true,
        };
        var agenda = await grains.AgendaQueries.ListOccurrences(selection, after: null, MaxItems, cancellation);
        SiteHit[] all =
        [
            .. agenda.Items.Select(it => ToHit(it, at)),
            .. agenda.AnyTime.Select(it => ToHit(it, agenda.AnyTimeDistances?[it.Id], at)),
        ];
        var others = all.Where(it => it.Fit == HitFit.Fits || !place.Doors.Any(IsWithinReach))
            .ExceptBy(answer.LocalHits.Select(it => it.Thing.Id), it => it.Thing.Id);
        return new(DoorsAround(place), [.. others.OrderBy(it => it.Distance ?? int.MaxValue)]);
    }

    internal static ImmutableArray<OpeningStatus> DoorsAround(OpeningStatusesNearPlace place) =>
        place.Doors.Any(IsWithinReach)
            ? [.. place.Doors.Where(IsWithinReach)]
            : OpenCentresOnPages.NearestToVisit(place.Doors, FewCentres);

    /// <summary>A result that does not come from the index.</summary>
    internal static FoundThing ToThing(ThingKind kind, string id, string title, string language) =>
        new(
            kind,
            id,
            Date: null,
            language,
            new MarkedText(title, Marks: []),
            Snippet: new MarkedText(Text: "", Marks: []),
            Centres: [],
            Networks: [],
            Topics: [],
            Place: new SearchCursor(Tier: 0, Number: 0)
        );

    private static bool IsWithinReach(OpeningStatus door) =>
        door is { TakesVisitors: true, Distance: <= PlaceLocator.Reach };

    private static SiteHit ToHit(Occurrence date, SiteContext at)
    {
        var entry = DayEntry.Of(date, at);
        var kind = date.Activity is null ? ThingKind.Offering : ThingKind.Activity;
        var thing = ToThing(kind, date.Activity?.Id.Value ?? date.Offering!.Id.Value, entry.Title, entry.TitleLanguage);
        var fit = date.IsRemote ? HitFit.Online : HitFit.Fits;
        return new(thing with { Centres = date.Centres }, fit, date.Distance, date);
    }

    private static SiteHit ToHit(OfferingView offering, int? distance, SiteContext at)
    {
        var text = offering.TextInLanguage(at.Words);
        var thing = ToThing(ThingKind.Offering, offering.Id.Value, text.Title, text.Language);
        var fit = distance is null ? HitFit.Online : HitFit.Fits;
        return new(thing with { Centres = [offering.Owner] }, fit, distance) { Offering = offering };
    }
}
