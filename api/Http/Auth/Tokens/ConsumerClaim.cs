using System.Text.Json;
using Microsoft.IdentityModel.JsonWebTokens;

namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>
/// Reads the organisation of a token (Maskinporten):
/// <c>{ "authority": "iso6523-actorid-upis", "ID": "0192:987654321" }</c>, or the same within <c>Identifier</c>. The
/// names are case-insensitive. 0192 is the code of the Norwegian register in ISO 6523, and 9908 its former code; Digdir
/// documents both.
/// </summary>
internal static class ConsumerClaim
{
    private const string Authority = "iso6523-actorid-upis";

    /// <summary>The organisation number, nine digits; null if there is none.</summary>
    public static string? ReadOrganisationNumber(JsonWebToken token)
    {
        if (!token.TryGetPayloadValue<JsonElement>("consumer", out var consumer))
        {
            return null;
        }

        var identifier = FindSingleProperty(consumer, "identifier") ?? consumer;
        if (StringPropertyOf(identifier, "authority") != Authority)
        {
            return null;
        }

        if (StringPropertyOf(identifier, "id")?.Split(':') is not ["0192" or "9908", { Length: 9 } number])
        {
            return null;
        }

        return number.All(char.IsAsciiDigit) ? number : null;
    }

    private static string? StringPropertyOf(JsonElement from, string name) =>
        FindSingleProperty(from, name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    /// <summary>The field with this name; null if there is none, or more than one.</summary>
    private static JsonElement? FindSingleProperty(JsonElement from, string name) =>
        from.ValueKind == JsonValueKind.Object
        && from.EnumerateObject().Where(it => it.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).ToArray()
            is [var only]
            ? only.Value
            : null;
}
