using NetworkBackend.Ids;

namespace NetworkBackend.Consultations;

/// <summary>The SHA-256 hash of a file (FIPS 180-4), as 64 lower-case hexadecimal digits.</summary>
/// <param name="Value">The text form.</param>
[GenerateSerializer, Immutable, Alias("file-hash")]
[IdFormat(
    "SHA-256 as 64 hex digits",
    "^[0-9a-fA-F]{64}$",
    "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
)]
public readonly partial record struct FileHash(string Value)
{
    /// <summary>Parses a hash; upper-case digits are accepted and converted.</summary>
    public static bool TryFrom(string? text, out FileHash id)
    {
        var fits = text is { Length: 64 } && text.All(char.IsAsciiHexDigit);
        id = fits ? new(text!.ToLowerInvariant()) : default;
        return fits;
    }
}
