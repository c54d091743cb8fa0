using System.ComponentModel.DataAnnotations;

namespace NetworkBackend.Api.DerivedRecords;

/// <summary>
/// The record gets a property for each declared text of a contract that it does not have itself. Requests copy these
/// with <c>AddTextsTo</c>, responses with <c>WithTextsOf</c>, and merge patches list all in <c>ChangedTexts</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true, Inherited = false)]
internal sealed class TextsOfAttribute<TContract> : Attribute;

/// <summary>The record gets every property of a request as an optional one, and <c>ApplyTo</c>.</summary>
/// <param name="without">The properties to leave out.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class PatchOfAttribute<TRequest>(params string[] without) : Attribute
{
    public IReadOnlyList<string> ExcludedProperties => without;
}

/// <summary>A pattern, or the empty string that removes a value in a merge patch.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class OrEmptyAttribute<TPattern> : RegularExpressionAttribute
    where TPattern : RegularExpressionAttribute, new()
{
    public OrEmptyAttribute()
        : base($"^$|{new TPattern().Pattern}") => ErrorMessage = $"{new TPattern().ErrorMessage}, or empty";
}
