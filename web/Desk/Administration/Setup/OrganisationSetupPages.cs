using NetworkBackend.Centres;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The model of the operators' list of centres.</summary>
/// <param name="Centres">The centres that are not closed.</param>
/// <param name="ProposedId">The id of the centre that is being added, until the operator has seen it.</param>
public sealed record AllCentresModel(ImmutableArray<CentreSetup> Centres, string? ProposedId);

/// <summary>Lists and adds centres and member organisations, for operators.</summary>
internal sealed class OrganisationSetupPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("allCentresPage", "GET", OperationPaths.Centres, Role.Operator, ShowCentres),
            new("allMembersPage", "GET", OperationPaths.Organisations, Role.Operator, (request, _) =>
                ShowMembers(request)
            ),
            new("addCentre", "POST", OperationPaths.Centres, Role.Operator, AddCentre),
            new("addOrganisation", "POST", OperationPaths.Organisations, Role.Operator, AddOrganisation),
        ];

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
            return await ShowCentres(request.WithError(request.Context.Words.NameNeedsLetters), cancellation);
        }

        if (!request.HasField("adresse"))
        {
            return await ShowCentres(request.WithError(request.Context.Words.CheckTheAddress), cancellation);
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
        var made = await grains.Centre(id).SaveProfile(request.CreateCommand(expected: 0), profile, cancellation);
        return made.Succeeded
            ? DeskResponse.Redirect(DeskLinks.Of(id).Colleagues, OperationMessages.CentreAdded)
            : await ShowCentres(request.WithError(made.Refusal), cancellation);
    }

    /// <summary>Adds a member organisation, which can participate in responses.</summary>
    private async Task<DeskResponse> AddOrganisation(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.ReadLine("organisasjon", 200);
        if (!OrganisationId.TryFrom(ProposeId(request, "organisasjon"), out var id))
        {
            return await ShowMembers(request.WithError(request.Context.Words.NameNeedsLetters));
        }

        if (!request.HasField("adresse"))
        {
            return await ShowMembers(request.WithError(request.Context.Words.CheckTheAddress));
        }

        if (request.Context.Site.OrganisationNames.Values.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return await ShowMembers(request.WithError(request.Context.Words.RefusalMessageFor("precondition.exists")));
        }

        var chosen = request.ReadText("slag");
        var kind = request.Context.Words.OrganisationKinds.Any(it => it.Kind == chosen) ? chosen : "ngo";
        var made = await grains
            .Member(id)
            .SaveProfile(
                request.CreateCommand(expected: 0),
                new MemberProfile(kind, name, request.ReadLineOrNull("nummer", 20), null),
                cancellation
            );
        return made.Succeeded
            ? DeskResponse.Redirect(DeskLinks.Of(id).Colleagues, OperationMessages.OrganisationAdded)
            : await ShowMembers(request.WithError(made.Refusal));
    }

    private async Task<DeskResponse> ShowCentres(DeskRequest request, CancellationToken cancellation)
    {
        var centres = await CentreSetup.LoadForCentres(grains, request.By, request.Context.Site.Centres, cancellation);
        AllCentresModel model = new(centres, request.HasField("navn") ? ProposeId(request, "navn") : null);
        return await renderer.RenderDeskPage<AllCentresPage>(request.Context, model);
    }

    private async Task<DeskResponse> ShowMembers(DeskRequest request) =>
        await renderer.RenderDeskPage<AllMembersPage>(request.Context, ProposeId(request, "organisasjon"));
}
