using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Proceedings;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpenDoors;

namespace NetworkBackend.Web.Activities;

/// <summary>The model of the list of activities.</summary>
/// <param name="Query">The parsed query string.</param>
/// <param name="Centres">All centres, for the filter.</param>
/// <param name="Near">The place that somebody asked for; null without one, or for an unknown one.</param>
/// <param name="Months">The first days of the months in the filter.</param>
/// <param name="From">The first day of the list; what began earlier stands under it.</param>
/// <param name="Activities">The activities or their days, in display order.</param>
/// <param name="More">The URL of the next page, if there is one.</param>
/// <param name="IsLater">True for a page after the first.</param>
public sealed record ShownActivities(
    PageQuery Query,
    ImmutableArray<CentreView> Centres,
    DoorsFromPlace? Near,
    ImmutableArray<DateTime> Months,
    DateOnly From,
    ImmutableArray<Occurrence> Activities,
    string? More,
    bool IsLater
);

/// <summary>The model of an activity's page.</summary>
/// <param name="Next">Its next day, or its last one.</param>
/// <param name="Days">All its days.</param>
/// <param name="Doors">The doors of its organisers.</param>
/// <param name="Offering">The offering of which it is one date.</param>
public sealed record ShownActivity(
    Occurrence Next,
    ImmutableArray<Occurrence> Days,
    ImmutableArray<Door> Doors,
    ShownPicture? Picture,
    OfferingView? Offering
)
{
    /// <summary>Its minutes, once the report is published.</summary>
    public PartView? Minutes { get; init; }
}

/// <summary>Renders the pages of activities.</summary>
internal sealed class ActivityPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PageSize = 30;
    private const int MonthsAhead = 12;

    public ImmutableArray<string> Roots => ["aktiviteter"];

    public Task<Outcome<SitePage>>? Page(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["aktiviteter"] => List(at, query, cancellation),
            ["aktiviteter", var activity] when SiteLinks.IdIn<ActivityId>(activity, "act") is { } id => One(
                at,
                id,
                cancellation
            ),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> InSitemap(SiteContext at, CancellationToken cancellation) =>
        SitemapEntry
            .All<ActivityView>(
                (last, most) =>
                    grains.ActivityQueries.List(
                        Caller.Public,
                        new(Centre: null, Network: null, Kind: null, State: null, From: null, To: null),
                        last is null ? null : new(last.Dated, last.Id),
                        most,
                        cancellation
                    ),
                it => it.State == ActivityState.Reported ? null : new(at.Links.Of(it.Id, it.Profile.Title), it.Changed)
            )
            .Prepend(new(at.Links.Activities));

    private async Task<Outcome<SitePage>> List(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        var near = query.Place is { } typed ? await grains.DoorQueries.Near(typed, at.Now, cancellation) : null;
        if (await grains.HelpInstead(at, query.Place, near, cancellation) is { } help)
        {
            return help;
        }

        var days = query.Month is { } month ? WholeMonth(month) : AgendaSelection.Coming(at.Today);
        var selection = days with
        {
            Part = AgendaPart.Activities,
            Centres = query.Centre is { } centre ? [centre] : [],
            Place = near?.Name,
        };
        if (query is not { Network: null, Member: null })
        {
            // This continues the list on the page of a network or member, which has weekly offerings too.
            Selection owners = new()
            {
                Networks = query.Network is { } network ? [network] : [],
                Members = query.Member is { } member ? [member] : [],
            };
            selection = selection with { Selection = owners, Part = days.Part, IsFirstOfEach = true };
        }

        var isPast = query is { IsPast: true, Month: null };
        var found = isPast
            ? await grains.AgendaQueries.Held(selection, query.After, PageSize, cancellation)
            : await grains.AgendaQueries.Read(selection, query.After, PageSize, cancellation);
        var place = query.Place is { } wanted ? $"sted={Uri.EscapeDataString(wanted)}&" : "";
        var more = found.Next is { } next
            ? $"{at.Links.Activities}?{query.WithoutPosition}{place}etter={next.Write()}"
            : null;
        DateTime first = new(at.Today.Year, at.Today.Month, 1);
        ImmutableArray<DateTime> months =
        [
            .. Enumerable.Range(0, MonthsAhead).Select(first.AddMonths).Append(query.Month ?? first).Distinct().Order(),
        ];
        return await renderer.Render<ActivitiesPage>(
            at,
            new ShownActivities(
                query,
                at.Centres,
                near,
                months,
                isPast ? DateOnly.MinValue : days.From,
                found.Items,
                more,
                query.After is not null
            )
        );
    }

    private async Task<Outcome<SitePage>> One(SiteContext at, ActivityId id, CancellationToken cancellation)
    {
        var days = await grains.AgendaQueries.OfActivity(id, cancellation);
        if (!days.Succeeded)
        {
            return days.Refusal;
        }

        var next = days.Value.FirstOrDefault(it => it.Ends > at.Now) ?? days.Value[^1];
        var activity = next.Activity!;
        var pictures = activity.Profile.Picture is { } picture
            ? await grains.PictureQueries.Find([picture], cancellation)
            : [];
        var offering = activity.Profile.Offering is { } weekly
            ? (await grains.Offering(weekly).Get(Caller.Public, cancellation)).Value
            : null;
        var doors = await grains.DoorQueries.Some(next.Centres, at.Now, cancellation);
        ShownActivity shown = new(next, days.Value, doors, pictures.FirstOrDefault(), offering);
        if (activity.State == ActivityState.Reported)
        {
            var minutes = await grains.Proceedings(id).Get(Caller.Public, PartId.Minutes, version: null, cancellation);
            shown = shown with { Minutes = minutes.Value };
        }

        var rendered = await renderer.Render<ActivityPage>(at, shown);
        var page = rendered.RightUntilChange(doors.AsSpan());

        // Never cached: a fast answer would show that somebody else has just opened the link.
        if (activity.IsUnlisted)
        {
            return page with { RightUntil = DateTimeOffset.MinValue };
        }

        var closes = activity.SignUpCloses;
        var closesFirst = closes > at.Now && (page.RightUntil is null || closes < page.RightUntil);
        return closesFirst ? page with { RightUntil = closes } : page;
    }

    private static AgendaSelection WholeMonth(DateTime month)
    {
        var first = DateOnly.FromDateTime(month);
        var last = first.AddMonths(1).AddDays(-1);
        return new(first, last) { WithRoughTimes = true };
    }
}
