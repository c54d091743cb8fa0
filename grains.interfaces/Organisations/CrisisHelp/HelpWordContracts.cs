using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.CrisisHelp;

/// <summary>What a help word leads to.</summary>
public enum HelpKind
{
    /// <summary>A telephone number, to be tapped.</summary>
    Telephone,

    Centre,

    /// <summary>A page of the site, or another website.</summary>
    Page,
}

/// <summary>Help that somebody is shown above the results of a search, in the language of the page.</summary>
/// <param name="Target">
/// The number as people write it, e.g. <c>116 123</c>; the id of a centre; or a path such as <c>/sentre</c>, or a
/// complete URL.
/// </param>
/// <param name="Title">Its name, e.g. <c>Noen å snakke med</c>.</param>
/// <param name="Text">More about it in one sentence; may be empty.</param>
/// <param name="Language">
/// The language of title and text, if readers of the page may not understand it; otherwise null.
/// </param>
[GenerateSerializer, Immutable, Alias("found-help")]
public sealed partial record FoundHelp(
    HelpKind Kind,
    string Target,
    string Title,
    string Text,
    string? Language = null
);

/// <summary>Something that help words lead to.</summary>
/// <param name="Target">As in <see cref="FoundHelp"/>.</param>
/// <param name="Title">Its name in Bokmål.</param>
/// <param name="Text">More about it, in Bokmål; may be empty.</param>
/// <param name="TitleInNynorsk">Its name in Nynorsk; null if it is the same.</param>
/// <param name="TextInNynorsk">More about it, in Nynorsk; null if it is the same.</param>
/// <param name="TitleInEnglish">Its name in English; null if nobody has written one.</param>
/// <param name="TextInEnglish">More about it, in English.</param>
[GenerateSerializer, Immutable, Alias("help-target")]
public sealed partial record HelpTarget(
    HelpKind Kind,
    [Text(500, ErasedBy.Change, Public = true)] string Target,
    [Text(200, ErasedBy.Change, Public = true)] string Title,
    [Text(500, ErasedBy.Change, Public = true)] string Text = "",
    [Text(200, ErasedBy.Change, Public = true)] string? TitleInNynorsk = null,
    [Text(500, ErasedBy.Change, Public = true)] string? TextInNynorsk = null,
    [Text(200, ErasedBy.Change, Public = true)] string? TitleInEnglish = null,
    [Text(500, ErasedBy.Change, Public = true)] string? TextInEnglish = null
);

/// <summary>Words that people search for when they need something, and what they lead to.</summary>
/// <param name="Words">Words or short phrases, in any form that people may type.</param>
/// <param name="LeadsTo">The help, most important first.</param>
[GenerateSerializer, Immutable, Alias("help-entry")]
public sealed partial record HelpEntry(
    [Text(100, ErasedBy.Change, MaxItems = 200, Public = true)] ImmutableArray<string> Words,
    ImmutableArray<HelpTarget> LeadsTo
);

/// <summary>The help words of the site.</summary>
/// <param name="Version">Increases with every change; 0 for those that the program comes with.</param>
/// <param name="Entries">The words, and what they lead to.</param>
/// <param name="Changed">When they were last changed; null for those that the program comes with.</param>
[GenerateSerializer, Immutable, Alias("help-words-view")]
public sealed partial record HelpWordsView(long Version, ImmutableArray<HelpEntry> Entries, DateTimeOffset? Changed);
