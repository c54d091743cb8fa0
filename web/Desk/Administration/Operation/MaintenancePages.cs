using System.Globalization;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Restores;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>What operators say about the clock, the backups, the secrets and monitoring.</summary>
internal sealed class MaintenancePages(IGrainFactory grains) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("confirmClock", "POST", OperationPaths.Clock, Role.Operator, ConfirmClock),
        new("declareBackups", "POST", OperationPaths.Backups, Role.Operator, DeclareBackupLocation) { ButtonName = "hvor", AllowedButtonValues = BackupButtons.All },
        new("confirmSecrets", "POST", OperationPaths.Secrets, Role.Operator, ConfirmSecrets),
        new("declareWatched", "POST", OperationPaths.Watching, Role.Operator, DeclareWatched),
    ];

    private async Task<DeskResponse> ConfirmClock(DeskRequest request, CancellationToken cancellation)
    {
        var isTime = DateTimeOffset.TryParse(request.ReadText("tid"), CultureInfo.InvariantCulture, out var seen);
        var isConfirmed = isTime && (await grains.Maintenance.ConfirmClock(request.By, seen, cancellation)).Value;
        return DeskResponse.Redirect(
            DeskLinks.Operation,
            isConfirmed ? OperationMessages.ClockConfirmed : RestoreMessages.ClockChanged
        );
    }

    private async Task<DeskResponse> DeclareBackupLocation(DeskRequest request, CancellationToken cancellation)
    {
        var isElsewhere = request.ReadText("hvor") == BackupButtons.Elsewhere;
        var refusal = await grains.Maintenance.DeclareExternalBackups(request.By, isElsewhere, cancellation);
        var message = isElsewhere ? OperationMessages.BackupWarningsOff : OperationMessages.BackupWarningsOn;
        return DeskResponse.Redirect(DeskLinks.Operation, refusal is null ? message : null);
    }

    private async Task<DeskResponse> ConfirmSecrets(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Maintenance.ConfirmSecretsStored(request.By, cancellation);
        return DeskResponse.Redirect(DeskLinks.Operation, refusal is null ? OperationMessages.SecretsConfirmed : null);
    }

    private async Task<DeskResponse> DeclareWatched(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Maintenance.DeclareManualMonitoring(request.By, cancellation);
        return DeskResponse.Redirect(DeskLinks.Operation, refusal is null ? OperationMessages.WatchingDeclared : null);
    }
}
