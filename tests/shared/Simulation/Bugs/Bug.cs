namespace NetworkBackend.Tests.Simulation.Bugs;

/// <summary>Mistakes that the simulation has to find, each of them one that somebody could make or has made.</summary>
internal enum Bug
{
    None,

    /// <summary>The store says that it is durable before it is.</summary>
    AcknowledgedBeforeCommit,

    /// <summary>The command becomes known in a transaction of its own, after the events.</summary>
    CommandInASecondTransaction,

    /// <summary>A command's id is not unique.</summary>
    CommandsNotUnique,

    /// <summary>Stream and version are not unique: the last one wins.</summary>
    VersionsNotUnique,

    /// <summary>What was decided on an append that another has overtaken is appended all the same.</summary>
    PipelineNotChecked,

    /// <summary>What was decided on an append is appended onto another activation's of the same command.</summary>
    PipelineCheckedByCommand,

    /// <summary>An "already so" is recorded whatever the stream says by then.</summary>
    AlreadySoNotChecked,

    /// <summary>Positions are taken before the commit, so that a failed one leaves a hole.</summary>
    PositionsBeforeCommit,

    /// <summary>A "no" is answered before what it rests on is durable.</summary>
    HastyRefusals,

    /// <summary>A repeated command is carried out again.</summary>
    RepeatsExecuted,

    /// <summary>An invited centre's feed has the update before the centre said yes.</summary>
    ConsentIgnored,

    /// <summary>Somebody else wrote, and the journal takes it for its own.</summary>
    StaleTakenForDone,

    /// <summary>Feeds change in a transaction of their own, after the update's.</summary>
    FeedsInASecondTransaction,

    /// <summary>
    /// What happens to feeds is worked out once for a command, and not again when the command is decided again.
    /// </summary>
    FeedsOfAnEarlierDecision,

    /// <summary>Two updates that join a feed at once are given the same version of it.</summary>
    FeedVersionsInMemory,
}
