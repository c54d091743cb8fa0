using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The model of the operators' page.</summary>
/// <param name="Centres">The centres that are not closed.</param>
/// <param name="ApiKeys">The valid API keys of machine clients.</param>
/// <param name="Sessions">The operator's own sessions.</param>
/// <param name="InstallationHealth">The state of the installation.</param>
public sealed record OperationModel(
    ImmutableArray<CentreSetup> Centres,
    ImmutableArray<KeyView> ApiKeys,
    ImmutableArray<KeyView> Sessions,
    StatusModel InstallationHealth
)
{
    /// <summary>True if the operator has a passkey on any device.</summary>
    public bool HasPasskey => Sessions.Any(it => it.Request.Purpose == KeyPurpose.Passkey);

    /// <summary>True if a centre that is not closed coordinates the national network.</summary>
    public bool HasCoordinator { get; init; }

    /// <summary>The id of the centre that is being added, until the operator has seen it.</summary>
    public string? ProposedCentreId { get; init; }

    /// <summary>The same for a member organisation.</summary>
    public string? ProposedOrganisationId { get; init; }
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
    OrleansDashboardSetting dashboard,
    ProxyFaults proxyFaults,
    Passkeys passkeys
) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("operationPage", "GET", DeskLinks.Operation, Role.Operator, ShowOperatorsPage)
            {
                OutageHandler = ShowStatusDuringOutage,
            },
            new("addCentre", "POST", OperationPaths.Centres, Role.Operator, AddCentre),
            new("addOrganisation", "POST", OperationPaths.Organisations, Role.Operator, AddOrganisation),
            new("revokeKey", "POST", OperationPaths.RevokeKey(new("{id}")), Role.Operator, RevokeKey),
            new(
                "askToMakeOperatorPasskey",
                "POST",
                OperationPaths.PasskeyChallenge,
                Role.Operator,
                BeginPasskeyRegistration
            )
            {
                NeedsRecentSignIn = true,
            },
            new("addOperatorPasskey", "POST", OperationPaths.Passkey, Role.Operator, AddPasskey)
            {
                NeedsRecentSignIn = true,
            },
        ];

    private async Task<DeskResponse> ShowOperatorsPage(DeskRequest request, CancellationToken cancellation)
    {
        // Earlier releases had the form for closing at this address.
        if (OrganisationId.TryFrom(request.Query["legg-ned"], out var closing))
        {
            return DeskResponse.Redirect(SetupPaths.Centre(closing));
        }

        var site = request.Context.Site;
        var keys = await CentreSetup.LoadAllKeys(grains, request.By, cancellation);
        var centres = await Task.WhenAll(
            site.Centres.Select(centre => CentreSetup.LoadForCentre(grains, request.By, centre, keys, cancellation))
        );
        var coordinators = site.NationalNetwork is { } national
            ? await NetworkSetupPages.LoadCurrentMembers(
                grains,
                national.Id,
                NetworkSetupPages.Coordinator,
                cancellation
            )
            : [];
        OperationModel installation = new(
            [.. centres],
            ValidProgramKeys(keys, site.Now),
            await grains.KeyQueries.Sessions(request.By, cancellation),
            await LoadStatus(request.By, cancellation)
        )
        {
            HasCoordinator = coordinators.Any(coordinator =>
                site.Centres.Any(centre => centre.Id == coordinator.Member)
            ),
            ProposedCentreId = request.HasField("navn") ? ProposeId(request, "navn") : null,
            ProposedOrganisationId = request.HasField("organisasjon") ? ProposeId(request, "organisasjon") : null,
        };
        return await renderer.RenderDeskPage<OperationPage>(request.Context, installation);
    }

    private async Task<DeskResponse> ShowStatusDuringOutage(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<OutagePage>(request.Context, await LoadStatus(request.By, cancellation));

    private async Task<StatusModel> LoadStatus(Caller by, CancellationToken cancellation) =>
        new((await grains.StatusQueries.Read(by, cancellation)).Value!, dashboard.IsOn, proxyFaults.RecentFaults);

    /// <summary>
    /// The typed id of a new organisation or network, or else one derived from its name. It is permanent, so the
    /// operator sees it first.
    /// </summary>
    public static string ProposeId(DeskRequest request, string name) =>
        request.ReadLineOrNull("adresse", 64) ?? SiteLinks.Slugify(request.ReadLine(name, 200));

    /// <summary>Adds a centre after the operator has seen its id.</summary>
    private async Task<DeskResponse> AddCentre(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.ReadLine("navn", 200);
        if (!OrganisationId.TryFrom(ProposeId(request, "navn"), out var id))
        {
            return await ShowOperatorsPage(request.WithError(request.Context.Words.NameNeedsLetters), cancellation);
        }

        if (!request.HasField("adresse"))
        {
            return await ShowOperatorsPage(request.WithError(request.Context.Words.CheckTheAddress), cancellation);
        }

        CentreProfile profile = new(
            Kind: request.HasField("regionalt") ? CentreKind.Regional : CentreKind.Local,
            Name: name,
            Summary: null,
            Place: null,
            Region: null,
            Site: null,
            Departments: [],
            Values: [],
            Board: null
        );
        var made = await grains.Centre(id).Put(request.CreateCommand(expected: 0), profile, cancellation);
        return made.Succeeded
            ? DeskResponse.Redirect(DeskLinks.Of(id).Colleagues, OperationMessages.CentreAdded)
            : await ShowOperatorsPage(request.WithError(made.Refusal), cancellation);
    }

    /// <summary>Adds a member organisation, which can participate in responses.</summary>
    private async Task<DeskResponse> AddOrganisation(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.ReadLine("organisasjon", 200);
        if (!OrganisationId.TryFrom(ProposeId(request, "organisasjon"), out var id))
        {
            return await ShowOperatorsPage(request.WithError(request.Context.Words.NameNeedsLetters), cancellation);
        }

        if (!request.HasField("adresse"))
        {
            return await ShowOperatorsPage(request.WithError(request.Context.Words.CheckTheAddress), cancellation);
        }

        if (request.Context.Site.OrganisationNames.Values.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return await ShowOperatorsPage(
                request.WithError(request.Context.Words.RefusalMessageFor("precondition.exists")),
                cancellation
            );
        }

        var chosen = request.ReadText("slag");
        var kind = request.Context.Words.OrganisationKinds.Any(it => it.Kind == chosen) ? chosen : "ngo";
        var made = await grains
            .Member(id)
            .Put(
                request.CreateCommand(expected: 0),
                new MemberProfile(kind, name, request.ReadLineOrNull("nummer", 20), null),
                cancellation
            );
        return made.Succeeded
            ? DeskResponse.Redirect(DeskLinks.Of(id).Colleagues, OperationMessages.OrganisationAdded)
            : await ShowOperatorsPage(request.WithError(made.Refusal), cancellation);
    }

    private async Task<DeskResponse> BeginPasskeyRegistration(DeskRequest request, CancellationToken cancellation) =>
        DeskResponse.FromPasskeyChallenge(
            await passkeys.BeginRegistration(request, request.Context.Words.RoleLabel(Role.Operator), cancellation)
        );

    private async Task<DeskResponse> AddPasskey(DeskRequest request, CancellationToken cancellation) =>
        await passkeys.CompleteRegistration(request, cancellation) is null
            ? await ShowOperatorsPage(request.WithError(request.Context.Words.NoPasskey), cancellation)
            : DeskResponse.Redirect(DeskLinks.Operation, AccountMessages.PasskeySaved);

    /// <summary>Revokes an API key, a session or a passkey.</summary>
    private async Task<DeskResponse> RevokeKey(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<KeyId>() is not { } id)
        {
            return DeskResponse.Redirect(DeskLinks.Operation);
        }

        var revoked = await grains.ApiKey(id).Revoke(request.CreateCommand(), cancellation);
        if (!revoked.Succeeded)
        {
            return await ShowOperatorsPage(request.WithError(revoked.Refusal), cancellation);
        }

        if (id == request.By.Key)
        {
            return DeskResponse.Redirect(DeskLinks.SignIn, SignInMessages.SignedOut) with
            {
                EndedSessions = [.. request.BrowserSessions.Where(session => session.Organisation is null)],
            };
        }

        return DeskResponse.Redirect(DeskLinks.Operation, OperationMessages.AccessRevoked);
    }

    private static ImmutableArray<KeyView> ValidProgramKeys(ImmutableArray<KeyView> keys, DateTimeOffset now) =>
        [
            .. keys.Where(key =>
                    key is { Request.Purpose: null, Revoked: null }
                    && !(key.Request.Expires <= now)
                    && !(key.Retires <= now)
                )
                .OrderByDescending(key => key.LastUsed),
        ];
}
