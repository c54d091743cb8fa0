namespace NetworkBackend.Consultations;

/// <summary>The places in a joint text where people write freely.</summary>
public enum TextPartKind
{
    /// <summary>Unspecified.</summary>
    None,

    /// <summary>The title, issuer, reference, questions and documents of the consultation.</summary>
    Description,

    /// <summary>The last version of a section, with its title.</summary>
    Section,

    /// <summary>The earlier versions of a section.</summary>
    EarlierVersions,

    /// <summary>The contact details in the letter.</summary>
    Contact,

    /// <summary>The statement in a party's last verdict.</summary>
    Statement,

    /// <summary>The statements that a party has replaced, or gave before it left.</summary>
    EarlierStatements,

    /// <summary>An amendment, with its explanations and the reason for its rejection.</summary>
    Amendment,

    Comment,

    /// <summary>The reasons for reopening and abandoning the work.</summary>
    Reasons,

    /// <summary>The channel, receipt, reference and outcome of the submission, with their earlier values.</summary>
    Receipt,
}

/// <summary>A part of a joint text, as the search finds it and the lead erases it.</summary>
/// <param name="Number">The number of the section, comment or amendment.</param>
/// <param name="Party">The organisation whose statement it is.</param>
[GenerateSerializer, Immutable, Alias("joint-text-part")]
public sealed partial record TextPart(TextPartKind Kind, int? Number = null, OrganisationId? Party = null)
{
    /// <summary>The title of the section, or the first words of the comment or amendment; else empty.</summary>
    [Id(0)]
    public string Excerpt { get; init; } = "";

    /// <summary>True if it has no words, usually because they were erased.</summary>
    [Id(1)]
    public bool IsEmpty { get; init; }

    /// <summary>The request that erases it, with an empty reason; null if the caller cannot erase it now.</summary>
    [Id(2)]
    public ResponseRedaction? Erasure { get; init; }
}

/// <summary>A part of a joint text with its words.</summary>
/// <param name="Texts">Its titles and bodies. Erased ones are empty.</param>
[GenerateSerializer, Immutable, Alias("searchable-part")]
public sealed partial record SearchablePart(TextPart Part, ImmutableArray<string> Texts);

/// <summary>The result of a search in one joint text.</summary>
/// <param name="HasAllWords">True if each word is in some part, not necessarily in the same.</param>
/// <param name="Parts">The parts that have all the words.</param>
[GenerateSerializer, Immutable, Alias("word-matches")]
public sealed partial record WordMatches(bool HasAllWords, ImmutableArray<TextPart> Parts);
