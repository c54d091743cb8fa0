using System.Globalization;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Web;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Sources.WordPress;

/// <summary>A post of a <see cref="MockWordPress"/>.</summary>
internal sealed class MockPost(int id, string title, string content)
{
    public int Id { get; } = id;

    public string Title => title;

    /// <summary>Setting it does not save the post, as when a block shows something else.</summary>
    public string Content { get; set; } = content;

    /// <summary>The raw shortcodes that the API gives instead of <see cref="Content"/>; null for none.</summary>
    public string? Shortcodes { get; set; }

    public DateTimeOffset Published { get; } = TestClock.Now.AddDays(-1).AddMinutes(id);

    public DateTimeOffset Modified { get; private set; } = TestClock.Now.AddDays(-1);

    public string? Featured { get; set; }

    /// <summary>It is kept in the media library, so changing it does not save the post.</summary>
    public string FeaturedAlt { get; set; } = "";

    public bool IsPublic { get; set; } = true;

    /// <summary>False for a post that the API does not list, although its page opens.</summary>
    public bool IsListed { get; set; } = true;

    public bool IsInFeed { get; set; } = true;

    public bool HasPassword { get; set; }

    /// <summary>Saves it, later than anything that was imported.</summary>
    public void Save(string? newContent = null)
    {
        Content = newContent ?? Content;
        Modified = Modified.AddDays(2);
    }
}

/// <summary>Answers as WordPress does. The tests in <c>ImportingFromRealWordPress</c> use the real one.</summary>
internal sealed class MockWordPress
{
    private readonly ScriptedServer _server;
    private readonly List<MockPost> _posts = [];

    public MockWordPress(ScriptedServer server)
    {
        _server = server;
        server.SetDefaultAnswer(Answer);
    }

    /// <summary>The status and headers with which the API answers instead; null while it is open.</summary>
    public string? ApiFailure { get; set; }

    /// <summary>The root of the API that responses name; null for none.</summary>
    public string? NamedApi { get; set; } = "/wp-json/";

    public bool GivesSummaries { get; set; }

    /// <summary>The status and headers of the page of a post that is not public.</summary>
    public string MissingPage { get; set; } = "404 Not Found";

    public int MaxPostsPerAnswer { get; set; } = 100;

    public MockPost Publish(string title, string? content = null)
    {
        _posts.Add(new(_posts.Count + 1, title, content ?? $"<p>Dette er teksten til {title}.</p>"));
        return _posts[^1];
    }

    /// <summary>Returns the address of a new photo. Photos of different widths differ.</summary>
    public string Photo(string name, int width)
    {
        _server.SetAnswer($"/{name}.png", "200 OK\nContent-Type: image/png", Drawings.Png(width, 32));
        return _server.At($"/{name}.png").AbsoluteUri;
    }

    public string Figure(string name, int width, string caption = "", string alt = "") =>
        $"<figure><img src='{Photo(name, width)}' alt='{alt}'><figcaption>{caption}</figcaption></figure>";

    private async Task Answer(NetworkStream stream, string request, CancellationToken cancellation)
    {
        var (status, text) = ResponseTo(_server.At(request.Split(' ')[1]));
        var body = Encoding.UTF8.GetBytes(text);
        var link = NamedApi is null ? "" : $"Link: <{NamedApi}>; rel=\"https://api.w.org/\"\r\n";
        var head = $"HTTP/1.1 {status}\r\n{link}Content-Length: {body.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(head), cancellation);
        await stream.WriteAsync(body, cancellation);
    }

    private (string Status, string Body) ResponseTo(Uri address)
    {
        var query = HttpUtility.ParseQueryString(address.Query);
        var visible = _posts.Where(it => it.IsPublic).ToList();
        if (address.AbsolutePath == "/feed")
        {
            return ("200 OK", GivenFeeds.Rss(string.Concat(visible.Where(it => it.IsInFeed).Select(ToItem))));
        }

        if (query["p"] is { } id)
        {
            var post = visible.Find(it => $"{it.Id}" == id);
            return post is null
                ? (MissingPage, "")
                : ("200 OK", query["feed"] is null ? "" : GivenFeeds.Rss(ToItem(post)));
        }

        if (address.AbsolutePath != "/wp-json/wp/v2/posts")
        {
            return ("404 Not Found", "");
        }

        var listed = visible
            .Where(it => it.IsListed && query["include"]?.Split(',').Contains($"{it.Id}") != false)
            .Skip(int.Parse(query["offset"] ?? "0", CultureInfo.InvariantCulture))
            .Take(int.Parse(query["per_page"] ?? "10", CultureInfo.InvariantCulture))
            .Take(MaxPostsPerAnswer);
        return ApiFailure is null ? ("200 OK", JsonSerializer.Serialize(listed.Select(ToJson))) : (ApiFailure, "[]");
    }

    private string LinkOf(MockPost post) => _server.At($"/?p={post.Id}").AbsoluteUri;

    private string ToItem(MockPost post)
    {
        var content = GivesSummaries ? "" : $"<content:encoded><![CDATA[{post.Content}]]></content:encoded>";
        return GivenFeeds.Item(
            post.Title,
            $"Sammendrag av {post.Title}.",
            $"<link>{LinkOf(post)}</link><guid>{LinkOf(post)}</guid><pubDate>{post.Published:R}</pubDate>{content}"
        );
    }

    private object ToJson(MockPost post) =>
        new
        {
            id = post.Id,
            guid = new { rendered = LinkOf(post) },
            link = LinkOf(post),
            modified_gmt = post.Modified.UtcDateTime.ToString("s", CultureInfo.InvariantCulture),
            title = new { rendered = post.Title },
            content = new
            {
                rendered = post.HasPassword ? "" : post.Shortcodes ?? post.Content,
                @protected = post.HasPassword,
            },
            excerpt = new { rendered = $"<p>Sammendrag av {post.Title}.</p>" },
            featured_media = post.Featured is null ? 0 : 1000,
            _embedded = new Dictionary<string, object[]>
            {
                ["wp:featuredmedia"] = [new { source_url = post.Featured, alt_text = post.FeaturedAlt }],
            },
        };
}
