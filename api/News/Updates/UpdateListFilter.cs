using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>The filter and page of a list of updates.</summary>
internal sealed record UpdateListFilter(UpdateFilter Filter, Page Page, UpdateCursor? Before)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly SelectionRules rules = SelectionRules.News with
    {
        Parameters = SelectionRules.AllParameters.Remove("q").Remove("placeholder"),
        TakesUnknownTopic = true,
    };

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Before is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<UpdateListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var filter = new UpdateFilter(
            query.ReadId<OrganisationId>("owner"),
            Centre: null,
            Network: null,
            Topic: null,
            Tag: null,
            query.ReadEnum<UpdateState>("state"),
            From: null,
            To: null
        )
        {
            Selection = query.ReadSelection(rules),
            IsMaterial = query.ReadEnum<BooleanParameter>("isMaterial") == BooleanParameter.True,
            Material = query.ReadEnum<MaterialKind>("material"),
            Language = query.ReadText("language", 64),
        };
        var page = query.ReadPaginationParameters();
        return new(new UpdateListFilter(filter, page, ParseCursor(page.After)));
    }

    /// <summary>An update's sort key, for cursors.</summary>
    public static string CursorKeyOf(UpdateSummary summary) =>
        TimeCursorKey.Format(summary.Update.Published ?? summary.Update.Created, summary.Update.Id.Value);

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("owner", "Only updates that this centre owns.", typeof(OrganisationId));
        builder.DocumentSelectionAndEnableCache(
            rules,
            "first publication, or else creation",
            ("centre", "An update is of all that publish it."),
            ("kind", "Only materials have a kind."),
            ("lang", "That text comes first.")
        );
        builder.DocumentOptionalQueryParameter("isMaterial", "true for materials only.", typeof(BooleanParameter));
        builder.DocumentOptionalQueryParameter("material", "Only materials of this kind.", typeof(MaterialKind));
        builder.DocumentOptionalQueryParameter(
            "language",
            "Only materials with a text in this language. To choose the text of any update, use `lang`.",
            maximum: 64
        );
        builder.DocumentOptionalQueryParameter("state", "Only updates in this state.", typeof(UpdateState));
        builder.DocumentPaginationParameters();
    }

    /// <summary>An update with the requested text first.</summary>
    public UpdateSummary WithRequestedLanguageFirst(UpdateSummary update) =>
        update with
        {
            Texts = Languages.BestFirst(update.Texts, Filter.Selection.Language, it => it.Language),
        };

    private static UpdateCursor? ParseCursor(string? key) =>
        TimeCursorKey.Parse<UpdateId>(key) is { } place ? new(place.Time, place.Id) : null;
}
