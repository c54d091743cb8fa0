using System.Diagnostics.CodeAnalysis;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.OpeningHours;

/// <summary>Pages that say what is open must not be served after it has changed.</summary>
internal static class OpenCentresOnPages
{
    /// <summary>
    /// Sets until when a page is valid: until the first of the centres on it changes its opening status.
    /// </summary>
    public static SitePage WithExpiryAtStatusChange(this SitePage page, params ReadOnlySpan<OpeningStatus> doors)
    {
        var until = page.ValidUntil;
        foreach (var door in doors)
        {
            until = until is null || door.ChangesAt < until ? door.ChangesAt : until;
        }

        return page with
        {
            ValidUntil = until,
        };
    }

    /// <summary>
    /// The search page, for somebody who writes "krise" where a place is asked for: they need help, not the nearest
    /// name. Null for everybody else.
    /// </summary>
    /// <param name="at">The context.</param>
    /// <param name="typed">What was written; null for nothing.</param>
    /// <param name="nearby">The place that it seems to name; null for none.</param>
    public static async Task<SitePage?> RedirectIfSeekingHelp(
        this IGrainFactory grains,
        SiteContext at,
        string? typed,
        OpeningStatusesNearPlace? nearby,
        CancellationToken cancellation
    ) =>
        IsMoreThanPlaceName(typed, nearby)
        && !(await grains.HelpWordQueries.ListMatches(typed, at.Words.Language, cancellation)).IsEmpty
            ? new(null, $"{at.Links.Search}?q={Uri.EscapeDataString(typed)}")
            : null;

    /// <summary>True if a text is not just the name of a place.</summary>
    public static bool IsMoreThanPlaceName([NotNullWhen(true)] string? typed, OpeningStatusesNearPlace? nearby) =>
        typed is not null && (nearby is null or { IsGuess: true } || LooksLikeSentence(typed));

    /// <summary>The first centre that is open and has a telephone; null if there is none.</summary>
    public static OtherTelephone? TelephoneOfFirstOpenCentre(ImmutableArray<OpeningStatus> doors) =>
        doors.FirstOrDefault(it => it.State == DoorState.Open && it.Telephone is not null)
            is { Telephone: { } number } open
            ? new(open.Centre, number)
            : null;

    /// <summary>
    /// The nearest centres that people can visit. If all of them are closed, an open one within reach takes the last
    /// place.
    /// </summary>
    /// <param name="doors">The opening statuses of all centres, nearest first.</param>
    /// <param name="maxCount">How many there is room for.</param>
    public static ImmutableArray<OpeningStatus> NearestToVisit(ImmutableArray<OpeningStatus> doors, int maxCount)
    {
        var allDoors = SplitByVisitOrCall(doors).ToVisit;
        var near = allDoors[..Math.Min(maxCount, allDoors.Length)];
        return near.Any(it => it.CanWalkIn) || NearestOpenWithinReach(allDoors) is not { } open
            ? near
            : near.SetItem(maxCount - 1, open);
    }

    /// <summary>The first open centre; null if there is none, or if it is farther away than people travel.</summary>
    public static OpeningStatus? NearestOpenWithinReach(ImmutableArray<OpeningStatus> doors) =>
        doors.FirstOrDefault(it => it is { CanWalkIn: true, Distance: null or <= PlaceLocator.Reach });

    /// <summary>The centres that people can visit, and those that they can only call.</summary>
    public static (ImmutableArray<OpeningStatus> ToVisit, ImmutableArray<OpeningStatus> ToCall) SplitByVisitOrCall(
        ImmutableArray<OpeningStatus> doors
    ) => (doors.RemoveAll(it => !it.TakesVisitors), doors.RemoveAll(it => it.TakesVisitors));

    /// <summary>
    /// "Krise i Hamar" names a place and asks for help too. Numbers are those of an address, also 113.
    /// </summary>
    private static bool LooksLikeSentence(string typed) =>
        typed.Count(char.IsWhiteSpace) > 1 && !typed.Any(char.IsAsciiDigit);
}
