using NetworkBackend.CrisisHelp;
using NetworkBackend.OpeningHours;
using NetworkBackend.SiteSearch;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Search;

/// <summary>The model of the search page.</summary>
/// <param name="Query">The parsed query string.</param>
/// <param name="Help">What the help words of the question lead to.</param>
public sealed record SearchPageModel(PageQuery Query, SiteAnswer Answer, ImmutableArray<FoundHelp> Help)
{
    /// <summary>Null on a later page.</summary>
    public Surroundings? Surroundings { get; init; }

    /// <summary>The member organisations that the words name.</summary>
    public ImmutableArray<FoundMember> MatchingMembers { get; init; } = [];

    /// <summary>True if the question has words of somebody whose life may be in danger.</summary>
    public bool IsCrisis => Help.Any(it => it.Target == "113");

    /// <summary>True if the lines for violence and for children stand right beneath the card.</summary>
    public bool ShowsViolenceLines =>
        Answer.IsAboutViolence || Help.Any(it => TelephoneNumber.ToDiallable(it.Target) is "116006" or "116111");

    /// <summary>True if no offering or activity has the one word that she typed. A whole sentence may describe danger.</summary>
    public bool IsWordMissingNearby =>
        Answer.Words is not ""
        && !Answer.TextWithoutPlace.Any(char.IsWhiteSpace)
        && !IsCrisis
        && !ShowsViolenceLines
        && !Query.IsLiteral
        && Answer.LocalHits.IsEmpty;

    /// <summary>The centres that stand at the top of the page, and are not repeated below.</summary>
    public ImmutableArray<OpeningStatus> FirstCentres => AreCentresFirst ? Surroundings?.DoorsToVisit ?? [] : [];

    /// <summary>True in a crisis, and for a question with only words of asking, such as "jeg trenger noen".</summary>
    public bool AreCentresFirst => IsCrisis || Answer is { Words: "", Agenda: [], Place: null };
}
