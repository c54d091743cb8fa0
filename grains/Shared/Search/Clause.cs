using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>A query for the search index. Terms come from <see cref="SearchTerms"/> and need no escaping.</summary>
internal abstract record Clause
{
    private Clause() { }

    /// <summary>Matches documents with the term.</summary>
    internal sealed record Term(string Text) : Clause;

    /// <summary>Matches documents with a term that starts with the text.</summary>
    internal sealed record TermPrefix(string Text) : Clause;

    /// <summary>Matches documents with the terms in consecutive positions.</summary>
    internal sealed record Phrase(ImmutableArray<string> Terms) : Clause;

    /// <summary>Matches if all clauses do.</summary>
    internal sealed record All(ImmutableArray<Clause> Clauses) : Clause;

    /// <summary>Matches if at least one clause does.</summary>
    internal sealed record Any(ImmutableArray<Clause> Clauses) : Clause;

    /// <summary>Matches if the first clause does and the second does not.</summary>
    internal sealed record Except(Clause Included, Clause Excluded) : Clause;
}

/// <summary>The full-text index, with one implementation for each database.</summary>
internal interface ISearchIndex
{
    /// <summary>Returns the matching rows, highest numbers first.</summary>
    /// <param name="match">The query.</param>
    /// <param name="range">The part of the index to search.</param>
    /// <param name="limit">The maximum number of rows.</param>
    /// <param name="view">Converts a row to the result type.</param>
    Task<ImmutableArray<T>> Find<T>(
        Clause match,
        SearchRange range,
        int limit,
        Func<Journals.IRow, T> view,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the ids of those among some documents that match. Its cost does not depend on the size of the index.
    /// </summary>
    Task<ImmutableArray<string>> MatchingIdsAmong(
        Clause match,
        ThingKind kind,
        IReadOnlyCollection<string> ids,
        CancellationToken cancellation
    );
}

/// <summary>A part of the index.</summary>
/// <param name="BelowNumber">Only numbers below this one.</param>
/// <param name="From">Only dates at or after this one, with a precision of milliseconds.</param>
/// <param name="To">Only dates before this one, with a precision of milliseconds.</param>
internal sealed record SearchRange(long BelowNumber, DateTimeOffset? From, DateTimeOffset? To);
