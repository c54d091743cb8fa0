using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Keys;

/// <summary>A permission that a key can be limited to; one of <see cref="AllScopeNames"/>.</summary>
/// <param name="Name">E.g. <c>updates.write</c>.</param>
[JsonConverter(typeof(PermissionJsonConverter)), PermissionVocabulary]
internal readonly record struct Permission(string Name)
{
    /// <summary>The scopes of API keys: the permissions of all operations.</summary>
    public static IReadOnlyList<string> AllScopeNames => ApiConcepts.Operations.Permissions;
}

internal sealed class PermissionVocabularyAttribute()
    : VocabularyAttribute("A permission of an API key.", Permission.AllScopeNames);

internal sealed class PermissionJsonConverter : JsonConverter<Permission>
{
    public override Permission Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String
        && reader.GetString() is { } name
        && Permission.AllScopeNames.Contains(name, StringComparer.Ordinal)
            ? new(name)
            : throw new JsonException("not a permission");

    public override void Write(Utf8JsonWriter writer, Permission value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.Name);
}
