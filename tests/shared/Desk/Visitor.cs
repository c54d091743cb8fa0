using System.Net;
using System.Net.Http.Headers;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

/// <summary>A file that somebody chooses in a form.</summary>
internal sealed record NamedFile(byte[] Content, string Name);

/// <summary>
/// Somebody at the desk with a browser that runs no scripts: opens pages, fills in what is there, and presses buttons
/// by what they say.
/// </summary>
internal sealed class Visitor(params Uri[] addresses) : IDisposable
{
    private readonly CookieContainer _cookies = new();
    private HttpClient? _http;
    private int _sent;

    public IHtmlDocument Page { get; set; } = new HtmlParser().ParseDocument("");

    public int Status { get; private set; }

    /// <summary>Path and query of the page, after all that led to it.</summary>
    public string Address { get; private set; } = "";

    /// <summary>The place on the page to which a redirect led, with its "#"; empty for the top.</summary>
    public string Fragment { get; private set; } = "";

    /// <summary>The address without its query.</summary>
    public string Path => Address.Split('?')[0];

    /// <summary>The organisation in an address that begins with <c>/desk/{organisation}</c>.</summary>
    public string CurrentOrganisation => Path.Split('/')[2];

    /// <summary>The id in an address that begins with <c>/desk/{organisation}/{section}/{id}</c>.</summary>
    public string CurrentId => Path.Split('/')[4];

    public HttpResponseHeaders Headers { get; private set; } = null!;

    public string Text => Page.QuerySelector("main")?.TextContent ?? "";

    /// <summary>Scheme and host of the site.</summary>
    public string Origin => addresses[0].GetLeftPart(UriPartial.Authority);

    /// <summary>The cookies, as a request has them.</summary>
    public string Cookies => _cookies.GetCookieHeader(addresses[0]);

    /// <summary>
    /// When the browser forgets its cookies, by its own clock; <see cref="DateTime.MinValue"/> for when it is closed.
    /// </summary>
    public IEnumerable<DateTime> CookiesExpire => _cookies.GetAllCookies().Select(it => it.Expires);

    private HttpClient Http =>
        _http ??= new(new TryingAgain(new SocketsHttpHandler { CookieContainer = _cookies }), disposeHandler: true);

    /// <summary>A person who has a role somewhere and opened the link that they were given.</summary>
    public static async Task<Visitor> SignInAt(RunningGateway gateway, string organisation, string role = "editor")
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/logg-inn?kode={await IssueLink(gateway, organisation, role)}");
        await visitor.Press("Logg inn");
        return visitor.Address.StartsWith($"/desk/{organisation}", StringComparison.Ordinal)
            ? visitor
            : throw new InvalidOperationException($"{visitor.Status} {visitor.Text}");
    }

    /// <summary>The code of a link for a new person with a role.</summary>
    public static async Task<string> IssueLink(RunningGateway gateway, string organisation, string role)
    {
        var person = (await gateway.Operator.Post("/v1/persons", new { name = gateway.UniqueName("Kari") })).Text("id");
        Assert.Equal(
            200,
            (await gateway.Operator.Put($"/v1/centres/{organisation}/staff/{person}", new { role })).Status
        );
        return (
            await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    organisation,
                    role,
                    person,
                    purpose = "sign-in-link",
                }
            )
        ).IsStatus(201).Text("key");
    }

    /// <summary>The cookies, as a request for this path has them.</summary>
    public string CookiesFor(string path) => _cookies.GetCookieHeader(new(addresses[0], path));

    /// <summary>Asserts that the page's main content contains this exact text.</summary>
    public void Shows(string text) => Assert.Contains(text, Text, StringComparison.Ordinal);

    /// <summary>Asserts that the page's main content does not contain this exact text.</summary>
    public void ShowsNo(string text) => Assert.DoesNotContain(text, Text, StringComparison.Ordinal);

    public Task Open(string path) => Send(new(HttpMethod.Get, path));

    public Task Follow(string link) =>
        Open(
            Page.QuerySelectorAll("a").FirstOrDefault(it => it.TextContent.Trim() == link)?.GetAttribute("href")
                ?? throw new InvalidOperationException($"no link '{link}' in {Text}")
        );

    /// <summary>
    /// Presses a button in a form whose fields are as the page has them, but for those given. A null leaves one out; a
    /// list ticks several boxes.
    /// </summary>
    public Task Press(string button, params (string Name, object? Value)[] typed) =>
        Press(
            Page.QuerySelectorAll<IHtmlButtonElement>("button")
                .Where(it => HasLabel(it, button))
                .OrderBy(it => typed.Count(field => !HasField(it.Form, field.Name)))
                .FirstOrDefault()
                ?? throw new InvalidOperationException($"no button '{button}' in {Text}"),
            typed
        );

    /// <summary>
    /// Presses Enter in the first of these fields, which is the same as the first button of its form.
    /// </summary>
    public Task PressEnter(params (string Name, object? Value)[] typed) =>
        Press(
            Page.QuerySelector<IHtmlInputElement>($"[name='{typed[0].Name}']")!
                .Form!.QuerySelector<IHtmlButtonElement>("button")!,
            typed
        );

    public async Task Press(IHtmlButtonElement pressed, (string Name, object? Value)[] typed)
    {
        var form = pressed.Form!;
        List<(string Name, object? Value)> fields =
        [
            .. form.Elements.SelectMany(Filled),
            .. pressed.Name is { Length: > 0 } name ? new (string, object?)[] { (name, pressed.Value) } : [],
        ];
        foreach (var (field, value) in typed)
        {
            Assert.True(HasField(form, field), $"no field {field}");
            fields.RemoveAll(it => it.Name == field);
            fields.AddRange(
                value is object[] several ? several.Select(it => (field, (object?)it))
                : value is null ? []
                : [(field, value)]
            );
        }

        var action = pressed.GetAttribute("formaction") ?? form.GetAttribute("action");
        var encoding = pressed.GetAttribute("formenctype") ?? form.GetAttribute("enctype");
        HttpRequestMessage request = new(HttpMethod.Post, action) { Content = Body(encoding, fields) };
        await Send(request);
    }

    /// <summary>Sends a request, and opens the page that answers it.</summary>
    public async Task<(int Status, string Address)> Send(HttpRequestMessage request)
    {
        using (request)
        {
            // Each goes to the next gateway, as behind a load balancer.
            var gateway = addresses[_sent++ % addresses.Length];
            request.RequestUri = new(gateway, request.RequestUri!);
            if (
                request.Method == HttpMethod.Post
                && !request.Headers.Contains("Origin")
                && !request.Headers.Contains("Sec-Fetch-Site")
            )
            {
                request.Headers.Add("Origin", gateway.GetLeftPart(UriPartial.Authority));
            }

            using var response = await Http.SendAsync(request);
            (Status, Address, Headers) = (
                (int)response.StatusCode,
                response.RequestMessage!.RequestUri!.PathAndQuery,
                response.Headers
            );
            Fragment = response.RequestMessage.RequestUri.Fragment;
            Page = new HtmlParser().ParseDocument(await response.Content.ReadAsStringAsync());
            return (Status, Address);
        }
    }

    public void Dispose() => _http?.Dispose();

    /// <summary>Goes on with the session of another browser.</summary>
    public void Take(string others) =>
        _cookies.SetCookies(addresses[0], others.Replace("; ", ",", StringComparison.Ordinal));

    /// <summary>What a field of a form sends.</summary>
    public static IEnumerable<(string Name, object? Value)> Filled(IHtmlElement element) =>
        element switch
        {
            IHtmlInputElement { Type: "checkbox" or "radio", IsChecked: false } or IHtmlInputElement { Type: "file" } =>
                [],
            IHtmlInputElement { Name: { } name } input =>
            [
                (name, input.Type is "checkbox" && !input.HasAttribute("value") ? "on" : input.Value),
            ],
            IHtmlTextAreaElement { Name: { } name } text => [(name, text.Value)],
            _ => [],
        };

    /// <summary>A field can stand outside its form, and name it.</summary>
    private static bool HasField(IHtmlFormElement? form, string name) =>
        form is not null
        && (
            form.QuerySelector($"[name='{name}']") is not null
            || form.Elements.Any(it => it.GetAttribute("name") == name)
        );

    private static HttpContent Body(string? encoding, List<(string Name, object? Value)> fields)
    {
        if (encoding != "multipart/form-data")
        {
            return new FormUrlEncodedContent(fields.Select(it => KeyValuePair.Create(it.Name, (string)it.Value!)));
        }

        MultipartFormDataContent body = [];
        foreach (var (name, value) in fields)
        {
            if (value is byte[] or NamedFile)
            {
                var (content, called) = value as NamedFile ?? new((byte[])value, "bilde.jpg");
                body.Add(new ByteArrayContent(content), name, called);
            }
            else
            {
                body.Add(new StringContent((string)value!), name);
            }
        }

        return body;
    }

    /// <summary>Waits as long as a busy server asks for, and sends the same again, as people do.</summary>
    private sealed class TryingAgain(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            while (true)
            {
                var response = await base.SendAsync(request, cancellationToken);
                if (
                    response
                    is not { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter.Delta: { } wait }
                )
                {
                    return response;
                }

                response.Dispose();
                await Task.Delay(wait, cancellationToken);
            }
        }
    }

    /// <summary>Tests generate their people's names, so "Logg inn" also finds "Logg inn som Kari-17".</summary>
    private static bool HasLabel(IHtmlButtonElement button, string label)
    {
        var text = button.TextContent.Trim();
        return label switch
        {
            _ when text == label => true,
            "Logg inn" => text.StartsWith("Logg inn som ", StringComparison.Ordinal),
            "Sign in" => text.StartsWith("Sign in as ", StringComparison.Ordinal),
            _ => false,
        };
    }
}
