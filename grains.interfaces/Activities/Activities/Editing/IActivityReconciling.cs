using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>Keeps an activity as a program, a list or a calendar has it.</summary>
[Alias("activity-reconciling")]
public interface IActivityReconciling : IGrainWithStringKey
{
    /// <summary>
    /// Creates the activity, or changes the fields that the sender has changed or staff have ticked. Each participant
    /// gets one notice. For the owner's editors. Idempotent.
    /// </summary>
    [Alias("reconcile")]
    Task<Outcome<Reconciled>> Reconcile(
        Command command,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    );

    /// <summary>
    /// Unlists the activity because its calendar entry is private, or takes that back. Its seats stay, and nobody is
    /// notified. For the organisers' editors, also after it was held. Idempotent.
    /// </summary>
    [Alias("set-private")]
    Task<Refusal?> SetPrivate(Command command, bool isPrivate, CancellationToken cancellation);

    /// <summary>Returns how the activity differs from what is wanted, and changes nothing.</summary>
    [Alias("compare-with-wanted")]
    Task<Outcome<ProgrammeComparison>> PreviewReconciliation(
        Caller by,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    );
}
