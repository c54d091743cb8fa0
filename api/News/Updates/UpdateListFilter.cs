using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Members;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>The filter and page of a list of updates.</summary>
internal sealed record UpdateListFilter(UpdateFilter Filter, Page Page, UpdateCursor? Before)
    : IBound,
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
            query.Id<OrganisationId>("owner"),
            Centre: null,
            Network: null,
            Topic: null,
            Tag: null,
            query.Word<UpdateState>("state"),
            From: null,
            To: null
        )
        {
            Selection = query.Selection(rules),
            IsMaterial = query.Word<YesOrNo>("isMaterial") == YesOrNo.True,
            Material = query.Word<MaterialKind>("material"),
            Language = query.Text("language", 64),
        };
        var page = query.Page();
        return new(new UpdateListFilter(filter, page, Place(page.After)));
    }

    /// <summary>An update's sort key, for cursors.</summary>
    public static string Key(UpdateSummary summary) =>
        TimeKey.Write(summary.Update.Published ?? summary.Update.Created, summary.Update.Id.Value);

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Takes("owner", "Only updates that this centre owns.", typeof(OrganisationId));
        builder.TakesSelection(
            rules,
            "first publication, or else creation",
            ("centre", "An update is of all that publish it."),
            ("kind", "Only materials have a kind."),
            ("lang", "That text comes first.")
        );
        builder.Takes("isMaterial", "true for materials only.", typeof(YesOrNo));
        builder.Takes("material", "Only materials of this kind.", typeof(MaterialKind));
        builder.Takes(
            "language",
            "Only materials with a text in this language. To choose the text of any update, use `lang`.",
            most: 64
        );
        builder.Takes("state", "Only updates in this state.", typeof(UpdateState));
        builder.TakesPage();
    }

    /// <summary>An update with the requested text first.</summary>
    public UpdateSummary InLanguage(UpdateSummary update) =>
        update with
        {
            Texts = Languages.BestFirst(update.Texts, Filter.Selection.Language, it => it.Language),
        };

    private static UpdateCursor? Place(string? key) =>
        TimeKey.Read<UpdateId>(key) is { } place ? new(place.Time, place.Id) : null;
}
