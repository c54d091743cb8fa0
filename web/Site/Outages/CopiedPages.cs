using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Front;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Outages;

/// <summary>The pages that say where to go.</summary>
internal enum OutagePageKind
{
    Front,
    Centres,
    Centre,
}

/// <summary>
/// Renders the pages with centres' opening statuses from a <see cref="OpeningHoursSnapshot"/>, without a call to a
/// grain. They have no news, activities, pictures or descriptions, because any of those may have been withdrawn.
/// Thread-safe.
/// </summary>
internal sealed class CopiedPages(PageRenderer renderer) : ISingleton
{
    /// <summary>The kind of page at a path with its language prefix; null if the copy cannot show it.</summary>
    public static OutagePageKind? PageKindAtPath(OpeningHoursSnapshot snapshot, string path) =>
        Site.SplitLanguagePrefix(path).Path switch
        {
            "/" => OutagePageKind.Front,
            "/sentre" => OutagePageKind.Centres,
            var other => FindCentreByPath(snapshot, other) is null ? null : OutagePageKind.Centre,
        };

    /// <summary>Renders a page that has a <see cref="PageKindAtPath"/>.</summary>
    /// <param name="snapshot">The data.</param>
    /// <param name="path">The path, with the language prefix.</param>
    /// <param name="query">The parsed query string.</param>
    /// <param name="host">The public scheme and host.</param>
    public Task<SitePage> RenderFromSnapshot(
        OpeningHoursSnapshot snapshot,
        string path,
        PageQuery query,
        string host,
        DateTimeOffset now
    )
    {
        var (words, here) = Site.SplitLanguagePrefix(path);
        var known = snapshot.ContextWithNames;
        SiteContext at = new(words, host, here, now)
        {
            FilterQuery = query.Chosen,
            Outage = new(snapshot.ConfirmedAt, snapshot.IsTooOldToTrust(now)),
            IsSandbox = known.IsSandbox,
            OrganisationNames = known.OrganisationNames,
            Centres = known.Centres,
            ClosedCentres = known.ClosedCentres,
            Networks = known.Networks,
        };
        return PageKindAtPath(snapshot, path) switch
        {
            OutagePageKind.Front => renderer.RenderSitePage<FrontPage>(
                at,
                new FrontPageModel(
                    OpenCentresOnPages.SplitByVisitOrCall(snapshot.CentreStatusesAt(now)).ToVisit,
                    Upcoming: new(Items: [], Next: null, Place: null, AnyTime: []),
                    LeadStory: null,
                    OtherStories: [],
                    Consultations: []
                )
            ),
            OutagePageKind.Centres => RenderCentreList(snapshot, at, query.Place),
            _ => RenderCentre(snapshot, at, FindCentreByPath(snapshot, here)!),
        };
    }

    private static CentreView? FindCentreByPath(OpeningHoursSnapshot snapshot, string path) =>
        path.Split('/') is ["", "sentre", var centre] && OrganisationId.TryFrom(centre, out var id)
            ? snapshot.FindCentre(id)
            : null;

    /// <summary>
    /// The help words cannot be asked, so everybody who may have typed one gets the help numbers first.
    /// </summary>
    private Task<SitePage> RenderCentreList(OpeningHoursSnapshot snapshot, SiteContext at, string? place)
    {
        var nearby = place is null ? null : snapshot.CentresNear(place, at.Now);
        return renderer.RenderSitePage<CentresPage>(
            at,
            new ShownCentres(place, nearby, nearby?.Doors ?? snapshot.CentreStatusesAt(at.Now))
            {
                ShowsHelpFirst = OpenCentresOnPages.IsMoreThanPlaceName(place, nearby),
            }
        );
    }

    private Task<SitePage> RenderCentre(OpeningHoursSnapshot snapshot, SiteContext at, CentreView centre)
    {
        if (centre.Closing is not null)
        {
            return renderer.RenderSitePage<ClosedCentrePage>(
                at,
                new ShownClosedCentre(
                    centre,
                    OpenCentresOnPages.TelephoneOfFirstOpenCentre(snapshot.CentreStatusesAt(at.Now)),
                    LatestNews: []
                )
            );
        }

        AgendaPage emptyPage = new(Items: [], Next: null, Place: null, AnyTime: []);
        return renderer.RenderSitePage<CentrePage>(
            at,
            new ShownCentre(
                centre with
                {
                    Profile = centre.Profile with { Summary = null },
                },
                snapshot.StatusAndHoursOf(centre.Id, at),
                LatestNews: [],
                emptyPage,
                Picture: null,
                Pages: []
            )
        );
    }
}
