using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Search;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Search;

/// <summary>The search words and filters.</summary>
internal sealed partial record SearchFilter(Selection Selection, Page Page, SearchCursor? After, Problem? Wordless)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly SelectionRules rules = new(
        "q",
        "kind",
        "centre",
        "member",
        "network",
        "topic",
        "tag",
        "lang",
        "from",
        "to"
    )
    {
        Kinds = SelectionRules.NamesOf<ThingKind>(),
        TakesUnknownTopic = true,
    };

    public Problem? Problem =>
        Page.Problem ?? Wordless ?? (Page.After is not null && After is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<SearchFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var selection = query.ReadSelection(rules);
        var page = query.ReadPaginationParameters();
        return new(
            new SearchFilter(
                selection,
                page,
                ParseCursor(page.After),
                FindSearchWordsError(selection.Words) is { } wrong
                    ? GatewayProblems.Query.WithErrors([KeyValuePair.Create("q", ImmutableArray.Create(wrong))])
                    : null
            )
        );
    }

    /// <summary>The cursor's key for a result.</summary>
    public static string CursorKeyOf(FoundThing hit) =>
        string.Create(CultureInfo.InvariantCulture, $"{hit.Place.Tier} {hit.Place.Number}");

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentRequiredQueryParameter(
            "q",
            "The search words, in any inflected form. \"Quotation marks\" search for an exact phrase, and * at the end of a word for a prefix."
        );
        builder.DocumentSelectionAndEnableCache(
            rules with
            {
                Parameters = rules.Parameters.Remove("q"),
            },
            "the result's date",
            ("lang", "Results without such a text are left out.")
        );
        builder.DocumentPaginationParameters();
    }

    private static string? FindSearchWordsError(string? words)
    {
        if (words is null)
        {
            return "is required: the search words";
        }

        return ShortWildcardPrefixPattern().IsMatch(words)
            ? "must have at least two letters or digits before a *"
            : null;
    }

    [GeneratedRegex(@"(?<![\p{L}\p{M}\p{Nd}])[\p{L}\p{Nd}]\*", RegexOptions.CultureInvariant)]
    private static partial Regex ShortWildcardPrefixPattern();

    private static SearchCursor? ParseCursor(string? key) =>
        key?.Split(' ') is [var tier, var number]
        && int.TryParse(tier, NumberStyles.None, CultureInfo.InvariantCulture, out var well)
        && long.TryParse(number, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var place)
            ? new(well, place)
            : null;
}
