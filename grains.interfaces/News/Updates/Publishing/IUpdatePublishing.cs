using NetworkBackend.Deadlines;
using NetworkBackend.Networks;

namespace NetworkBackend.Updates;

/// <summary>Publishing, scheduling and withdrawing an update, and its removal from networks.</summary>
[Alias("update-publishing")]
public interface IUpdatePublishing : IGrainWithStringKey
{
    /// <summary>Publishes the update. Idempotent.</summary>
    [Alias("publish")]
    Task<Outcome<UpdateView>> Publish(Command command, CancellationToken cancellation);

    /// <summary>
    /// Schedules automatic publication at a future time, which replaces an earlier one. If it cannot be published then,
    /// <see cref="UpdateView.Missed"/> has the reason.
    /// </summary>
    [Alias("schedule")]
    Task<Outcome<UpdateView>> Schedule(Command command, Moment at, CancellationToken cancellation);

    /// <summary>Cancels the scheduled publication.</summary>
    [Alias("unschedule")]
    Task<Outcome<UpdateView>> Unschedule(Command command, CancellationToken cancellation);

    /// <summary>
    /// Withdraws the update permanently. Idempotent; another reason replaces the first one, which is erased.
    /// </summary>
    [Alias("withdraw")]
    Task<Outcome<UpdateView>> Withdraw(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Removes a network for good. A member's update, or one for members, is withdrawn with its last network. For
    /// leaders of the network's coordinators. Idempotent.
    /// </summary>
    [Alias("remove-network")]
    Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>Ends the task about a removal, and erases its reason. For the owner's editors. Idempotent.</summary>
    [Alias("acknowledge-network-removal")]
    Task<Refusal?> AcknowledgeNetworkRemoval(Command command, NetworkId network, CancellationToken cancellation);
}
