using System.Collections.Frozen;
using System.Text.Json;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>Converts enum values to their names in the API: lower-case with hyphens.</summary>
internal static class EnumNames
{
    /// <summary>The name of a value.</summary>
    public static string ApiNameOf<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    /// <summary>All names of an enum.</summary>
    public static IReadOnlyList<string> ApiNamesOf(Type type) =>
        [.. Enum.GetNames(type).Select(JsonNamingPolicy.KebabCaseLower.ConvertName).Where(IsShownInApi)];

    /// <summary>
    /// False for the names of values that say that there is nothing, or nothing any more. The API then has null, or a
    /// refusal.
    /// </summary>
    public static bool IsShownInApi(string name) => name is not ("none" or "unknown" or "deleted");

    /// <summary>The value for a name.</summary>
    public static bool TryParse<T>(string word, out T value)
        where T : struct, Enum => ValuesByName<T>.Values.TryGetValue(word, out value);

    /// <summary>The value for a name that must be valid.</summary>
    public static T Parse<T>(string word)
        where T : struct, Enum =>
        TryParse(word, out T value) ? value : throw new InvalidOperationException($"'{word}' is no {typeof(T).Name}");

    private static class ValuesByName<T>
        where T : struct, Enum
    {
        public static readonly FrozenDictionary<string, T> Values = Enum.GetValues<T>()
            .Where(it => IsShownInApi(ApiNameOf(it)))
            .ToFrozenDictionary(ApiNameOf, StringComparer.Ordinal);
    }
}
