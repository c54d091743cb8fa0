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
    public void every_option_is_in_exactly_one_group() =>
        Assert.Equal(
            OptionReader.AllOptions.Select(it => it.Name).Order(),
            OptionGroup.All.SelectMany(it => it.OptionNames).Order()
        );

    [Fact]
    public void the_help_text_lists_options_under_their_subject()
    {
        var help = OptionsDocument.ToHelpText();

        Assert.Contains("\nAddresses and TLS:\n  --port …  (8080)\n", help, StringComparison.Ordinal);
    }

    [Fact]
    public void the_first_group_has_the_settings_in_the_packages_template()
    {
        var template = File.ReadAllText(Path.Combine(Repository.Root, "deploy", "debian", "environment"));

        var inTemplate = OptionReader.AllOptions.Where(it =>
            template.Contains($"{it.Variable}=", StringComparison.Ordinal)
        );

        Assert.Equal(inTemplate.Select(it => it.Name).Order(), OptionGroup.All[0].OptionNames.Order());
    }

    [Fact]
    public void every_option_is_documented_with_a_description_and_has_a_unique_variable()
    {
        var page = OptionsDocument.ToMarkdown();
        Assert.All(OptionReader.AllOptions.Select(it => it.Name), it =>
            Assert.Contains($"| `{it}` |", page, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("|  |\n", page, StringComparison.Ordinal);
        Assert.Equal(
            OptionReader.AllOptions.Length,
            OptionReader.AllOptions.Select(it => it.Variable).Distinct().Count()
        );
    }
}
