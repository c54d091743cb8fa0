using System.Text.Json;
using System.Text.Json.Serialization;

namespace NetworkBackend.Silo.Demo;

/// <summary>A text of the demo file, in the one language in which it is loaded.</summary>
internal sealed record DemoText(string Value, string Language)
{
    /// <summary>
    /// Reads <c>{ "nb": "…", "en": "…" }</c> in the chosen language, or else in Bokmål. A plain string is in Bokmål.
    /// </summary>
    private static DemoText Read(ref Utf8JsonReader reader, string language)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            return new(reader.GetString()!, "nb");
        }

        var translations = JsonElement.ParseValue(ref reader);
        foreach (var candidate in (string[])[language, "nb"])
        {
            if (translations.TryGetProperty(candidate, out var text) && text.ValueKind == JsonValueKind.String)
            {
                return new(text.GetString()!, candidate);
            }
        }

        throw new JsonException($"a text with translations needs \"nb\": {translations}");
    }

    /// <summary>Reads a text whose language is stored with it.</summary>
    internal sealed class Converter(string language) : JsonConverter<DemoText>
    {
        public override DemoText Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DemoText.Read(ref reader, language);

        public override void Write(Utf8JsonWriter writer, DemoText value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Value);
    }

    /// <summary>Lets any other string of the file have translations too.</summary>
    internal sealed class StringConverter(string language) : JsonConverter<string>
    {
        public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DemoText.Read(ref reader, language).Value;

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value);
    }
}
