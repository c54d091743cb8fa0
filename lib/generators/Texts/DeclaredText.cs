using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;

namespace NetworkBackend.Generators.Texts;

/// <summary>A property of a contract with the attribute <c>Text</c>, on itself or on its parameter.</summary>
internal sealed class DeclaredText(IPropertySymbol property, AttributeData attribute)
{
    public const string Namespace = "NetworkBackend.DeclaredTexts";

    public string Name => property.Name;

    public AttributeData Attribute => attribute;

    public int MaxLength => (int)attribute.ConstructorArguments[0].Value!;

    public int MaxItems => Option("MaxItems") as int? ?? 0;

    public bool IsKeptIfOmitted => Option("KeptIfOmitted") is true;

    public bool IsList => property.Type.SpecialType != SpecialType.System_String;

    public bool IsNullable => property.NullableAnnotation == NullableAnnotation.Annotated;

    /// <summary>The constant with its limit, in the class that <see cref="ContractFields"/> writes.</summary>
    public ISymbol Limit =>
        property.ContainingNamespace.GetTypeMembers($"{property.ContainingType.Name}Limits")[0].GetMembers(Name)[0];

    /// <summary>Its comment as XML. Only available in the project that declares it.</summary>
    public string Comment =>
        Element(property.ContainingType, $"param name=\"{Name}\"", "param") ?? SummaryOf(property) ?? "";

    public static DeclaredText? Of(IPropertySymbol property)
    {
        var parameters = property
            .ContainingType.InstanceConstructors.SelectMany(it => it.Parameters)
            .Where(it => it.Name == property.Name);
        var attribute = property
            .GetAttributes()
            .Concat(parameters.SelectMany(it => it.GetAttributes()))
            .FirstOrDefault(it => it.AttributeClass?.ToDisplayString() == $"{Namespace}.TextAttribute");
        return attribute is { ConstructorArguments.Length: 2 } ? new(property, attribute) : null;
    }

    /// <summary>The texts that a record declares itself.</summary>
    public static IEnumerable<DeclaredText> In(ITypeSymbol record) =>
        PropertiesOf(record).Select(Of).OfType<DeclaredText>();

    /// <summary>The properties that can be set, without inherited ones.</summary>
    public static IEnumerable<IPropertySymbol> PropertiesOf(ITypeSymbol record) =>
        record
            .GetMembers()
            .OfType<IPropertySymbol>()
            .Where(it => it is { IsStatic: false, SetMethod.DeclaredAccessibility: Accessibility.Public });

    public static string JsonName(string name) => char.ToLowerInvariant(name[0]) + name.Substring(1);

    public static string? SummaryOf(ISymbol symbol) => Element(symbol, "summary", "summary");

    private static string? Element(ISymbol symbol, string start, string end) =>
        Regex.Match(symbol.GetDocumentationCommentXml() ?? "", $"<{start}>(.*?)</{end}>", RegexOptions.Singleline)
            is { Success: true } match
            ? Regex.Replace(match.Groups[1].Value, @"\s+", " ").Trim()
            : null;

    private object? Option(string name) => attribute.NamedArguments.FirstOrDefault(it => it.Key == name).Value.Value;
}
