using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using NetworkBackend.Tests.Architecture;

namespace NetworkBackend.Tests.Releases;

/// <summary>Every field and enum value that an event can have. A sample lacks those that it does not use.</summary>
internal static class EventForms
{
    public static JsonObject Now() =>
        new(
            from concept in Concepts.All
            from kind in Concepts.Parts(concept)[1].GetCustomAttributes<JsonDerivedTypeAttribute>()
            select KeyValuePair.Create((string)kind.TypeDiscriminator!, (JsonNode?)Of(kind.DerivedType))
        );

    /// <summary>One line for each type of event.</summary>
    public static string Text()
    {
        var lines = Now().Select(it => $"\"{it.Key}\": {it.Value!.ToJsonString()}").Order(StringComparer.Ordinal);
        return $"{{\n{string.Join(",\n", lines)}\n}}\n";
    }

    public static JsonNode Of(Type type)
    {
        if (type.IsEnum)
        {
            return string.Join(" | ", Enum.GetNames(type));
        }

        if (type.Namespace!.StartsWith(nameof(NetworkBackend), StringComparison.Ordinal))
        {
            var fields = type.GetProperties().Where(it => it.CanWrite);
            return new JsonObject(fields.Select(it => KeyValuePair.Create(it.Name, (JsonNode?)Of(it.PropertyType))));
        }

        if (type.IsGenericType)
        {
            return new JsonArray([.. type.GetGenericArguments().Select(Of)]);
        }

        return type.Name;
    }
}
