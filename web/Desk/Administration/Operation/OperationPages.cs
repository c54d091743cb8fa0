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
/// <param name="Sessions">The operator's own sessions.</param>
/// <param name="InstallationHealth">The state of the installation.</param>
public sealed record OperationModel(
    ImmutableArray<CentreSetup> Centres,
    ImmutableArray<KeyView> Sessions,
    StatusModel InstallationHealth
)
{
    /// <summary>True if the operator has a passkey on any device.</summary>
    public bool HasPasskey => Sessions.Any(it => it.Request.Purpose == KeyPurpose.Passkey);

    /// <summary>True if a centre that is not closed coordinates the national network.</summary>
    public bool HasCoordinator { get; init; }

    /// <summary>True while an example centre exists.</summary>
    public bool IsDemo { get; init; }
}

/// <summary>The state of the installation, as the operators' page shows it.</summary>
/// <param name="Status">The same as in the API.</param>
/// <param name="ServesDashboard">True if this gateway serves Orleans' dashboard.</param>
/// <param name="ProxyFaults">What this gateway has lately found wrong with the reverse proxy.</param>
public sealed record StatusModel(
    InstallationStatus Status,
    bool ServesDashboard,
    ImmutableArray<ProxyFault> ProxyFaults
)
{
    /// <summary>The troubles of the installation and of this gateway, and announced ones, urgent ones first.</summary>
    public ImmutableArray<TroubleKind> Troubles
    {
        get
        {
            TroubleKind[] ofGateway = ProxyFaults.IsEmpty ? [] : [TroubleKind.ProxyMisconfigured];
            var announced = Status.Notice?.Kinds ?? [];
            return [.. Status.Troubles.Union(ofGateway).Union(announced).OrderByDescending(IsUrgent)];
        }
    }

    /// <summary>True for a trouble that fails the overall health check now.</summary>
    public bool IsUrgent(TroubleKind trouble) => trouble.IsUrgent() && Status.Troubles.Contains(trouble);
}

/// <summary>The operators' pages for the status, the API keys and their own devices.</summary>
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
            new("allKeysPage", "GET", OperationPaths.Keys, Role.Operator, ShowKeys),
            new("operatorDevicesPage", "GET", OperationPaths.Devices, Role.Operator, ShowDevices),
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
        var site = request.Context.Site;
        var centres = await CentreSetup.LoadForCentres(grains, request.By, site.Centres, cancellation);
        var coordinators = site.NationalNetwork is { } national
            ? await NetworkSetupPages.LoadCurrentMembers(
                grains,
                national.Id,
                NetworkSetupPages.Coordinator,
                cancellation
            )
            : [];
        OperationModel installation = new(
            centres,
            await grains.KeyQueries.ListSessions(request.By, cancellation),
            await LoadStatus(request.By, cancellation)
        )
        {
            HasCoordinator = coordinators.Any(coordinator =>
                site.Centres.Any(centre => centre.Id == coordinator.Member)
            ),
            IsDemo = site.Centres.Any(it => site.IsExampleCentre(it.Id)),
        };
        return await renderer.RenderDeskPage<OperationPage>(request.Context, installation);
    }

    private async Task<DeskResponse> ShowStatusDuringOutage(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<OutagePage>(request.Context, await LoadStatus(request.By, cancellation));

    private async Task<StatusModel> LoadStatus(Caller by, CancellationToken cancellation) =>
        new((await grains.StatusQueries.GetStatus(by, cancellation)).Value!, dashboard.IsOn, proxyFaults.RecentFaults);

    private async Task<DeskResponse> ShowKeys(DeskRequest request, CancellationToken cancellation)
    {
        var keys = await CentreSetup.LoadAllKeys(grains, request.By, cancellation);
        var valid = ValidProgramKeys(keys, request.Context.Site.Now);
        return await renderer.RenderDeskPage<AllKeysPage>(request.Context, valid);
    }

    private async Task<DeskResponse> ShowDevices(DeskRequest request, CancellationToken cancellation)
    {
        var sessions = await grains.KeyQueries.ListSessions(request.By, cancellation);
        return await renderer.RenderDeskPage<OperatorDevicesPage>(request.Context, sessions);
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
            return await ShowKeys(request.WithError(revoked.Refusal), cancellation);
        }

        if (id == request.By.Key)
        {
            return DeskResponse.Redirect(DeskLinks.SignIn, SignInMessages.SignedOut) with
            {
                EndedSessions = [.. request.BrowserSessions.Where(session => session.Organisation is null)],
            };
        }

        var list = revoked.Value.Request.Purpose is null ? OperationPaths.Keys : OperationPaths.Devices;
        return DeskResponse.Redirect(list, OperationMessages.AccessRevoked);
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
