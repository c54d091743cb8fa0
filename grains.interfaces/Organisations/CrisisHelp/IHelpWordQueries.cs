namespace NetworkBackend.CrisisHelp;

/// <summary>Finds help for what people search for. Stateless; any key works.</summary>
[Alias("help-word-queries"), GrainKey('q', "help-words")]
public interface IHelpWordQueries : IGrainWithStringKey
{
    /// <summary>
    /// The help for a search, most important first; empty if it has no help word. Words of crisis always give the help
    /// numbers, whatever the list says.
    /// </summary>
    /// <param name="typed">The search as typed.</param>
    /// <param name="language"><c>nb</c>, <c>nn</c> or <c>en</c>.</param>
    [Alias("find")]
    Task<ImmutableArray<FoundHelp>> ListMatches(string typed, string language, CancellationToken cancellation);
}
