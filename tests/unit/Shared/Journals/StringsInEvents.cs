using System.Text.Json.Serialization.Metadata;
using NetworkBackend.Tests.Architecture;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Journals;

/// <summary>
/// A string in an event stays forever, unless its aggregate names it in <c>Texts</c>. So each one that stays is listed
/// on purpose.
/// </summary>
public class StringsInEvents
{
    private const string Listed = "tests/unit/Shared/Journals/strings-that-stay.txt";

    [Fact]
    public void every_string_in_an_event_is_erasable_or_listed_as_permanent()
    {
        var listed = File.ReadLines(Path.Combine(Repository.Root, Listed))
            .Where(it => it is not ("" or ['#', ..]))
            .ToHashSet();
        var staying = Concepts.All.SelectMany(Staying).ToHashSet();

        Assert.True(
            staying.IsSubsetOf(listed),
            $"These can never be erased. If people write them, name them in the aggregate's Texts, and otherwise in {Listed}:\n"
                + string.Join('\n', staying.Except(listed).Order(StringComparer.Ordinal))
        );
        Assert.Empty(listed.Except(staying));
    }

    private static IEnumerable<string> Staying(Type concept) =>
        from place in PlacesIn(Concepts.Parts(concept)[1], [], [])
        let payload = place.Reverse().Aggregate("\"text\"", (inner, name) => $"{{\"{name}\":{inner}}}")
        where Concepts.TextsOf(concept).ExtractTexts(payload).Texts is null
        select $"{Concepts.NameOf(concept)} {string.Join('.', place)}";

    /// <summary>Ids have types of their own, and are not looked into.</summary>
    private static IEnumerable<string[]> PlacesIn(Type type, string[] place, Type[] around)
    {
        if (type == typeof(string))
        {
            return [place];
        }

        type = Nullable.GetUnderlyingType(type) ?? type;
        if (around.Contains(type))
        {
            return [];
        }

        var json = new DefaultJsonTypeInfoResolver().GetTypeInfo(type, JournalJson.Options);
        Type[] within = [.. around, type];
        return json.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary
            ? PlacesIn(json.ElementType!, place, within)
            :
            [
                .. json
                    .Properties.Where(it => it.Get is not null)
                    .SelectMany(it => PlacesIn(it.PropertyType, [.. place, it.Name], within)),
                .. (json.PolymorphismOptions?.DerivedTypes ?? []).SelectMany(it =>
                    PlacesIn(it.DerivedType, place, within)
                ),
            ];
    }
}
