using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>
/// Every field and enum member that <see cref="JournalJson"/> stores in events, messages and rows. It ignores unknown
/// fields, so a renamed one would lose its data silently. With NETWORK_TEST_WRITE=1, new fields are added to the file.
/// </summary>
public partial class StoredShapes
{
    private static readonly string file = Path.Combine(Repository.Root, "tests/unit/Architecture/stored-shapes.txt");

    private static readonly JsonSerializerOptions options = new(JournalJson.Options)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    private static readonly Assembly[] assemblies = [typeof(JournalJson).Assembly, typeof(Command).Assembly];

    private static readonly string[] current = [.. ShapesOfEvents().Concat(ShapesOfOtherValues()).Distinct()];

    [Fact]
    public void no_stored_field_or_enum_member_is_renamed_or_removed() =>
        Assert.Empty(File.ReadLines(file).Except(current));

    [Fact]
    public void every_stored_field_and_enum_member_is_recorded()
    {
        if (Environment.GetEnvironmentVariable("NETWORK_TEST_WRITE") == "1")
        {
            File.WriteAllLines(file, [.. File.ReadAllLines(file).Union(current).Order(StringComparer.Ordinal)]);
        }

        Assert.Empty(current.Except(File.ReadLines(file)));
    }

    private static IEnumerable<string> ShapesOfEvents() =>
        from concept in Concepts.All
        from change in Concepts.Parts(concept)[1].GetCustomAttributes<JsonDerivedTypeAttribute>()
        from line in Describe(change.DerivedType, (string)change.TypeDiscriminator!, parents: [])
        select line;

    /// <summary>The types that the source reads by name. A renamed type is renamed in the file too.</summary>
    private static IEnumerable<string> ShapesOfOtherValues()
    {
        string[] projects = ["grains", "silo"];
        var names =
            from project in projects
            from path in Repository.SourceFiles(project)
            from Match read in ReadCall().Matches(File.ReadAllText(Path.Combine(Repository.Root, project, path)))
            select read.Groups["type"].Value;
        var types = assemblies
            .SelectMany(it => it.GetTypes())
            .Where(it => !it.IsNested || it.IsNestedPrivate)
            .ToLookup(it => it.Name);
        return names.Distinct().SelectMany(name => types[name]).SelectMany(it => Describe(it, it.Name, parents: []));
    }

    /// <summary>One line for each value in the JSON: its path, and its kind or one of its enum's members.</summary>
    private static IEnumerable<string> Describe(Type declared, string path, ImmutableHashSet<Type> parents)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (type.IsEnum)
        {
            return Enum.GetValues(type).Cast<object>().Select(it => $"{path} {JsonSerializer.Serialize(it, options)}");
        }

        var json = options.GetTypeInfo(type);
        if (json.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary)
        {
            return Describe(json.ElementType!, $"{path}[]", parents);
        }

        if (json.Kind == JsonTypeInfoKind.None || parents.Contains(type))
        {
            return [$"{path} {(assemblies.Contains(type.Assembly) ? "value" : type.Name)}"];
        }

        var fields = json
            .Properties.Where(it => it.Get is not null && (it.Set is not null || it.AssociatedParameter is not null))
            .SelectMany(it => Describe(it.PropertyType, $"{path}.{it.Name}", parents.Add(type)));
        var cases = (json.PolymorphismOptions?.DerivedTypes ?? []).SelectMany(it =>
            Describe(it.DerivedType, $"{path}({it.TypeDiscriminator})", parents.Add(type))
        );
        return fields.Concat(cases).DefaultIfEmpty($"{path} empty");
    }

    [GeneratedRegex(@"JournalJson\s*\.Read<(?:ImmutableArray<)?(?<type>\w+)>")]
    private static partial Regex ReadCall();
}
