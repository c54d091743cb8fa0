using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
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
            new("closeCentre", "POST", CentreSetupLinks.Route.Close, Role.Operator, Close),
            new("reopenCentre", "POST", CentreSetupLinks.Route.Reopen, Role.Operator, Reopen),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var site = request.At.Site;
        var id = request.Id<OrganisationId>();
        if (site.Centres.Concat(site.ClosedCentres).FirstOrDefault(it => it.Id == id) is not { } centre)
        {
            return DeskResponse.To(DeskLinks.Operation);
        }

        var keys = await CentreSetup.AllKeys(grains, request.By, cancellation);
        return await renderer.Desk<CentreSetupPage>(
            request.At,
            await CentreSetup.Read(grains, request.By, centre, keys, cancellation)
        );
    }

    private Task<DeskResponse> Close(DeskRequest request, CancellationToken cancellation)
    {
        OrganisationId? successor = OrganisationId.TryFrom(request.Line("etterfolger"), out var chosen) ? chosen : null;
        return Change(
            request,
            it => it.Close(request.Command(), successor, cancellation),
            OperationMessages.CentreClosed,
            cancellation
        );
    }

    private Task<DeskResponse> Reopen(DeskRequest request, CancellationToken cancellation) =>
        Change(
            request,
            it => it.Reopen(request.Command(), cancellation),
            OperationMessages.CentreReopened,
            cancellation
        );

    private async Task<DeskResponse> Change(
        DeskRequest request,
        Func<ICentreGrain, Task<Outcome<CentreView>>> change,
        DeskMessage done,
        CancellationToken cancellation
    )
    {
        if (request.Id<OrganisationId>() is not { } id)
        {
            return DeskResponse.To(DeskLinks.Operation);
        }

        var changed = await change(grains.Centre(id));
        return changed.Succeeded
            ? DeskResponse.To(DeskLinks.Operation, done)
            : await Show(request.With(changed.Refusal), cancellation);
    }
}
