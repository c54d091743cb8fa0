using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace NetworkBackend.Generators.Texts;

/// <summary>
/// Gives a record of the API with <c>PatchOf</c> every property of that request as an optional one, with the same
/// limits, and <c>ApplyTo</c>. Properties that the record has itself are left to it.
/// </summary>
[Generator(LanguageNames.CSharp)]
public sealed class ApiPatches : IIncrementalGenerator
{
    /// <inheritdoc/>
    public void Initialize(IncrementalGeneratorInitializationContext context) =>
        ApiTexts.Extend(context, "PatchOfAttribute`1", Members);

    private static IEnumerable<string> Members(INamedTypeSymbol patch, AttributeData patchOf)
    {
        var request = patchOf.AttributeClass!.TypeArguments[0];
        var leftOut = patchOf.ConstructorArguments[0].Values.Select(it => (string?)it.Value).Concat(patch.MemberNames);
        var properties = WithInherited(request).Where(it => !leftOut.Contains(it.Name)).ToArray();
        var texts = request
            .GetAttributes()
            .Where(it => it.AttributeClass?.Name == "TextsOfAttribute")
            .SelectMany(it => ApiTexts.AddedTo(request, it))
            .ToArray();
        var assignments = properties
            .Select(it => Assignment(it.Name, IsRemovable(it)))
            .Concat(
                texts.Select(it =>
                    Assignment(it.Name, it is { IsList: false, IsNullable: true, IsKeptIfOmitted: false })
                )
            );
        return
        [
            .. properties.Select(Property),
            .. texts.Select(ApiTexts.PatchProperty),
            $"public {request} ApplyTo({request} current) => current with {{ {string.Join(", ", assignments)} }};",
        ];
    }

    private static IEnumerable<IPropertySymbol> WithInherited(ITypeSymbol? type) =>
        type is null ? [] : DeclaredText.PropertiesOf(type).Concat(WithInherited(type.BaseType));

    private static bool IsRemovable(IPropertySymbol property) =>
        property is { Type.SpecialType: SpecialType.System_String, NullableAnnotation: NullableAnnotation.Annotated }
        && property.GetAttributes().All(it => it.AttributeClass?.Name != "OneOfAttribute");

    private static string Assignment(string name, bool isRemovable) =>
        $"{name} = {(isRemovable ? $"{name} is \"\" ? null : " : "")}{name} ?? current.{name}";

    private static string Property(IPropertySymbol property)
    {
        // What omitting a field means in the request does not hold for a patch.
        var comment = Regex.Replace(DeclaredText.SummaryOf(property) ?? "", @"\s*Omit [^.]*\.", "");
        comment += property switch
        {
            _ when IsRemovable(property) => ApiTexts.TextInPatch,
            _ when property.Type.ToDisplayString().Contains("ImmutableArray") => ApiTexts.ListInPatch,
            _ => "",
        };
        var attributes = property
            .GetAttributes()
            .Select(it => $"[{(IsRemovable(property) ? AllowingEmpty(it) : Copy(it))}]");
        var type = property.Type.ToDisplayString().TrimEnd('?');
        return $$"""
            {{(comment.Length == 0 ? "" : $"/// <summary>{comment}</summary>")}}
            {{string.Concat(attributes)}} public {{type}}? {{property.Name}} { get; init; }
            """;
    }

    private static string AllowingEmpty(AttributeData attribute) =>
        attribute.AttributeClass switch
        {
            { Name: "StringLengthAttribute" } => $"StringLength({attribute.ConstructorArguments[0].Value})",
            { Name: "RegularExpressionAttribute" } => Copy(attribute, prefix: "\"^$|\" + "),
            { BaseType.Name: "RegularExpressionAttribute" } type => $"{ApiTexts.Namespace}.OrEmpty<{type}>",
            _ => Copy(attribute),
        };

    private static string Copy(AttributeData attribute, string prefix = "")
    {
        var arguments = attribute
            .ConstructorArguments.SelectMany(it => it.Kind == TypedConstantKind.Array ? it.Values.ToArray() : [it])
            .Select(it => it.ToCSharpString())
            .Concat(attribute.NamedArguments.Select(it => $"{it.Key} = {it.Value.ToCSharpString()}"));
        return $"{attribute.AttributeClass}({prefix}{string.Join(", ", arguments)})";
    }
}
