using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.Words;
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
    /// <summary>True if the operator has a passkey on any device.</summary>
    public bool HasPasskey => Sessions.Any(it => it.Request.Purpose == KeyPurpose.Passkey);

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
    ProxyFaults proxyFaults,
    Passkeys passkeys
) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("operationPage", "GET", DeskLinks.Operation, Role.Operator, Show) { InOutage = ShowStatus },
            new("addCentre", "POST", OperationPaths.Centres, Role.Operator, AddCentre),
            new("addOrganisation", "POST", OperationPaths.Organisations, Role.Operator, AddOrganisation),
            new("revokeKey", "POST", OperationPaths.Key(new("{id}")), Role.Operator, RevokeKey),
            new("askToMakeOperatorPasskey", "POST", OperationPaths.PasskeyChallenge, Role.Operator, AskForPasskey)
            {
                NeedsRecentSignIn = true,
            },
            new("addOperatorPasskey", "POST", OperationPaths.Passkey, Role.Operator, AddPasskey)
            {
                NeedsRecentSignIn = true,
            },
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        // Earlier releases had the form for closing at this address.
        if (OrganisationId.TryFrom(request.Query["legg-ned"], out var closing))
        {
            return DeskResponse.To(SetupPaths.Centre(closing));
        }

        var site = request.At.Site;
        var keys = await CentreSetup.AllKeys(grains, request.By, cancellation);
        var centres = await Task.WhenAll(
            site.Centres.Select(centre => CentreSetup.Read(grains, request.By, centre, keys, cancellation))
        );
        var coordinators = site.NationalNetwork is { } national
            ? await NetworkSetupPages.MembersOf(grains, national.Id, NetworkSetupPages.Coordinator, cancellation)
            : [];
        OperationModel installation = new(
            [.. centres],
            OfPrograms(keys, site.Now),
            await grains.KeyQueries.Sessions(request.By, cancellation),
            await Status(request.By, cancellation)
        )
        {
            HasCoordinator = coordinators.Any(coordinator =>
                site.Centres.Any(centre => centre.Id == coordinator.Member)
            ),
            NewCentre = request.Has("navn") ? IdFor(request, "navn") : null,
            NewOrganisation = request.Has("organisasjon") ? IdFor(request, "organisasjon") : null,
        };
        return await renderer.Desk<OperationPage>(request.At, installation);
    }

    private async Task<DeskResponse> ShowStatus(DeskRequest request, CancellationToken cancellation) =>
        await renderer.Desk<OutagePage>(request.At, await Status(request.By, cancellation));

    private async Task<StatusModel> Status(Caller by, CancellationToken cancellation) =>
        new((await grains.StatusQueries.Read(by, cancellation)).Value!, dashboard.IsOn, proxyFaults.Recent);

    /// <summary>The typed id of a new organisation or network, or else one derived from its name. It is permanent, so the operator sees it first.</summary>
    public static string IdFor(DeskRequest request, string name) =>
        request.LineOrNull("adresse", 64) ?? SiteLinks.Slug(request.Line(name, 200));

    /// <summary>Adds a centre after the operator has seen its id.</summary>
    private async Task<DeskResponse> AddCentre(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.Line("navn", 200);
        if (!OrganisationId.TryFrom(IdFor(request, "navn"), out var id))
        {
            return await Show(request.With(request.At.Words.NameNeedsLetters), cancellation);
        }

        if (!request.Has("adresse"))
        {
            return await Show(request.With(request.At.Words.CheckTheAddress), cancellation);
        }

        CentreProfile profile = new(
            Kind: request.Has("regionalt") ? CentreKind.Regional : CentreKind.Local,
            Name: name,
            Summary: null,
            Place: null,
            Region: null,
            Site: null,
            Departments: [],
            Values: [],
            Board: null
        );
        var made = await grains.Centre(id).Put(request.Command(expected: 0), profile, cancellation);
        return made.Succeeded
            ? DeskResponse.To(DeskLinks.Of(id).Colleagues, SharedMessages.Saved)
            : await Show(request.With(made.Refusal), cancellation);
    }

    /// <summary>Adds a member organisation, which can participate in responses.</summary>
    private async Task<DeskResponse> AddOrganisation(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.Line("organisasjon", 200);
        if (!OrganisationId.TryFrom(IdFor(request, "organisasjon"), out var id))
        {
            return await Show(request.With(request.At.Words.NameNeedsLetters), cancellation);
        }

        if (!request.Has("adresse"))
        {
            return await Show(request.With(request.At.Words.CheckTheAddress), cancellation);
        }

        if (request.At.Site.Names.Values.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return await Show(request.With(request.At.Words.RefusalOf("precondition.exists")), cancellation);
        }

        var chosen = request.Text("slag");
        var kind = request.At.Words.OrganisationKinds.Any(it => it.Kind == chosen) ? chosen : "ngo";
        var made = await grains
            .Member(id)
            .Put(request.Command(expected: 0), new(kind, name, request.LineOrNull("nummer", 20), null), cancellation);
        return made.Succeeded
            ? DeskResponse.To(DeskLinks.Of(id).Colleagues, SharedMessages.Saved)
            : await Show(request.With(made.Refusal), cancellation);
    }

    private async Task<DeskResponse> AskForPasskey(DeskRequest request, CancellationToken cancellation) =>
        DeskResponse.Of(await passkeys.AskToMake(request, request.At.Words.MayDo(Role.Operator), cancellation));

    private async Task<DeskResponse> AddPasskey(DeskRequest request, CancellationToken cancellation) =>
        await passkeys.Keep(request, cancellation) is null
            ? await Show(request.With(request.At.Words.NoPasskey), cancellation)
            : DeskResponse.To(DeskLinks.Operation, AccountMessages.PasskeySaved);

    /// <summary>Revokes an API key, a session or a passkey.</summary>
    private async Task<DeskResponse> RevokeKey(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<KeyId>() is not { } id)
        {
            return DeskResponse.To(DeskLinks.Operation);
        }

        var revoked = await grains.ApiKey(id).Revoke(request.Command(), cancellation);
        if (!revoked.Succeeded)
        {
            return await Show(request.With(revoked.Refusal), cancellation);
        }

        if (id == request.By.Key)
        {
            return DeskResponse.To(DeskLinks.SignIn, SignInMessages.SignedOut) with
            {
                Ended = [.. request.Sessions.Where(session => session.Organisation is null)],
            };
        }

        return DeskResponse.To(DeskLinks.Operation, SharedMessages.Saved);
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
