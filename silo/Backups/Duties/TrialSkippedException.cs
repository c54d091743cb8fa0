using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>A trial restore cannot be made, which says nothing against the backup.</summary>
/// <param name="reason">What the operator's page should show; null to leave it as it is.</param>
/// <param name="sentence">What to do.</param>
internal sealed class TrialSkippedException(TrialOutcome? reason, string sentence, Exception? inner = null)
    : SiloRefusedException(sentence, inner)
{
    public TrialOutcome? Reason => reason;
}
