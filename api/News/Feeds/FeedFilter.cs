using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

/// <summary>The entries, page and language requested from a feed of news, in any format.</summary>
/// <param name="Selection">The selected entries.</param>
internal sealed record FeedFilter(Selection Selection, Page Page) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public Problem? Problem =>
        Page.Problem
        ?? (
            Page.After is not null && PositionCursor is null && ArrivalTimeCursor is null
                ? GatewayProblems.CursorInvalid
                : null
        );

    private long? PositionCursor =>
        Selection.IsAll && long.TryParse(Page.After, NumberStyles.None, CultureInfo.InvariantCulture, out var place)
            ? place
            : null;

    private UpdateCursor? ArrivalTimeCursor =>
        !Selection.IsAll && TimeCursorKey.Parse<UpdateId>(Page.After) is { } key ? new(key.Time, key.Id) : null;

    public static ValueTask<FeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new FeedFilter(query.ReadSelection(SelectionRules.News), query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(
            SelectionRules.News,
            "first publication",
            ("centre", "An update is of all that publish it."),
            ("place", "News is where its centres are."),
            ("kind", "Only materials have a kind.")
        );
        builder.DocumentPaginationParameters();
    }

    public FeedQuery ToQuery(FeedId feed) =>
        new(feed, Selection, Page.After is null ? null : new(PositionCursor, ArrivalTimeCursor), Page.Limit);

    /// <summary>The path of the page after a cursor; null for none.</summary>
    public string? NextPagePath(FeedCursor? cursor) =>
        cursor switch
        {
            { Arrival: { } arrival } => Page.NextPageUrl(TimeCursorKey.Format(arrival.Dated, arrival.Id.Value)),
            { Place: { } place } => Page.NextPageUrl(place.ToString(CultureInfo.InvariantCulture)),
            _ => null,
        };
}
