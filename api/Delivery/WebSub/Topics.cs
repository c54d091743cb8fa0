using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Web.Selections;
using NetworkBackend.WebSub;

namespace NetworkBackend.Api.WebSub;

/// <summary>A feed document with support for WebSub.</summary>
/// <param name="Address">The URL, as the subscriber wrote it.</param>
/// <param name="Request">What that URL asks for.</param>
internal sealed record Topic(string Address, FeedRequest Request)
{
    /// <summary>The feed whose version grows when the document may have changed.</summary>
    public FeedId Feed =>
        Request is { List.Feed: { } feed, Selection.IsByLocation: false } ? feed : SubscriptionRequest.AnyChange;
}

/// <summary>Recognises the URLs of public feed documents, and renders them.</summary>
internal sealed class Topics(FeedFiles files, SelectionContexts contexts) : ISingleton
{
    private const string Prefix = "/feeds/";

    /// <summary>The problem for a URL that is no public feed document of this installation.</summary>
    public static Problem UnknownTopic { get; } =
        new(
            404,
            "hub.topic_unknown",
            "`hub.topic` must be the URL of a public Atom, RSS or JSON feed of this installation, without a cursor. Open it to see what is wrong."
        );

    /// <summary>The document at a URL; null if it does not exist or does not support subscriptions.</summary>
    public async Task<Topic?> FindPublicFeedByUrl(string address)
    {
        if (
            ParseTopicUrl(address) is not { Request: var request } topic
            || !await files.CanRead(request, Caller.Public, CancellationToken.None)
        )
        {
            return null;
        }

        var at = await contexts.LoadSiteContext(request.Selection, request.Site, CancellationToken.None);
        return at.FindUnknownNames(request.Selection).Any() ? null : topic;
    }

    /// <summary>Renders the current document; null if the feed no longer exists.</summary>
    public async Task<Representation?> RenderFeedAtUrl(string address, CancellationToken cancellation)
    {
        if (ParseTopicUrl(address) is not { } topic)
        {
            return null;
        }

        var result = await files.GetDocument(topic.Request, Caller.Public, cancellation);
        return (result as PreparedResponse)?.Representation;
    }

    /// <summary>The URL of the hub for a document.</summary>
    public static string HubUrlOf(string address) =>
        $"{new Uri(address).GetLeftPart(UriPartial.Authority)}{HubEndpoints.Path}";

    /// <summary>Parses the URL. Feeds of members are excluded, because they need a credential.</summary>
    private static Topic? ParseTopicUrl(string address)
    {
        if (
            !Uri.TryCreate(address, UriKind.Absolute, out var uri)
            || uri is not { Scheme: "http" or "https", Fragment: "" }
            || !uri.AbsolutePath.StartsWith(Prefix, StringComparison.Ordinal)
        )
        {
            return null;
        }

        var extension = Path.GetExtension(uri.AbsolutePath);
        var format = FeedFormat.Subscribable.FirstOrDefault(it => $".{it.Extension}" == extension);
        if (format is null || SelectedList.Read(address).List is not { } selected)
        {
            return null;
        }

        QueryReader query = new(uri.AbsolutePath, new QueryCollection(QueryHelpers.ParseQuery(uri.Query)));
        var selection = query.ReadSelection(selected.List.Rules);
        var site = $"{uri.Scheme}://{new HostString(uri.Authority)}";
        FeedRequest request = new(selected.List, selection, query.ReadPaginationParameters(), format, site)
        {
            IsForSubscribers = true,
        };

        // Deliveries name the topic in a header, which takes neither spaces nor letters such as å.
        var escaped = address.All(it => it is > ' ' and <= '~' and not ('<' or '>')) ? address : uri.AbsoluteUri;
        return request.Page.Problem is null ? new(escaped, request) : null;
    }
}
