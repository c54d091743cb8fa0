namespace NetworkBackend.Tests.Cluster;

/// <summary>
/// What runs a whole cluster, or takes all of the processor on purpose, runs with no other test beside it. Clusters
/// have time limits of a few seconds, which five servers on two cores can miss if they have to share them.
/// </summary>
[CollectionDefinition("cluster", DisableParallelization = true)]
public sealed class OneAtATime;
