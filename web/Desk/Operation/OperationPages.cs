using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The model of the operators' page.</summary>
/// <param name="Centres">The centres that are not closed.</param>
/// <param name="Keys">The valid API keys of machine clients.</param>
/// <param name="Sessions">The operator's own sessions.</param>
/// <param name="Servers">The state of the installation.</param>
public sealed record OperationModel(
    ImmutableArray<CentreSetup> Centres,
    ImmutableArray<KeyView> Keys,
    ImmutableArray<KeyView> Sessions,
    StatusModel Servers
)
{
    /// <summary>True if a centre that is not closed coordinates the national network.</summary>
    public bool HasCoordinator { get; init; }

    /// <summary>The id of the centre that is being added, until the operator has seen it.</summary>
    public string? NewCentre { get; init; }

    /// <summary>The same for a member organisation.</summary>
    public string? NewOrganisation { get; init; }
}

/// <summary>The state of the installation, as the operators' page shows it.</summary>
/// <param name="Status">The same as in the API.</param>
/// <param name="ServesDashboard">True if this gateway serves Orleans' dashboard.</param>
/// <param name="ProxyFaults">What this gateway has lately found wrong with the reverse proxy.</param>
public sealed record StatusModel(
    InstallationStatus Status,
    bool ServesDashboard,
    ImmutableArray<ProxyFault> ProxyFaults
);

/// <summary>The operators' page.</summary>
internal sealed class OperationPages(
    IGrainFactory grains,
    PageRenderer renderer,
    DashboardMode dashboard,
    ProxyFaults proxyFaults
) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("operationPage", "GET", "/drift", Role.Operator, Show) { InOutage = ShowStatus },
            new("addCentre", "POST", "/drift/sentre", Role.Operator, AddCentre),
            new("addOrganisation", "POST", "/drift/organisasjoner", Role.Operator, AddOrganisation),
            new("revokeKey", "POST", "/drift/nokler/{id}", Role.Operator, RevokeKey),
        ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        // Earlier releases had the form for closing at this address.
        if (OrganisationId.TryFrom(it.Query["legg-ned"], out var closing))
        {
            return DeskResponse.To(CentreSetupPages.AddressOf(closing));
        }

        var site = it.At.Site;
        var keys = await CentreSetup.AllKeys(grains, it.By, cancellation);
        var centres = await Task.WhenAll(
            site.Centres.Select(centre => CentreSetup.Read(grains, it.By, centre, keys, cancellation))
        );
        var coordinators = site.NationalNetwork is { } national
            ? await NetworkSetupPages.MembersOf(grains, national.Id, NetworkSetupPages.Coordinator, cancellation)
            : [];
        OperationModel installation = new(
            [.. centres],
            OfPrograms(keys, site.Now),
            await grains.KeyQueries.Sessions(it.By, cancellation),
            await Status(it.By, cancellation)
        )
        {
            HasCoordinator = coordinators.Any(coordinator =>
                site.Centres.Any(centre => centre.Id == coordinator.Member)
            ),
            NewCentre = it.Has("navn") ? IdFor(it, "navn") : null,
            NewOrganisation = it.Has("organisasjon") ? IdFor(it, "organisasjon") : null,
        };
        return await renderer.Desk<OperationPage>(it.At, installation);
    }

    private async Task<DeskResponse> ShowStatus(DeskRequest it, CancellationToken cancellation) =>
        await renderer.Desk<OutagePage>(it.At, await Status(it.By, cancellation));

    private async Task<StatusModel> Status(Caller by, CancellationToken cancellation) =>
        new((await grains.StatusQueries.Read(by, cancellation)).Value!, dashboard.IsOn, proxyFaults.Recent);

    /// <summary>The typed id of a new organisation or network, or else one derived from its name. It is permanent, so the operator sees it first.</summary>
    public static string IdFor(DeskRequest it, string name) =>
        it.LineOrNull("adresse", 64) ?? SiteLinks.Slug(it.Line(name, 200));

    /// <summary>Adds a centre after the operator has seen its id.</summary>
    private async Task<DeskResponse> AddCentre(DeskRequest it, CancellationToken cancellation)
    {
        var name = it.Line("navn", 200);
        if (!OrganisationId.TryFrom(IdFor(it, "navn"), out var id))
        {
            return await Show(it.With(it.At.Words.NameNeedsLetters), cancellation);
        }

        if (!it.Has("adresse"))
        {
            return await Show(it.With(it.At.Words.CheckTheAddress), cancellation);
        }

        CentreProfile profile = new(
            Kind: it.Has("regionalt") ? CentreKind.Regional : CentreKind.Local,
            Name: name,
            Summary: null,
            Place: null,
            Region: null,
            Site: null,
            Departments: [],
            Values: [],
            Board: null
        );
        var made = await grains.Centre(id).Put(it.Command(expected: 0), profile, cancellation);
        return made.Succeeded
            ? DeskResponse.To($"/desk/{id}/kolleger", "lagret")
            : await Show(it.With(made.Refusal), cancellation);
    }

    /// <summary>Adds a member organisation, which can participate in responses.</summary>
    private async Task<DeskResponse> AddOrganisation(DeskRequest it, CancellationToken cancellation)
    {
        var name = it.Line("organisasjon", 200);
        if (!OrganisationId.TryFrom(IdFor(it, "organisasjon"), out var id))
        {
            return await Show(it.With(it.At.Words.NameNeedsLetters), cancellation);
        }

        if (!it.Has("adresse"))
        {
            return await Show(it.With(it.At.Words.CheckTheAddress), cancellation);
        }

        if (it.At.Site.Names.Values.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return await Show(it.With(it.At.Words.RefusalOf("precondition.exists")), cancellation);
        }

        var kind =
            it.Text("slag") is var chosen && it.At.Words.OrganisationKinds.Any(it => it.Kind == chosen)
                ? chosen
                : "ngo";
        var made = await grains
            .Member(id)
            .Put(it.Command(expected: 0), new(kind, name, it.LineOrNull("nummer", 20), null), cancellation);
        return made.Succeeded
            ? DeskResponse.To($"/desk/{id}/kolleger", "lagret")
            : await Show(it.With(made.Refusal), cancellation);
    }

    /// <summary>Revokes an API key or a session.</summary>
    private async Task<DeskResponse> RevokeKey(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<KeyId>() is not { } id)
        {
            return DeskResponse.To(DeskLinks.Operation);
        }

        var revoked = await grains.ApiKey(id).Revoke(it.Command(), cancellation);
        return !revoked.Succeeded ? await Show(it.With(revoked.Refusal), cancellation)
            : id == it.By.Key
                ? DeskResponse.To(DeskLinks.SignIn, "ute") with
                {
                    Ended = [.. it.Sessions.Where(session => session.Organisation is null)],
                }
            : DeskResponse.To(DeskLinks.Operation, "lagret");
    }

    private static ImmutableArray<KeyView> OfPrograms(ImmutableArray<KeyView> keys, DateTimeOffset now) =>
        [
            .. keys.Where(key =>
                    key is { Request.Purpose: null, Revoked: null }
                    && !(key.Request.Expires <= now)
                    && !(key.Retires <= now)
                )
                .OrderByDescending(key => key.LastUsed),
        ];
}
