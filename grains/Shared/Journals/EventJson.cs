using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Names the events of an aggregate. The name is stored in the event log and never changes, whatever the type is
/// called.
/// </summary>
internal static class EventJson<TEvent>
    where TEvent : class
{
    private static readonly FrozenDictionary<string, Type> types = typeof(TEvent)
        .GetCustomAttributes<JsonDerivedTypeAttribute>()
        .ToFrozenDictionary(it => (string)it.TypeDiscriminator!, it => it.DerivedType);

    private static readonly FrozenDictionary<Type, string> names = types.ToFrozenDictionary(
        it => it.Value,
        it => it.Key
    );

    /// <summary>False for an event of a newer version.</summary>
    public static bool Knows(string name) => types.ContainsKey(name);

    public static string NameOf(TEvent change) => names[change.GetType()];

    public static string Write(TEvent change) =>
        JsonSerializer.Serialize(change, change.GetType(), JournalJson.Options);

    public static TEvent Read(string name, string payload) =>
        types.TryGetValue(name, out var type)
            ? (TEvent)JsonSerializer.Deserialize(payload, type, JournalJson.Options)!
            : throw new JsonException($"the journal has an event '{name}' that this version does not know");
}
