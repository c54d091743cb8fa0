using System.Text;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Files;
using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Responses;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>The response to a desk request: a page, a file or a redirect, with changes to sessions.</summary>
public sealed record DeskResponse
{
    /// <summary>The complete page; null for a redirect.</summary>
    public string? PageContent { get; init; }

    /// <summary>A file instead of a page. Its name is the last segment of the URL.</summary>
    public ImmutableArray<byte>? FileContent { get; init; }

    /// <summary>
    /// The name under which a browser saves <see cref="FileContent"/>; null for the last segment of the URL.
    /// </summary>
    public string? FileName { get; init; }

    /// <summary>A file of an update instead of a page, which is sent in parts.</summary>
    public ServedFile? StreamedFile { get; init; }

    /// <summary>The media type of the page: HTML, or JSON for the desk's own script.</summary>
    public string MediaType { get; init; } = "text/html; charset=utf-8";

    public int StatusCode { get; init; } = StatusCodes.Status200OK;

    /// <summary>The path to redirect to.</summary>
    public string? RedirectTo { get; init; }

    /// <summary>True if the text of the submitted form is saved now, and no copy of unsaved text is needed.</summary>
    public bool ClearsUnsavedText { get; init; }

    /// <summary>The session to start.</summary>
    public KeyView? NewSession { get; init; }

    /// <summary>Further sessions to start, for other organisations.</summary>
    public ImmutableArray<KeyView> AdditionalSessions { get; init; } = [];

    /// <summary>True on a shared device: the session then ends with the browser.</summary>
    public bool IsSharedDevice { get; init; }

    /// <summary>Ended sessions, whose cookies are deleted.</summary>
    public ImmutableArray<BrowserSession> EndedSessions { get; init; } = [];

    /// <summary>
    /// True if this browser may see the page from now on. Chats and mail programs open links to show or scan them, so
    /// other people's names wait for a button.
    /// </summary>
    public bool RemembersPageOpenedInBrowser { get; init; }

    /// <summary>True for an invalid link or code, which counts towards the rate limit against guessing.</summary>
    public bool CountsTowardsGuessLimit { get; init; }

    /// <summary>Returns a Word document.</summary>
    public static DeskResponse WordDocument(ImmutableArray<byte> content) =>
        new()
        {
            FileContent = content,
            MediaType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        };

    /// <summary>
    /// Returns HTML documents of one kind as a page to print. It has no script, so a line above says how, and leads
    /// back.
    /// </summary>
    internal static DeskResponse PrintablePage(
        IEnumerable<ImmutableArray<byte>> documents,
        string back,
        DeskWords words
    )
    {
        var parts = documents
            .Select(it => Encoding.UTF8.GetString(it.AsSpan()).Split(["<body>", "</body>"], StringSplitOptions.None))
            .ToArray();
        var head = parts[0][0];
        var page = $$$"""
            {{{head}}}<body><style>@media print {.back {display: none}} main + header {break-before: page}</style>
            <p class="back"><a href="{{{back}}}">{{{words.Back}}}</a> · {{{words.PrintFromMenu}}}</p>
            {{{string.Concat(parts.Select(it => it[1]))}}}</body></html>
            """;
        return new() { FileContent = [.. Encoding.UTF8.GetBytes(page)] };
    }

    /// <summary>Returns the options of a WebAuthn request.</summary>
    internal static DeskResponse FromPasskeyChallenge(PasskeyChallenge challenge) =>
        new()
        {
            PageContent = $$"""{"attempt":"{{challenge.AttemptId}}","options":{{challenge.Options}}}""",
            MediaType = "application/json",
        };

    /// <summary>Redirects to another page.</summary>
    /// <param name="address">The path, perhaps with a query and an anchor.</param>
    /// <param name="message">A success message to show there.</param>
    internal static DeskResponse Redirect(string address, DeskMessage? message = null) =>
        new()
        {
            RedirectTo = message is null ? address : WithQuery(address, $"{DoneParameter}={message.Key}"),
            ClearsUnsavedText = message is not null,
        };

    /// <summary>The query parameter with the key of the success message.</summary>
    public const string DoneParameter = "gjort";

    /// <summary>The same redirect, whose success message offers to share what has changed on some days.</summary>
    /// <param name="first">The first of the days.</param>
    /// <param name="last">The last of them.</param>
    /// <param name="item">The id of the activity or offering, if nothing else has changed.</param>
    internal DeskResponse WithShareOffer(DateOnly first, DateOnly last, string? item = null) =>
        this with
        {
            RedirectTo = WithQuery(RedirectTo!, new ChangeScope(new(first, last), item).ToQuery()),
        };

    private static string WithQuery(string address, string query)
    {
        var pathAndQuery = address.Split('#')[0];
        var separator = pathAndQuery.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        return address.Insert(pathAndQuery.Length, $"{separator}{query}");
    }
}
