using System.Collections.Frozen;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>
/// What comments in the code say about records and their fields, for the reference. The compiler writes them to a file
/// beside the assembly. The framework's own generator fails if two assemblies have a type with the same name.
/// </summary>
internal static partial class CodeComments
{
    private static readonly Lazy<FrozenDictionary<string, string>> all = new(LoadComments);

    /// <summary>The comment of a type; null if it has none.</summary>
    public static string? MarkdownSummaryOf(Type type) => all.Value.GetValueOrDefault($"T:{XmlDocNameOf(type)}");

    /// <summary>The comment of a property; null if it has none.</summary>
    public static string? MarkdownSummaryOf(MemberInfo property) =>
        all.Value.GetValueOrDefault($"P:{XmlDocNameOf(property.DeclaringType!)}.{property.Name}");

    private static string? XmlDocNameOf(Type type) => type.FullName?.Replace('+', '.');

    private static FrozenDictionary<string, string> LoadComments()
    {
        var file = Path.Combine(AppContext.BaseDirectory, $"{typeof(CodeComments).Assembly.GetName().Name}.xml");
        if (!File.Exists(file))
        {
            return FrozenDictionary<string, string>.Empty;
        }

        var summaries =
            from member in XDocument.Load(file).Descendants("member")
            let name = member.Attribute("name")!.Value
            where name[0] is 'T' or 'P' && member.Element("summary") is not null
            select KeyValuePair.Create(
                name,
                WhitespacePattern().Replace(ToMarkdown(member.Element("summary")!), " ").Trim()
            );
        return summaries.ToFrozenDictionary();
    }

    /// <summary>The text, with backticks around code.</summary>
    private static string ToMarkdown(XElement comment)
    {
        StringBuilder text = new();
        foreach (var node in comment.Nodes())
        {
            text.Append(
                node switch
                {
                    XText plain => plain.Value,
                    XElement { Name.LocalName: "c" } element => $"`{element.Value}`",
                    XElement { Name.LocalName: "see" or "paramref" } element =>
                        $"`{JsonFieldNameOf(element.FirstAttribute!.Value)}`",
                    XElement element => ToMarkdown(element),
                    _ => "",
                }
            );
        }

        return text.ToString();
    }

    /// <summary>The field's name in JSON.</summary>
    private static string JsonFieldNameOf(string member) =>
        JsonNamingPolicy.CamelCase.ConvertName(member.Split('(')[0].Split('.')[^1]);

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhitespacePattern();
}
