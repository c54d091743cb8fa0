using NetworkBackend.Api.Start.Options;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Html;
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
            typeof(Difference),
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

    [Fact, Trait("Size", "rest")]
    public void no_two_types_share_a_name_apart_from_the_exceptions() =>
        Assert.Empty(repeated.Where(it => !IsException(it)).Select(it => string.Join(" and ", it.AsEnumerable())));

    [Fact]
    public void the_check_detects_the_known_duplicate_type_names() => Assert.Contains(repeated, IsException);

    /// <summary>Razor names the class after the file.</summary>
    private static bool IsException(Type[] types) => types[0].Name == "_Imports";
}
