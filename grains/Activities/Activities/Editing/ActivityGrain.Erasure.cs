namespace NetworkBackend.Activities;

/// <summary>The erasure of an activity's earlier texts and pictures.</summary>
internal sealed partial class ActivityGrain : IActivityErasure
{
    private ActivityTextHistory TextHistory => new(Journal);

    private ActivityErasurePlanner ErasurePlanner => new(Id, Journal, store, outbox, mail, Clock);

    public Task<Outcome<ActivityView>> RedactEarlierTexts(
        Command command,
        string reason,
        CancellationToken cancellation
    ) =>
        ExecuteAsOrganiser(
            command,
            it => it.AuthoriseRedaction(command.By, reason),
            cancellation,
            erasure: ErasurePlanner.ForRedaction(reason, cancellation)
        );
}
