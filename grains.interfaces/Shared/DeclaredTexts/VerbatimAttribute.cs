namespace NetworkBackend.DeclaredTexts;

/// <summary>
/// Marks a part of a command that the grain gets as it was sent, such as an id or words to search for. In all other
/// parts, links lose their reader's e-mail address.
/// </summary>
/// <remarks>On a record's parameter or property, write <c>[field: Verbatim]</c>.</remarks>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Field)]
public sealed class VerbatimAttribute : Attribute;
