using System.Globalization;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.Prose;

/// <summary>The refusals for texts and positions in them. Their codes are public and never change.</summary>
internal static class TextRefusals
{
    public static Refusal InvalidCharacterAt(int place) =>
        new(
            RefusalKind.Invalid,
            "text.unwritable",
            string.Create(
                CultureInfo.InvariantCulture,
                $"The text is not valid Unicode at offset {place}. Remove that character."
            )
        );

    public static Refusal OutOfRange(int length) =>
        new(
            RefusalKind.Invalid,
            "text.range",
            string.Create(
                CultureInfo.InvariantCulture,
                $"The range is invalid. Offsets count UTF-16 code units, `from` must not be greater than `to`, and both must be from 0 to {length}."
            )
        );

    public static Refusal InsideACharacter(int offset) =>
        new(
            RefusalKind.Invalid,
            "text.inside_character",
            string.Create(
                CultureInfo.InvariantCulture,
                $"Offset {offset} is between the two halves of a surrogate pair. Offsets count UTF-16 code units, as in JavaScript. Move it by one."
            )
        );
}
