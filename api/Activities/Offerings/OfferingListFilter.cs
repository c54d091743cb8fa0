using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Offerings;

/// <summary>The selection and page of a list of offerings.</summary>
internal sealed record OfferingListFilter(Selection Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly SelectionRules rules = new(
        "centre",
        "network",
        "region",
        "topic",
        "tag",
        "kind",
        "lang",
        "forWhom"
    )
    {
        Kinds = SelectionRules.NamesOf<OfferingKind>(),
    };

    public Problem? Problem => Page.Problem;

    public static ValueTask<OfferingListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new OfferingListFilter(query.ReadSelection(rules), query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(
            rules,
            dated: "",
            ("centre", "Staff also see their own centre's drafts."),
            ("lang", "That text comes first.")
        );
        builder.DocumentPaginationParameters();
    }

    /// <summary>An offering with the requested text first.</summary>
    public OfferingView WithRequestedLanguageFirst(OfferingView offering) =>
        offering with
        {
            Facts = offering.Facts with
            {
                Texts = Languages.BestFirst(offering.Facts.Texts, Selection.Language, it => it.Language),
            },
        };
}
