using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>What operators say about the clock and the backups.</summary>
internal sealed class MaintenancePages(IGrainFactory grains) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("confirmClock", "POST", "/drift/klokke", Role.Operator, ConfirmClock),
        new("declareBackups", "POST", "/drift/kopier", Role.Operator, DeclareBackups) { ButtonName = "hvor", Buttons = ["her", "andre"] },
    ];

    private async Task<DeskResponse> ConfirmClock(DeskRequest request, CancellationToken cancellation)
    {
        var isTime = DateTimeOffset.TryParse(request.Text("tid"), CultureInfo.InvariantCulture, out var seen);
        var isConfirmed = isTime && (await grains.Maintenance.ConfirmClock(request.By, seen, cancellation)).Value;
        return DeskResponse.To(DeskLinks.Operation, isConfirmed ? "lagret" : "annen-tid");
    }

    private async Task<DeskResponse> DeclareBackups(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Maintenance.DeclareBackups(
            request.By,
            request.Text("hvor") == "andre",
            cancellation
        );
        return DeskResponse.To(DeskLinks.Operation, refusal is null ? "lagret" : null);
    }
}
