using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.UnsavedTexts;

/// <summary>A field of a form, as somebody left it.</summary>
/// <param name="Name">Its name in the form.</param>
/// <param name="Values">The text, or the chosen values of boxes with this name; empty if none is ticked.</param>
/// <param name="Before">
/// A digest of what the field had when the page was opened. Without it, nobody knows whose change a difference is.
/// </param>
/// <param name="IsChoice">True if its values are fixed options. Nobody wrote them, so erasure leaves them.</param>
[GenerateSerializer, Immutable, Alias("typed-field")]
public sealed partial record TypedField(
    string Name,
    ImmutableArray<string> Values,
    string? Before,
    bool IsChoice = false
)
{
    /// <summary>The digest of an input's values, as in <see cref="Before"/>.</summary>
    public static string DigestOf(IEnumerable<string?> values)
    {
        var text = string.Join('\u001f', values.Select(it => (it ?? "").ReplaceLineEndings("\n").Trim()));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..8];
    }
}

/// <summary>What identifies the text of one opened page.</summary>
/// <param name="Form">The form: its action, and a name if there are several with that action.</param>
/// <param name="Number">The random number that the form got when the page was opened.</param>
[GenerateSerializer, Immutable, Alias("typed-form")]
public sealed partial record TypedForm(string Form, string Number);

/// <summary>Text that somebody typed into a form and has not saved.</summary>
/// <param name="Of">Where it was typed.</param>
/// <param name="Page">The path of the page with the form.</param>
/// <param name="Title">The beginning of the text, for lists.</param>
/// <param name="Version">Increases with each change, so that a delayed request cannot bring back an older text.</param>
/// <param name="At">When it was kept.</param>
/// <param name="Fields">The fields; left out in lists.</param>
/// <param name="IsOlderThanFinished">True if the person has saved this form since then, or thrown a text of it away: it
/// is offered, but not shown by itself.</param>
/// <param name="Organisation">The organisation that the page belongs to; null for the installation.</param>
/// <param name="IsInBin">True if the person threw it away, and can still bring it back.</param>
/// <param name="Bases">
/// The digests of all texts that the page was opened with, which show whether one was erased since. Not stored.
/// </param>
[GenerateSerializer, Immutable, Alias("unsaved-text")]
public sealed partial record UnsavedText(
    TypedForm Of,
    string Page,
    string Title,
    long Version,
    DateTimeOffset At,
    ImmutableArray<TypedField> Fields,
    bool IsOlderThanFinished = false,
    OrganisationId? Organisation = null,
    bool IsInBin = false,
    ImmutableArray<string>? Bases = null
);

/// <summary>Why a text is no longer kept.</summary>
public enum EndOfText
{
    /// <summary>The form was shown again, and the text is kept under the number of that page.</summary>
    Moved,

    Saved,

    /// <summary>It was erased.</summary>
    Discarded,
}

/// <summary>
/// The text that a page showed when it was opened. If it has changed since then, in another window, it is another text.
/// </summary>
/// <param name="Number">The number of its form.</param>
/// <param name="Version">The version that the page showed.</param>
[GenerateSerializer, Immutable, Alias("continued-text")]
public sealed partial record ContinuedText(string Number, long Version);
