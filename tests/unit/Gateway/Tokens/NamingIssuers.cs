using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Gateway.Tokens;

public sealed class NamingIssuers : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void issuers_are_read_from_the_file_with_their_metadata_urls()
    {
        File.WriteAllText(
            _file,
            """
            [
              { "name": "maskinporten", "issuer": "https://maskinporten.no/", "about": "organisations", "scopePrefix": "network" }, // machines
              { "name": "ansattporten", "issuer": "https://ansattporten.no", "about": "persons", "audience": "https://network.example" },
            ]
            """
        );
        var issuers = IssuersFile.Read(_file);
        Assert.Equal(
            [
                "https://maskinporten.no/.well-known/oauth-authorization-server",
                "https://ansattporten.no/.well-known/openid-configuration",
            ],
            issuers.Select(it => it.MetadataAddress.AbsoluteUri)
        );
        Assert.Empty(IssuersFile.Read(null));
    }

    [Theory]
    [InlineData(
        """{ "name": "A b", "issuer": "https://a.example", "about": "persons", "audience": "x" }""",
        "needs a name"
    )]
    [InlineData("""{ "name": "a", "issuer": "http://a.example", "about": "persons", "audience": "x" }""", "https")]
    [InlineData("""{ "name": "a", "issuer": "a.example", "about": "persons", "audience": "x" }""", "https")]
    [InlineData("""{ "name": "a", "issuer": "https://a.example", "about": "persons" }""", "audience")]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audience": "x", "scopePrefix": "p" }""",
        "scopePrefix"
    )]
    [InlineData("""{ "name": "a", "issuer": "https://a.example", "about": "organisations" }""", "scopePrefix")]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audience": "x", "metadata": "http://a.example/m" }""",
        "metadata"
    )]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audience": "x", "acr": [] }""",
        "acr"
    )]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audience": "x", "acr": ["a b"] }""",
        "acr"
    )]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "organisations", "scopePrefix": "p", "acr": ["high"] }""",
        "acr"
    )]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "everybody", "audience": "x" }""",
        "is unreadable or invalid"
    )]
    [InlineData(
        """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audiance": "x" }""",
        "is unreadable or invalid"
    )]
    [InlineData("""{ "name": "a", "about": "persons", "audience": "x" }""", "is unreadable or invalid")]
    public void an_invalid_issuer_is_refused_with_the_cause(string issuer, string says)
    {
        File.WriteAllText(_file, $"[{issuer}]");
        Assert.Contains(
            says,
            Assert.Throws<SiloRefusedException>(() => IssuersFile.Read(_file)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void two_entries_with_the_same_issuer_are_refused()
    {
        const string one = """{ "name": "a", "issuer": "https://a.example", "about": "persons", "audience": "x" }""";
        File.WriteAllText(_file, $"[{one}, {one.Replace("\"a\"", "\"b\"", StringComparison.Ordinal)}]");
        Assert.Contains(
            "another one",
            Assert.Throws<SiloRefusedException>(() => IssuersFile.Read(_file)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void a_missing_issuers_file_is_refused() =>
        Assert.Contains(
            "is unreadable or invalid",
            Assert.Throws<SiloRefusedException>(() => IssuersFile.Read("/nowhere/issuers.json")).Message,
            StringComparison.Ordinal
        );
}
