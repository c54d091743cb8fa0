namespace NetworkBackend.SiteSearch;

/// <summary>What a question says about harm from somebody else.</summary>
internal enum Threat
{
    None,

    /// <summary>Violence is its subject, as in "kurs om vold".</summary>
    Subject,

    /// <summary>The person who asks is afraid, and names somebody.</summary>
    Fear,

    /// <summary>Somebody hurts or threatens somebody.</summary>
    Violence,
}

/// <summary>Keeps the search from offering a victim the course for those who hit. Pure.</summary>
internal static class ThreatWords
{
    private const string Others = "han hun ho ham henne eks eksen eksmannen he she him her ex";
    private const string Speaker = "jeg eg æ je im am me";
    private const string Fear = "redd redde livredd frykter fryktar afraid scared scares frightened frightens";
    private const string Harm = "slår slo slå truer truar trugar drepe kvelertak voldtok hits beats threatens kill";
    private const string HarmIfBeforeMe = "hit hurt hurts beat";

    /// <summary>"Han vil drepe seg" is a relative's question.</summary>
    private const string Suicide = "seg sæ sitt selvmord sjølvmord himself herself myself suicide";

    public static Threat Read(ImmutableArray<QuestionWord> typed, AskedNeeds needs)
    {
        var relatives = needs.Mentions.Where(it => it.Need.Kind == NeedKind.Relatives).SelectMany(it => it.Words);
        QuestionWord[] others = [.. Find(Others), .. relatives];
        var violence = needs.Mentions.FirstOrDefault(it => it.Need == Need.Violence);
        if (violence is not null)
        {
            return others.Length > 0 || violence.Words.Length > 1 ? Threat.Violence : Threat.Subject;
        }

        var harmToMe = Find(HarmIfBeforeMe).Where(it => typed.ElementAtOrDefault(typed.IndexOf(it) + 1)?.Key == "me");
        if (others.Length > 0 && Find(Harm).Concat(harmToMe).Any(it => !needs.Includes(it)) && !Find(Suicide).Any())
        {
            return Threat.Violence;
        }

        // In "datteren min er redd", it is the other person who is afraid.
        var isAfraid = Find(Fear).Any(fear => others.Any(it => it.Start > fear.Start || Find(Speaker).Any()));
        return isAfraid && !needs.Has(NeedKind.LifeEvents) ? Threat.Fear : Threat.None;

        IEnumerable<QuestionWord> Find(string words) => typed.IntersectBy(words.Split(' '), it => it.Key);
    }
}
