using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Positions;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

/// <summary>The entries, page and language requested from a feed of news, in any format.</summary>
/// <param name="Selection">The selected entries.</param>
/// <param name="Page">The page.</param>
/// <param name="Anew">True if the caller waits for a position (read your own writes), so that the copy may be too old.</param>
internal sealed record FeedFilter(Selection Selection, Page Page, bool Anew) : IBound, IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem ?? (Page.After is not null && Place is null && Arrival is null ? GatewayProblems.CursorInvalid : null);

    public string? Language => Selection.Language;

    /// <summary>The selection and the limit in canonical order, including the question mark; empty for none.</summary>
    public string Query => Page.Query;

    /// <summary>The page of a whole feed.</summary>
    public PageKey Key => new(Page.Limit, Language, Place ?? long.MaxValue);

    private long? Place => long.TryParse(Page.After, NumberStyles.None, CultureInfo.InvariantCulture, out var place) ? place : null;

    private UpdateCursor? Arrival => !Selection.IsAll && TimeKey.Read<UpdateId>(Page.After) is { } key ? new(key.Time, key.Id) : null;

    public static ValueTask<FeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var anew = http.Request.Headers.ContainsKey(ReadYourWritesMiddleware.Condition);
        return new(new FeedFilter(query.Selection(SelectionRules.News), query.Page(), anew));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.TakesSelection(
            SelectionRules.News, "first publication",
            ("centre", "An update is of all that publish it."), ("place", "News is where its centres are."), ("kind", "Only materials have a kind."));
        builder.TakesPage();
    }

    public static string KeyOf(UpdateCursor cursor) => TimeKey.Write(cursor.Dated, cursor.Id.Value);

    /// <summary>Where a selection continues. Cursors from before 0.5.0 are places in a feed.</summary>
    public async Task<UpdateCursor?> Before(FeedId feedOfPlace, IGrainFactory grains, CancellationToken cancellation) =>
        Place is { } place ? await grains.FeedQueries.CursorAt(feedOfPlace, Selection, place, cancellation) : Arrival;
}
