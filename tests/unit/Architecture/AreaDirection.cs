using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>In the project grains, an area uses the implementation only of areas below it.</summary>
[Trait("Size", "rest")]
public partial class AreaDirection
{
    /// <summary>
    /// Uses that point upwards, as a concept and the class that it uses. This list only gets shorter.
    /// </summary>
    private static readonly string[] exceptions =
    [
        // A person's erasure or departure removes their registrations and their mail in the same transaction.
        "Persons uses NotificationSettingsGrain",
        "Persons uses PersonRegistrations",
        // A picture's change and the events of the feeds that show it are one transaction.
        "Pictures uses EntryPictureChanged",
        "Pictures uses FeedChanges",
        "Pictures uses UpdateFeeds",
    ];

    private static readonly Type[] types = typeof(GrainServices).Assembly.GetTypes();
    private static readonly Dictionary<string, int> levels = DeclaredLevels().Distinct().ToDictionary();
    private static readonly string[] upwardUses = [.. UpwardUses().Distinct().Order(StringComparer.Ordinal)];

    [Fact]
    public void an_area_uses_only_lower_areas_apart_from_the_listed_exceptions() =>
        Assert.All(upwardUses, it => Assert.Contains(it, exceptions));

    [Fact]
    public void every_listed_exception_is_still_needed() => Assert.Empty(exceptions.Except(upwardUses));

    [Fact]
    public void every_type_belongs_to_an_area_with_a_level() =>
        Assert.Empty(
            from type in types
            where !type.IsNested && !type.Name.Contains('<') && LevelOf(type) is null
            where type.Namespace?.StartsWith("NetworkBackend.", StringComparison.Ordinal) == true
            where type.Namespace != "NetworkBackend.Generators"
            select type.Name
        );

    private static IEnumerable<string> UpwardUses() =>
        from user in types
        from used in Mentions.Of(user)
        where used.Assembly == user.Assembly && LevelOf(used) > LevelOf(user)
        select $"{user.Namespace!.Split('.')[1]} uses {NameOf(used)}";

    private static int? LevelOf(Type type) => levels.TryGetValue(NameOf(type), out var level) ? level : null;

    /// <summary>The name of the outermost type, which <see cref="OneTypePerName"/> keeps unique.</summary>
    private static string NameOf(Type type) =>
        type.DeclaringType is { } outer ? NameOf(outer) : type.Name.Split('`')[0];

    private static IEnumerable<(string Type, int Level)> DeclaredLevels() =>
        from area in Areas.All.Index()
        from path in Repository.SourceFiles($"grains/{area.Item}")
        let source = File.ReadAllText(Path.Combine(Repository.Root, "grains", area.Item, path))
        from Match declaration in Declaration().Matches(source)
        select (declaration.Groups["name"].Value, area.Index);

    [GeneratedRegex(
        @"^(public|internal) ([a-z]+ )*(class|record|struct|enum|interface|delegate [^(]+) (?<name>\w+)",
        RegexOptions.Multiline
    )]
    private static partial Regex Declaration();
}
