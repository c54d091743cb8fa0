using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Gateway;

/// <summary>The history of the API belongs in the upgrade steps of docs/releases.md.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public partial class DescribingTodaysApi(RunningGateway gateway)
{
    [Fact]
    public void no_openapi_description_names_a_release()
    {
        var descriptions = DescriptionField().Matches(gateway.Description.Document.GetRawText());

        Assert.NotEmpty(descriptions);
        Assert.Empty(
            from description in descriptions
            from mention in ReleaseMention().Matches(description.Value)
            select mention.Value
        );
    }

    [GeneratedRegex(@"""(description|summary)"":\s*""([^""\\]|\\.)*""")]
    private static partial Regex DescriptionField();

    /// <summary>Three numbers that are no part of an IP address, with the words before them.</summary>
    [GeneratedRegex(@"[\w ]{0,40}(?<![\d.])0\.\d+\.\d+(?!\.?\d)")]
    private static partial Regex ReleaseMention();
}
