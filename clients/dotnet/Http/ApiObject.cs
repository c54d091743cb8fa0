using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace NetworkBackend.ApiClient;

/// <summary>A JSON object of the API. States and kinds are strings, because a later server may add values.</summary>
public abstract record ApiObject
{
    internal static JsonSerializerOptions JsonOptions { get; } =
        new(JsonSerializerDefaults.Web)
        {
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };

    /// <summary>The fields that this record does not name. In a request, they are sent too.</summary>
    [JsonExtensionData]
    public IDictionary<string, JsonElement>? OtherFields { get; set; }
}

/// <summary>A resource as it was read.</summary>
public abstract record Versioned : ApiObject
{
    /// <summary>What later writes send as <c>If-Match</c>. Null in lists; <c>*</c> stands for any version.</summary>
    [JsonIgnore]
    public string? ETag { get; init; }
}

internal interface IPage
{
    string? Next { get; }
}

internal sealed record Page<T>(IReadOnlyList<T> Items, string? Next) : IPage;
