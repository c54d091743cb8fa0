namespace NetworkBackend.Activities;

/// <summary>Proposing, copying and publishing an activity.</summary>
[Alias("activity-planning")]
public interface IActivityPlanning : IGrainWithStringKey
{
    /// <summary>Creates the activity and invites other centres as co-organisers.</summary>
    [Alias("propose")]
    Task<Outcome<ActivityView>> Propose(Command command, NewActivity activity, CancellationToken cancellation);

    /// <summary>
    /// Confirms and publishes the activity. A joint update announces it, unless the confirmation is quiet or the
    /// caller's scopes lack <c>updates.publish</c>.
    /// </summary>
    [Alias("confirm-and-publish")]
    Task<Outcome<ActivityView>> ConfirmAndPublish(
        Command command,
        ActivityConfirmation confirmation,
        CancellationToken cancellation
    );

    /// <summary>Opens registration.</summary>
    [Alias("open-registration")]
    Task<Outcome<ActivityView>> OpenRegistration(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>
    /// Returns the plan of the same activity at another time, for <see cref="Propose"/>: its texts, programme, seats
    /// and rules, without any people. For organisers.
    /// </summary>
    [Alias("plan-copy")]
    Task<Outcome<NewActivity>> PreviewCopy(Caller by, ActivityCopyRequest again, CancellationToken cancellation);
}
