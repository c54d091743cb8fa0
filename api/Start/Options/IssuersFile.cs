using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start.Options;

/// <summary>Reads the file with the trusted token issuers.</summary>
internal static class IssuersFile
{
    private static readonly JsonSerializerOptions json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, false) },
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        PropertyNameCaseInsensitive = false,
        ReadCommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    /// <summary>Adds the issuers from the configured file to the options.</summary>
    /// <exception cref="SiloRefusedException">The file cannot be read or is invalid.</exception>
    public static GatewayOptions WithIssuers(this GatewayOptions options) =>
        options with
        {
            KnownIssuers = Read(options.Issuers),
        };

    /// <summary>The issuers in a file; empty if no file is configured.</summary>
    /// <exception cref="SiloRefusedException">The file cannot be read or is invalid.</exception>
    public static ImmutableArray<Issuer> Read(string? file)
    {
        if (file is null)
        {
            return [];
        }

        ImmutableArray<Issuer> issuers;
        try
        {
            issuers = JsonSerializer.Deserialize<ImmutableArray<Issuer>>(File.ReadAllText(file), json);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or ArgumentException)
        {
            throw new SiloRefusedException($"The file of issuers '{file}' is unreadable or invalid: {e.Message}", e);
        }

        var faults =
            from issuer in issuers
            let twice = issuers.Count(it => it.Name == issuer.Name || it.Address == issuer.Address) > 1
            let fault = issuer.FindConfigurationError() ?? (twice ? "has the same name or URL as another one" : null)
            where fault is not null
            select $"The issuer '{issuer.Name}' in '{file}' {fault}.";
        return faults.FirstOrDefault() is { } sentence ? throw new SiloRefusedException(sentence) : issuers;
    }
}
