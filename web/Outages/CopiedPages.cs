using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Front;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpenDoors;

namespace NetworkBackend.Web.Outages;

/// <summary>The pages that say where to go.</summary>
internal enum CopiedPageKind
{
    Front,
    Centres,
    Centre,
}

/// <summary>
/// Renders the pages with doors from a <see cref="DoorCopy"/>, without a call to a grain. They have no news, activities, pictures or descriptions, because
/// any of those may have been withdrawn. Thread-safe.
/// </summary>
internal sealed class CopiedPages(PageRenderer renderer) : ISingleton
{
    /// <summary>The kind of page at a path with its language prefix; null if the copy cannot show it.</summary>
    public static CopiedPageKind? KindOf(DoorCopy copy, string path) =>
        Site.Split(path).Path switch
        {
            "/" => CopiedPageKind.Front,
            "/sentre" => CopiedPageKind.Centres,
            var other => CentreAt(copy, other) is null ? null : CopiedPageKind.Centre,
        };

    /// <summary>Renders a page that has a <see cref="KindOf"/>.</summary>
    /// <param name="copy">The data.</param>
    /// <param name="path">The path, with the language prefix.</param>
    /// <param name="query">The parsed query string.</param>
    /// <param name="host">The public scheme and host.</param>
    public Task<SitePage> Render(DoorCopy copy, string path, PageQuery query, string host, DateTimeOffset now)
    {
        var (words, here) = Site.Split(path);
        var known = copy.Directory;
        SiteContext at = new(words, host, here, now)
        {
            Chosen = query.Chosen,
            Outage = new(copy.Confirmed, copy.IsOld(now)),
            IsSandbox = known.IsSandbox,
            Names = known.Names,
            Centres = known.Centres,
            ClosedCentres = known.ClosedCentres,
            Networks = known.Networks,
        };
        return KindOf(copy, path) switch
        {
            CopiedPageKind.Front => renderer.Render<FrontPage>(
                at,
                new ShownFront(
                    DoorsOnPages.Split(copy.Doors(now)).ToVisit,
                    Soon: [],
                    First: null,
                    Others: [],
                    Consultations: []
                )
            ),
            CopiedPageKind.Centres => All(copy, at, query.Place),
            _ => One(copy, at, CentreAt(copy, here)!),
        };
    }

    private static CentreView? CentreAt(DoorCopy copy, string path) =>
        path.Split('/') is ["", "sentre", var centre] && OrganisationId.TryFrom(centre, out var id)
            ? copy.Centre(id)
            : null;

    /// <summary>The help words cannot be asked, so everybody who may have typed one gets the help numbers first.</summary>
    private Task<SitePage> All(DoorCopy copy, SiteContext at, string? place)
    {
        var near = place is null ? null : copy.Near(place, at.Now);
        return renderer.Render<CentresPage>(
            at,
            new ShownCentres(place, near, near?.Doors ?? copy.Doors(at.Now))
            {
                HasHelpFirst = DoorsOnPages.MayAskForHelp(place, near),
            }
        );
    }

    private Task<SitePage> One(DoorCopy copy, SiteContext at, CentreView centre)
    {
        if (centre.Closing is not null)
        {
            return renderer.Render<ClosedCentrePage>(
                at,
                new ClosedCentre(centre, DoorsOnPages.AnsweringNow(copy.Doors(at.Now)), News: [])
            );
        }

        AgendaPage nothing = new(Items: [], Next: null, Place: null, AnyTime: []);
        return renderer.Render<CentrePage>(
            at,
            new ShownCentre(
                centre with
                {
                    Profile = centre.Profile with { Summary = null },
                },
                copy.Of(centre.Id, at),
                News: [],
                nothing,
                Picture: null,
                Pages: []
            )
        );
    }
}
