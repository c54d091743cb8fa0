namespace NetworkBackend.SiteSearch;

/// <summary>A need with the words of a question that name it.</summary>
internal sealed record NeedMention(Need Need, ImmutableArray<QuestionWord> Words)
{
    public bool IsPartOf(NeedMention other) => other.Words.Length > Words.Length && Words.All(other.Words.Contains);
}

/// <summary>The needs that a question names. Pure.</summary>
/// <param name="Mentions">In the order of needs.txt.</param>
internal sealed record AskedNeeds(ImmutableArray<NeedMention> Mentions)
{
    /// <summary>Each costs a search.</summary>
    private const int MaxNeeds = 4;

    /// <summary>Spares a search the comparison of each of its words with some thousand patterns.</summary>
    private static readonly ILookup<char, (Need Need, TypedPhrase Phrase)> phrasesByInitial = (
        from need in Need.All
        from phrase in need.Typed
        from initial in phrase.Initials
        select (Initial: initial, Candidate: (need, phrase))
    ).ToLookup(it => it.Initial, it => it.Candidate);

    public Threat Threat { get; private init; }

    /// <summary>
    /// True if somebody asks about a relative's trouble. "Mannen min er død" and "yoga med søsteren min" are about the
    /// person who asks.
    /// </summary>
    public bool IsRelativeAsking
    {
        get
        {
            var namesRelative = Has(NeedKind.Relatives) && !Has(NeedKind.LifeEvents);
            if (Threat == Threat.None)
            {
                return namesRelative && (Has(Need.OfAllRelatives) || Has(NeedKind.Troubles) || !Has(NeedKind.Wishes));
            }

            // "Redd for" means both afraid of somebody and afraid for somebody.
            var hasOtherTrouble = NeedsOf(NeedKind.Troubles).Except([Need.Anxiety, Need.Anger]).Any();
            var mayBeWorry = namesRelative && !Has(Need.Anger) && !Has(Need.Partners);
            return Threat == Threat.Fear && (hasOtherTrouble || mayBeWorry);
        }
    }

    /// <summary>The needs whose offerings are listed.</summary>
    public ImmutableArray<Need> Sought
    {
        get
        {
            if (Threat != Threat.None)
            {
                return IsRelativeAsking ? [Need.OfAllRelatives, Need.Violence] : [Need.Violence];
            }

            var subjects = NeedsOf(NeedKind.Troubles, NeedKind.LifeEvents, NeedKind.Wishes);
            if (IsRelativeAsking)
            {
                return [Need.OfAllRelatives, .. subjects];
            }

            return subjects.IsEmpty ? NeedsOf(NeedKind.Circumstances) : subjects;
        }
    }

    /// <summary>The needs that only order those offerings.</summary>
    public IEnumerable<Need> Preferred => NeedsOf(NeedKind.Circumstances).Concat(Relationships).Except(Sought);

    /// <summary>What the relative who asks is to the other person; empty if that is unknown.</summary>
    public ImmutableArray<Need> Relationships =>
        IsRelativeAsking ? NeedsOf(NeedKind.Relatives).Remove(Need.OfAllRelatives) : [];

    public static AskedNeeds Read(ImmutableArray<QuestionWord> typed)
    {
        List<NeedMention> mentions = [];
        foreach (var (start, word) in typed.Index())
        {
            var candidates = phrasesByInitial[word.Key.FirstOrDefault()]
                .Concat(phrasesByInitial[TypedPhrase.AnyInitial]);
            foreach (var (need, phrase) in candidates)
            {
                if (phrase.MatchAt(typed, start) is { IsEmpty: false } words)
                {
                    mentions.Add(new(need, words));
                }
            }
        }

        var longest = mentions.Where(it => !mentions.Exists(it.IsPartOf));
        AskedNeeds needs = new([.. longest.OrderBy(it => it.Need.Rank)]);
        return needs with { Threat = ThreatWords.Read(typed, needs) };
    }

    public bool Has(NeedKind kind) => Mentions.Any(it => it.Need.Kind == kind);

    public bool Has(Need need) => Mentions.Any(it => it.Need == need);

    public bool Includes(QuestionWord word) => Mentions.Any(it => it.Words.Contains(word));

    /// <summary>The words that say what is sought, but name no need.</summary>
    public ImmutableArray<QuestionWord> UnknownAmong(ImmutableArray<QuestionWord> words) =>
        words.RemoveAll(it => !it.IsSubject || Includes(it));

    /// <summary>The words that name one of some needs without the help of other words.</summary>
    public IEnumerable<QuestionWord> SingleWordsFor(ImmutableArray<Need> needs) =>
        Mentions.Where(it => it.Words.Length == 1 && needs.Contains(it.Need)).Select(it => it.Words[0]);

    /// <summary>How much of the question some needs answer. A word that names two needs counts once.</summary>
    public int CountMentionsOf(IEnumerable<Need> needs) =>
        Mentions.Where(it => needs.Contains(it.Need)).DistinctBy(it => it.Words[0]).Count();

    private ImmutableArray<Need> NeedsOf(params NeedKind[] kinds) =>
        [.. Mentions.Select(it => it.Need).Where(it => kinds.Contains(it.Kind)).Distinct().Take(MaxNeeds)];
}
