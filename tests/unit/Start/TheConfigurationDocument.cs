using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start;

public class TheConfigurationDocument
{
    /// <summary>With NETWORK_TEST_WRITE=1 it is written anew.</summary>
    [Fact]
    public async Task the_configuration_page_matches_the_options_in_the_code()
    {
        var file = Path.Combine(Repository.Root, "docs", "reference", "configuration.md");
        if (Environment.GetEnvironmentVariable("NETWORK_TEST_WRITE") == "1")
        {
            await File.WriteAllTextAsync(file, OptionsDocument.ToMarkdown());
        }

        Assert.Equal(OptionsDocument.ToMarkdown(), await File.ReadAllTextAsync(file));
    }

    [Fact]
    public void every_option_is_documented_with_a_description_and_has_a_unique_variable()
    {
        var page = OptionsDocument.ToMarkdown();
        Assert.All(OptionReader.AllOptions, it => Assert.Contains($"| `{it.Name}` |", page, StringComparison.Ordinal));
        Assert.DoesNotContain("|  |\n", page, StringComparison.Ordinal);
        Assert.Equal(
            OptionReader.AllOptions.Length,
            OptionReader.AllOptions.Select(it => it.Variable).Distinct().Count()
        );
    }
}
