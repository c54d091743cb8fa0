using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Http.Writes;

/// <summary>
/// The fields that a response record has and a request record lacks, also within their objects and lists.
/// </summary>
internal sealed class ReadOnlyFields
{
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ReadOnlyFields> _nested = new(StringComparer.Ordinal);

    public ReadOnlyFields(Type request, Type response)
    {
        var written = ItemOrOwnTypeInfo(request);
        var read = ItemOrOwnTypeInfo(response);
        if (written.Kind != JsonTypeInfoKind.Object || read.Kind != JsonTypeInfoKind.Object || written == read)
        {
            return;
        }

        foreach (var field in read.Properties.Where(it => it.Get is not null))
        {
            if (written.Properties.FirstOrDefault(it => it.Name == field.Name && it.Set is not null) is { } writable)
            {
                _nested[field.Name] = new(writable.PropertyType, field.PropertyType);
            }
            else
            {
                _names.Add(field.Name);
            }
        }
    }

    /// <summary>True for a read-only field at the top level.</summary>
    public bool Contains(JsonProperty field) => _names.Contains(field.Name);

    /// <summary>
    /// The same JSON without read-only fields. Unknown and repeated fields stay, for the validator to report.
    /// </summary>
    /// <param name="body">JSON whose texts are valid Unicode.</param>
    /// <param name="alsoWithout">Names of other fields to leave out at the top level.</param>
    public JsonElement RemoveFrom(JsonElement body, params string[] alsoWithout)
    {
        ArrayBufferWriter<byte> bytes = new();
        using (Utf8JsonWriter writer = new(bytes))
        {
            WriteWritableFields(body, writer, alsoWithout);
        }

        return JsonElement.Parse(bytes.WrittenSpan);
    }

    private void WriteWritableFields(JsonElement value, Utf8JsonWriter writer, params string[] alsoWithout)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (
                    var field in value.EnumerateObject().Where(it => !Contains(it) && !alsoWithout.Contains(it.Name))
                )
                {
                    WriteFieldWithoutNestedReadOnly(field, writer);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in value.EnumerateArray())
                {
                    WriteWritableFields(item, writer);
                }

                writer.WriteEndArray();
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private void WriteFieldWithoutNestedReadOnly(JsonProperty field, Utf8JsonWriter writer)
    {
        if (_nested.TryGetValue(field.Name, out var nested))
        {
            writer.WritePropertyName(field.Name);
            nested.WriteWritableFields(field.Value, writer);
        }
        else
        {
            field.WriteTo(writer);
        }
    }

    /// <summary>The type itself, or that of the items of a list.</summary>
    private static JsonTypeInfo ItemOrOwnTypeInfo(Type type)
    {
        var info = Json.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
        return info.Kind == JsonTypeInfoKind.Enumerable ? ItemOrOwnTypeInfo(info.ElementType!) : info;
    }
}
