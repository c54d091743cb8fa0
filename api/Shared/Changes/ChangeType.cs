using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Changes;

/// <summary>A type of change that webhooks can subscribe to, one of <see cref="ChangeTypes.OfWebhooks"/>.</summary>
/// <param name="Name">The name, for example <c>update.published</c>.</param>
[JsonConverter(typeof(ChangeTypeJsonConverter)), ChangeVocabulary]
internal readonly record struct ChangeType(string Name);

internal sealed class ChangeVocabularyAttribute() : VocabularyAttribute("The type of change.", ChangeTypes.OfWebhooks);

internal sealed class ChangeTypeJsonConverter : JsonConverter<ChangeType>
{
    public override ChangeType Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String
        && reader.GetString() is { } name
        && ChangeTypes.OfWebhooks.Contains(name, StringComparer.Ordinal)
            ? new(name)
            : throw new JsonException("not a type of change");

    public override void Write(Utf8JsonWriter writer, ChangeType value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.Name);
}
