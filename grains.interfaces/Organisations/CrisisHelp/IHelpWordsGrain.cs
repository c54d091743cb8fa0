namespace NetworkBackend.CrisisHelp;

/// <summary>The list of help words, which all centres share.</summary>
[Alias("help-words"), GrainKey('g', "help-words")]
public interface IHelpWordsGrain : IGrainWithStringKey
{
    /// <summary>Replaces the list. For editors of any centre. Idempotent.</summary>
    [Alias("write")]
    Task<Outcome<HelpWordsView>> ReplaceEntries(
        Command command,
        ImmutableArray<HelpEntry> entries,
        CancellationToken cancellation
    );

    /// <summary>Returns the list.</summary>
    [Alias("get")]
    Task<Outcome<HelpWordsView>> Get(CancellationToken cancellation);
}
