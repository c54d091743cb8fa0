using System.Text.RegularExpressions;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Gives all addresses of one kind of page the same name. The examples keep names of their own.</summary>
internal sealed partial class AddressShapes(Examples examples)
{
    public string ShapeOf(string address)
    {
        var parts = address.Split('?', 2);
        var path = examples.Items.Aggregate(parts[0], (named, example) =>
            named.Replace(example.Value, $"{{{example.Key}}}", StringComparison.Ordinal)
        );
        path = ItemId().Replace(path, "{$1}");
        path = TitleBeforeId().Replace(path, "");
        path = CentreId().Replace(path, "{centre}");
        path = NumberOrCode().Replace(path, "{n}");
        path = PageOfSeries().Replace(path, "{page}");
        return parts is [_, var query] ? $"{path}?{ParameterValue().Replace(query, "")}" : path;
    }

    [GeneratedRegex(@"\b([a-z]{3})-[a-z0-9]{16,}")]
    private static partial Regex ItemId();

    [GeneratedRegex(@"(?<=/)[\w%-]+-(?=\{)")]
    private static partial Regex TitleBeforeId();

    [GeneratedRegex(@"senter-\d+")]
    private static partial Regex CentreId();

    [GeneratedRegex(@"(?<=/)([\d-]+|[0-9a-f]{32,})(?=$|[/.])")]
    private static partial Regex NumberOrCode();

    [GeneratedRegex(@"(?<=/(topics|hjelp)/)[\w-]+|(?<=^/(docs|problems)/).+")]
    private static partial Regex PageOfSeries();

    /// <summary>Except for the parameters that choose a view.</summary>
    [GeneratedRegex(@"(?<!\b(vis|hva|del|state))=[^&]*")]
    private static partial Regex ParameterValue();
}
