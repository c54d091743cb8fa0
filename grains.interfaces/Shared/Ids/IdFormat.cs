namespace NetworkBackend.Ids;

/// <summary>Describes the format of an id, for error messages and the API's documentation.</summary>
/// <param name="description">The format in words.</param>
/// <param name="pattern">The format as a regular expression for the whole text.</param>
[AttributeUsage(AttributeTargets.Struct)]
public class IdFormatAttribute(string description, string pattern, string example) : Attribute
{
    /// <summary>The format in words.</summary>
    public string Description => description;

    /// <summary>The format as a regular expression for the whole text.</summary>
    public string Pattern => pattern;

    public string Example => example;
}

/// <summary>The format of <see cref="IdShape.IsSlug"/>.</summary>
public sealed class SlugFormatAttribute(string example)
    : IdFormatAttribute(
        "1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit",
        $"^{Slug}$",
        example
    )
{
    /// <summary>A slug as a regular expression, to use within another.</summary>
    public const string Slug = "[a-z0-9]([a-z0-9-]{0,62}[a-z0-9])?";
}

/// <summary>The format of <see cref="IdShape.IsPrefixed"/>.</summary>
public sealed class PrefixedFormatAttribute(string prefix)
    : IdFormatAttribute(
        $"{prefix}- and 8 to 40 of a-z and 0-9",
        $"^{prefix}-[a-z0-9]{{8,40}}$",
        $"{prefix}-k3v9x2m7q4w8"
    );
