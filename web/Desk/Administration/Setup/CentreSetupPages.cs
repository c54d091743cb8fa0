using NetworkBackend.Centres;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The operators' page about one centre: what it lacks, and closing it.</summary>
internal sealed class CentreSetupPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("centreSetupPage", "GET", CentreSetupLinks.Route, Role.Operator, Show),
            new("closeCentre", "POST", CentreSetupLinks.Route.Close, Role.Operator, CloseCentre),
            new("reopenCentre", "POST", CentreSetupLinks.Route.Reopen, Role.Operator, ReopenCentre),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var site = request.Context.Site;
        var id = request.RouteId<OrganisationId>();
        if (site.Centres.Concat(site.ClosedCentres).FirstOrDefault(it => it.Id == id) is not { } centre)
        {
            return DeskResponse.Redirect(OperationPaths.Centres);
        }

        var setups = await CentreSetup.LoadForCentres(grains, request.By, [centre], cancellation);
        return await renderer.RenderDeskPage<CentreSetupPage>(request.Context, setups.Single());
    }

    private Task<DeskResponse> CloseCentre(DeskRequest request, CancellationToken cancellation)
    {
        OrganisationId? successor = OrganisationId.TryFrom(request.ReadLine("etterfolger"), out var chosenOrganisation)
            ? chosenOrganisation
            : null;
        return ChangeCentre(
            request,
            it => it.Close(request.CreateCommand(), successor, cancellation),
            OperationMessages.CentreClosed,
            cancellation
        );
    }

    private Task<DeskResponse> ReopenCentre(DeskRequest request, CancellationToken cancellation) =>
        ChangeCentre(
            request,
            it => it.Reopen(request.CreateCommand(), cancellation),
            OperationMessages.CentreReopened,
            cancellation
        );

    private async Task<DeskResponse> ChangeCentre(
        DeskRequest request,
        Func<ICentreGrain, Task<Outcome<CentreView>>> change,
        DeskMessage message,
        CancellationToken cancellation
    )
    {
        if (request.RouteId<OrganisationId>() is not { } id)
        {
            return DeskResponse.Redirect(OperationPaths.Centres);
        }

        var changed = await change(grains.Centre(id));
        return changed.Succeeded
            ? DeskResponse.Redirect(OperationPaths.Centres, message)
            : await Show(request.WithError(changed.Refusal), cancellation);
    }
}
