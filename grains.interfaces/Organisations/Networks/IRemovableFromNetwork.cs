namespace NetworkBackend.Networks;

/// <summary>An offering or a joint text, which a coordinator can remove from its network.</summary>
[Alias("removable-from-network")]
public interface IRemovableFromNetwork : IGrainWithStringKey
{
    /// <summary>
    /// Removes the network for good, and gives the owner a task. For leaders of its coordinators. Idempotent.
    /// </summary>
    [Alias("remove-network")]
    Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>Ends that task, and erases the coordinator's reason. For the owner's editors. Idempotent.</summary>
    [Alias("acknowledge-removal")]
    Task<Refusal?> AcknowledgeNetworkRemoval(Command command, NetworkId network, CancellationToken cancellation);
}
