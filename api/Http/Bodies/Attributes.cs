using System.ComponentModel.DataAnnotations;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>The allowed length of each text in a list, in UTF-16 code units.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class EachAttribute(int minLength, int maxLength) : Attribute
{
    public int MinimumItemLength => minLength;

    public int MaximumItemLength => maxLength;
}

/// <summary>
/// A list whose items are validated one by one when they are used, so that one with an error does not refuse the
/// others.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ItemsLikeAttribute(Type type) : Attribute
{
    /// <summary>The request record of one item.</summary>
    public Type ItemType => type;
}

/// <summary>The allowed texts.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal class OneOfAttribute(params string[] words) : ValidationAttribute
{
    public IReadOnlyList<string> AllowedValues => words;

    public override bool IsValid(object? value) =>
        value is null || (value is string text && words.Contains(text, StringComparer.Ordinal));

    public override string FormatErrorMessage(string name) => $"must be one of {string.Join(", ", words)}";
}

/// <summary>A time with its offset, or local Norwegian time without one.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class TimeInNorwayAttribute()
    : RegularExpressionAttribute(@"^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2}(\.\d{1,7})?)?(Z|[+-]\d{2}:\d{2})?$")
{
    public static Moment ParseMoment(string text) =>
        Moment.TryParse(text, out var moment) ? moment : throw new FormatException("is no time");

    public override bool IsValid(object? value) =>
        base.IsValid(value) && value is string text && Moment.TryParse(text, out _);

    public override string FormatErrorMessage(string name) =>
        "must be a time, e.g. 2026-05-17T12:00:00+02:00, or 2026-05-17T12:00 in Norwegian time";
}

/// <summary>
/// A request record for a merge patch (RFC 7396). Missing fields stay unchanged, and null is not allowed.
/// </summary>
internal interface IMergePatch;

/// <summary>A list without duplicates.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DistinctAttribute : Attribute;

/// <summary>
/// The allowed values of a type that is a string in JSON. OpenAPI has one component for them, so that generated clients
/// have one type.
/// </summary>
[AttributeUsage(AttributeTargets.Struct)]
internal abstract class VocabularyAttribute(string description, IEnumerable<string> words) : Attribute
{
    public string Description => description;

    public IEnumerable<string> AllowedValues => words;
}
