using NetworkBackend.Api.Start.Options;
using NetworkBackend.Html;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Architecture;

/// <summary>A name means one type in the whole program. Nested types belong to the type around them.</summary>
public class OneTypePerName
{
    private static readonly IReadOnlyList<Type[]> repeated =
    [
        .. new[]
        {
            typeof(StartOptions),
            typeof(GrainAccess),
            typeof(IAggregateDefinition<,>),
            typeof(HtmlSanitizer),
            typeof(NetworkSilo),
            typeof(NetworkBackend.Web.Site),
            typeof(NetworkBackend.Lists.Rows.ImportedRow),
            typeof(NetworkBackend.Places.Place),
            typeof(NetworkBackend.Shared.Texts.Difference),
        }
            .SelectMany(it => it.Assembly.GetTypes())
            .Where(type =>
                !type.IsNested
                && !type.Name.Contains('<')
                && type.Namespace?.StartsWith("NetworkBackend", StringComparison.Ordinal) == true
            )
            .GroupBy(it => it.Name.Split('`')[0], StringComparer.Ordinal)
            .Where(it => it.Select(type => type.Namespace).Distinct().Count() > 1)
            .Select(it => it.ToArray()),
    ];

    [Fact]
    public void holds_everywhere() =>
        Assert.Empty(repeated.Where(it => !IsException(it)).Select(it => string.Join(" and ", it.AsEnumerable())));

    [Fact]
    public void would_be_noticed_if_it_did_not() => Assert.Contains(repeated, IsException);

    /// <summary>Razor names the class after the file.</summary>
    private static bool IsException(Type[] types) => types[0].Name == "_Imports";
}
