using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Tests.Changes;

/// <summary>What a part of an export says.</summary>
internal static class Exported
{
    /// <summary>Its lines.</summary>
    public static IEnumerable<JsonElement> Lines(Reply part)
    {
        Assert.Equal((200, "application/jsonl"), (part.Status, part.Header("Content-Type")));
        var text = Encoding.UTF8.GetString(part.Body);
        Assert.EndsWith("\n", text, StringComparison.Ordinal);
        return text[..^1].Split('\n').Select(line => JsonSerializer.Deserialize<JsonElement>(line));
    }

    /// <summary>Its hash.</summary>
    public static string Hash(Reply part) => Convert.ToHexStringLower(SHA256.HashData(part.Body));
}
