using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Selections;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Push;
using NetworkBackend.Selections;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Push;

/// <summary>A feed document with support for WebSub.</summary>
/// <param name="Address">The URL, as the subscriber wrote it.</param>
/// <param name="Selected">The list and its selection.</param>
/// <param name="Format">The format.</param>
/// <param name="Request">A simulated request for the document.</param>
internal sealed record Topic(string Address, SelectedList Selected, FeedFormat Format, HttpContext Request)
{
    /// <summary>The feed whose version grows when the document may have changed.</summary>
    public FeedId Feed => Selected is { List.Feed: { } feed, Selection.IsByLocation: false } ? feed : SubscriptionRequest.AnyChange;
}

/// <summary>Recognises the URLs of public feed documents, and renders them.</summary>
internal sealed class Topics(FeedFiles files, ListFeeds lists, SelectionContexts contexts, IGrainFactory grains, IServiceScopeFactory scopes) : ISingleton
{
    private const string Prefix = "/feeds/";

    /// <summary>The problem for a URL that is no public feed document of this installation.</summary>
    public static Problem NotHere { get; } = new(
        404, "hub.topic_unknown",
        "`hub.topic` must be the URL of a public Atom, RSS or JSON feed of this installation, without a cursor. Open it to see what is wrong.");

    /// <summary>The document at a URL; null if it does not exist or does not support subscriptions.</summary>
    public async Task<Topic?> Find(string address)
    {
        using var scope = scopes.CreateScope();
        if (Read(address, scope.ServiceProvider) is not { Selected: var (list, selection) } topic)
        {
            return null;
        }

        var exists = list.Feed is not { } feed || await grains.FeedQueries.MayRead(Caller.Public, feed, CancellationToken.None);
        return exists && !(await contexts.Of(selection, topic.Request)).UnknownIn(selection).Any() ? topic : null;
    }

    /// <summary>Renders the current document. Null if the feed no longer exists; contains a problem if it cannot be rendered now.</summary>
    public async Task<FeedFile?> Make(string address)
    {
        using var scope = scopes.CreateScope();
        if (Read(address, scope.ServiceProvider) is not var (_, (list, _), format, http))
        {
            return null;
        }

        return list switch
        {
            { Feed: { } feed } => await files.Find(feed, format, (await FeedFilter.BindAsync(http))!, http),
            _ when list == PublicList.Agenda => await lists.Agenda((await AgendaFeedFilter.BindAsync(http))!, format, http),
            _ => await lists.Responses((await ResponseListFilter.BindAsync(http))!, format, http),
        };
    }

    /// <summary>The URL of the hub for a document.</summary>
    public static string HubOf(string address) => $"{new Uri(address).GetLeftPart(UriPartial.Authority)}{HubEndpoints.Path}";

    /// <summary>Parses the URL. Feeds of members are excluded, because they need a credential.</summary>
    private static Topic? Read(string address, IServiceProvider services)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri is not { Scheme: "http" or "https", Fragment: "" }
            || !uri.AbsolutePath.StartsWith(Prefix, StringComparison.Ordinal)
            || FeedFormat.Subscribable.FirstOrDefault(it => $".{it.Extension}" == Path.GetExtension(uri.AbsolutePath)) is not { } format
            || SelectedList.Read(address).List is not { } selected)
        {
            return null;
        }

        DefaultHttpContext http = new() { RequestServices = services };
        http.Request.Method = HttpMethods.Get;
        (http.Request.Scheme, http.Request.Host, http.Request.Path, http.Request.QueryString) = (
            uri.Scheme, new HostString(uri.Authority), uri.AbsolutePath, new(uri.Query));
        http.MarkAsDelivery();

        // Deliveries name the topic in a header, which takes neither spaces nor letters such as å.
        var escaped = address.All(it => it is > ' ' and <= '~' and not ('<' or '>')) ? address : uri.AbsoluteUri;
        return new QueryReader(http).Page().Problem is null ? new(escaped, selected, format, http) : null;
    }
}
