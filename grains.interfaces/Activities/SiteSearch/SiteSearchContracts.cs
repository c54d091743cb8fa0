using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>What a visitor asks the site.</summary>
/// <param name="Text">As it was typed, in Bokmål, Nynorsk or English.</param>
/// <param name="Place">Where she says that she is. A place in <paramref name="Text"/> overrules it.</param>
/// <param name="Now">The moment from which "today" counts.</param>
/// <param name="IsLiteral">True to search for exactly these words, as the API does.</param>
/// <param name="After">For a later page of <see cref="SiteAnswer.Hits"/>.</param>
/// <param name="LocalOffset">For a later page of <see cref="SiteAnswer.LocalHits"/>.</param>
[GenerateSerializer, Immutable, Alias("site-question")]
public sealed partial record SiteQuestion(
    string Text,
    string? Place,
    DateTimeOffset Now,
    bool IsLiteral = false,
    SearchCursor? After = null,
    int LocalOffset = 0
)
{
    /// <summary>True if it continues neither list.</summary>
    public bool IsFirstPage => After is null && LocalOffset == 0;
}

/// <summary>How a question was understood, and what was found.</summary>
/// <param name="Words">The words that were searched for; empty if there is only a place or a day.</param>
/// <param name="Place">The place that was asked for, with the centres by distance.</param>
/// <param name="TextWithoutPlace">The question as it was typed, without the words that name the place.</param>
/// <param name="IsRewritten">True if a literal search would be another search.</param>
[GenerateSerializer, Immutable, Alias("site-answer")]
public sealed partial record SiteAnswer(
    string Words,
    OpeningStatusesNearPlace? Place,
    string TextWithoutPlace,
    bool IsRewritten
)
{
    /// <summary>The offerings, activities and centres that have the words or meet the needs, by their fit.</summary>
    [Id(0)]
    public ImmutableArray<SiteHit> LocalHits { get; init; } = [];

    /// <summary>Where the local hits continue; null on their last page.</summary>
    [Id(1)]
    public int? NextLocalOffset { get; init; }

    /// <summary>The other hits, such as news, best first.</summary>
    [Id(2)]
    public ImmutableArray<SiteHit> Hits { get; init; } = [];

    /// <summary>Where they continue; null on their last page.</summary>
    [Id(3)]
    public SearchCursor? Next { get; init; }

    /// <summary>With days and without words: those of the days on which anything is on or open.</summary>
    [Id(4)]
    public ImmutableArray<AnsweredDay> Agenda { get; init; } = [];

    /// <summary>True if the question seems to ask for a text, and not for somewhere to go.</summary>
    [Id(5)]
    public bool AreTextsFirst { get; init; }

    /// <summary>The needs whose offerings are among the local hits.</summary>
    [Id(6)]
    public ImmutableArray<NeedName> Needs { get; init; } = [];

    /// <summary>True if the question has words of violence, or of being afraid of somebody.</summary>
    [Id(7)]
    public bool IsAboutViolence { get; init; }
}

/// <summary>What the site calls a need, such as loneliness.</summary>
/// <param name="Bokmal">In Bokmål, as it stands within a sentence.</param>
/// <param name="IsTopic">True if an offering can be about it, as with anxiety, but not with a meal.</param>
[GenerateSerializer, Immutable, Alias("need-name")]
public sealed partial record NeedName(string Bokmal, string Nynorsk, string English, bool IsTopic);

/// <summary>How a hit relates to the place and the days of a question, best first.</summary>
public enum HitFit
{
    /// <summary>It is there and then, or no filter applies to it.</summary>
    Fits,

    /// <summary>People can join it online or by telephone.</summary>
    Online,

    /// <summary>It is near, but has no date on those days.</summary>
    OtherDay,

    /// <summary>It is farther away than people travel, or its place is unknown.</summary>
    Elsewhere,

    /// <summary>It has no more dates.</summary>
    Over,
}

/// <summary>A search result on the site.</summary>
/// <param name="Thing">What was found.</param>
/// <param name="Fit">How it relates to the filters.</param>
/// <param name="Distance">Kilometres from the place that was asked for; null if either place is unknown.</param>
/// <param name="Date">Of a local hit: its date on the days that were asked for, or else its next.</param>
[GenerateSerializer, Immutable, Alias("site-hit")]
public sealed partial record SiteHit(FoundThing Thing, HitFit Fit, int? Distance, Occurrence? Date = null)
{
    /// <summary>Of an offering: its facts, which say where it is if it has no date.</summary>
    [Id(0)]
    public OfferingView? Offering { get; init; }

    /// <summary>Of a centre: its opening status.</summary>
    [Id(1)]
    public OpeningStatus? Door { get; init; }
}

/// <summary>What is on during a day that somebody asked for.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="Entries">Nearest first, then by time.</param>
/// <param name="OpenHouses">Centres that are open then, nearest first.</param>
/// <param name="OmittedEntries">How many more entries the day has.</param>
/// <param name="OmittedHouses">How many more centres are open.</param>
[GenerateSerializer, Immutable, Alias("answered-day")]
public sealed partial record AnsweredDay(
    DateOnly Day,
    ImmutableArray<Occurrence> Entries,
    ImmutableArray<OpenHouse> OpenHouses,
    int OmittedEntries,
    int OmittedHouses
);
