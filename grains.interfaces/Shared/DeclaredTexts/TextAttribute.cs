namespace NetworkBackend.DeclaredTexts;

/// <summary>How a text is entered.</summary>
public enum TextKind
{
    /// <summary>In one line. API clients can send line breaks in it, unless the grain refuses them.</summary>
    Line,

    /// <summary>In several lines.</summary>
    Paragraphs,

    /// <summary>As an http or https URL.</summary>
    Url,

    /// <summary>As an e-mail address.</summary>
    Email,

    /// <summary>As a telephone number, perhaps with a remark.</summary>
    Telephone,

    /// <summary>As a key that lists are filtered by.</summary>
    Key,
}

/// <summary>What erases a text for good.</summary>
public enum ErasedBy
{
    /// <summary>Nothing: it is in the event log. "What stays" in docs/privacy/erasure.md has to list it.</summary>
    Nothing,

    /// <summary>A request to erase it, usually after a correction. Until then, earlier versions are kept.</summary>
    Redaction,

    /// <summary>Every change: no earlier version is kept.</summary>
    Change,

    /// <summary>Deleting the person, participant or picture that it belongs to.</summary>
    Deletion,
}

/// <summary>
/// Declares a text, or a list of texts, that people write. For a record
/// <c>X</c>, the compiler derives <c>XFields</c> with a <see cref="TextField{T}"/> for each one, and <c>XLimits</c>
/// with constants for attributes.
/// </summary>
/// <remarks>
/// <para>The API, the desk's forms, the search and the erasure code all need to know about each text field. If the API
/// had a lower length limit than the desk, for example, a client could not send back a text that staff had
/// entered.</para>
/// <para>Grains check a text's length limit only on changed values, and never when they replay events, so stored texts
/// stay valid if the limit is lowered. Fields for numbers, times and choices have no such attribute, and each grain
/// validates them in its own code.</para>
/// <para>Rejected alternative: Reflection at run time. A wrong field name would cause an error during a request instead
/// of at compile time, and the server would start more slowly.</para>
/// <para>Rejected alternative: Using the grains' records as the API's requests and responses. Every change to an
/// internal record would change the public API.</para>
/// </remarks>
/// <param name="maxLength">The maximum length, in UTF-16 code units.</param>
/// <param name="erasedBy">What erases it.</param>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Property)]
public sealed class TextAttribute(int maxLength, ErasedBy erasedBy) : Attribute
{
    /// <summary>The maximum length, in UTF-16 code units; in a list, of each item.</summary>
    public int MaxLength => maxLength;

    /// <summary>What erases it.</summary>
    public ErasedBy ErasedBy => erasedBy;

    /// <summary>How it is entered.</summary>
    public TextKind Kind { get; init; }

    /// <summary>The maximum number of items. Lists need it.</summary>
    public int MaxItems { get; init; }

    /// <summary>True if the public can read it, so that the desk checks it for personal data.</summary>
    public bool Public { get; init; }

    /// <summary>True if the search finds its words in an activity, centre, network or consultation.</summary>
    public bool Searched { get; init; }

    /// <summary>
    /// True if null keeps it when the whole record is replaced, and an empty value removes it. Programs that were
    /// written before the field existed then leave it alone. Set this on every new field.
    /// </summary>
    public bool KeptIfOmitted { get; init; }
}
