using Xunit.Abstractions;

namespace NetworkBackend.Tests.Running;

/// <summary>Begins with what takes longest, so that at the end nothing long is left to run alone.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    // csharpier-ignore
    /// <summary>Names of collections, and parts of the names of classes.</summary>
    private static readonly string[] inOrder =
    [
        "DebianMachine", "RunningTheBenchmarks", "PublishingAcrossSilos", "KillingTheProcess",
        "InABrowser", "the scripts", "releases", "gateway", "desk", "site", "sources", "receivers", "walking",
        "TellingByTheSchedule", "TellingSubscribers", "KeepingDeadlines",
        "SendingAnything", "RestoringWhatWasErased", "RestoringErasedTexts", ".Tests.Tour.", ".Tests.Faults.",
        ".Tests.Backups.", ".Tests.Moves.", ".Tests.Start.", ".Tests.Silo.", ".Tests.Storage.", ".Tests.Simulation.",
    ];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        from collection in testCollections
        let place = Array.FindIndex(inOrder, it => collection.DisplayName.Contains(it, StringComparison.Ordinal))
        orderby place < 0, place, collection.DisplayName
        select collection;
}
