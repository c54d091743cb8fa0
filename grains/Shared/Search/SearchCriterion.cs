using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.Shared.Search;

/// <summary>One search term: a word in any of its forms, a prefix, or an exact phrase.</summary>
/// <param name="Words">The words as entered.</param>
/// <param name="Forms">The other forms that match; none for an exact phrase.</param>
/// <param name="IsPrefix">True for a prefix.</param>
/// <param name="Parts">For a word with hyphens: its parts, which match too if all of them occur.</param>
internal sealed record SearchCriterion(
    ImmutableArray<string> Words,
    ImmutableHashSet<string> Forms,
    bool IsPrefix,
    ImmutableArray<SearchCriterion> Parts
)
{
    /// <summary>The quotation marks around an exact phrase, in all common variants.</summary>
    private const string Quotes = "\"“”„«»";

    /// <summary>The minimum length of a prefix. One letter would match a tenth of all words.</summary>
    private const int MinPrefixLength = 2;

    /// <summary>
    /// Parses a search query; empty if it has no words. A prefix that is too short is treated as a word.
    /// </summary>
    public static ImmutableArray<SearchCriterion> ParseQuery(string question)
    {
        var wanted = ImmutableArray.CreateBuilder<SearchCriterion>();
        var parts = question.Split([.. Quotes]);
        for (var i = 0; i < parts.Length; i++)
        {
            FoundWord[] words = [.. SearchWords.Split(parts[i])];
            if (i % 2 == 1 && i < parts.Length - 1)
            {
                if (words.Length > 0)
                {
                    wanted.Add(
                        new SearchCriterion([.. words.Select(it => it.Word)], Forms: [], IsPrefix: false, Parts: [])
                    );
                }

                continue;
            }

            foreach (var word in words)
            {
                var parted = wanted.TakeLast(word.Parts).ToImmutableArray();
                wanted.Count -= word.Parts;
                wanted.Add(FromWord(word, parts[i], parted));
            }
        }

        var telling = wanted.Where(it => !it.IsStopWord).ToImmutableArray();
        return telling.IsEmpty ? wanted.Select(it => it with { Forms = [] }).ToImmutableArray() : telling;
    }

    /// <summary>Matches the exact words, in a title or anywhere.</summary>
    public Clause ExactClause(char where) =>
        Words switch
        {
            [var word] when IsPrefix => new Clause.TermPrefix(SearchTerms.EncodeTerm(where, word)),
            [var word] => new Clause.Term(SearchTerms.EncodeTerm(where, word)),
            _ => new Clause.Phrase([.. Words.Select(it => SearchTerms.EncodeTerm(where, it))]),
        };

    /// <summary>Matches the exact word or one of its other forms.</summary>
    public Clause AnyFormClause(char where, char form)
    {
        if (Forms.IsEmpty && Parts.IsEmpty)
        {
            return ExactClause(where);
        }

        List<Clause> alternatives = [ExactClause(where)];
        if (Words is [var word] && !IsPrefix)
        {
            alternatives.AddRange(
                WordForms.PlainSpellings(word).Select(it => new Clause.Term(SearchTerms.EncodeTerm(where, it)))
            );
        }

        var forms = Forms.Order(StringComparer.Ordinal);
        alternatives.AddRange(forms.Select(it => new Clause.Term(SearchTerms.EncodeTerm(form, it))));
        if (!Parts.IsEmpty)
        {
            alternatives.Add(new Clause.All([.. Parts.Select(it => it.AnyFormClause(where, form))]));
        }

        return new Clause.Any([.. alternatives]);
    }

    private static SearchCriterion FromWord(FoundWord word, string text, ImmutableArray<SearchCriterion> parts)
    {
        var isBeginning =
            word.Word.Length >= MinPrefixLength
            && word.Start + word.Length < text.Length
            && text[word.Start + word.Length] == '*';
        return new([word.Word], isBeginning ? [] : [.. WordForms.ForQueryWord(word.Word)], isBeginning, parts);
    }

    private bool IsStopWord => !IsPrefix && !Forms.IsEmpty && Words is [var word] && WordForms.IsStopWord(word);
}
