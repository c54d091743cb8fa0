using System.Diagnostics;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// Debian's build of Safari's engine, with one page, on a virtual screen. It is driven through WebDriver.
/// </summary>
internal sealed class WebKit : IAsyncDisposable
{
    public const string Driver = "/usr/bin/WebKitWebDriver";
    public const string Screen = "/usr/bin/Xvfb";

    private readonly List<Process> _processes = [];
    private readonly HttpClient _http = new(new SocketsHttpHandler(), disposeHandler: true)
    {
        BaseAddress = new($"http://127.0.0.1:{Ports.Take()}"),
    };
    private string _session = "/session";

    /// <summary>The browser's home, which is deleted with it.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("webkit-").FullName;

    public async Task Start()
    {
        // The screen chooses a free number, and prints it when it is ready.
        string[] arguments = ["-displayfd", "1", "-screen", "0", "1400x1400x24", "-nolisten", "tcp"];
        var screen = Process.Start(new ProcessStartInfo(Screen, arguments) { RedirectStandardOutput = true })!;
        _processes.Add(screen);

        ProcessStartInfo driver = new(Driver, ["--host=127.0.0.1", $"--port={_http.BaseAddress!.Port}"]);
        driver.Environment["DISPLAY"] = $":{await screen.StandardOutput.ReadLineAsync()}";
        driver.Environment["HOME"] = Folder;
        driver.Environment["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1";
        _processes.Insert(0, Process.Start(driver)!);
        await Tests.Waiting.Until(async () =>
            await Record.ExceptionAsync(() => _http.GetStringAsync("/status")) is null
        );

        var created = await Send("", new { capabilities = new { } });
        _session += $"/{created.GetProperty("sessionId")}";
        await Send("/window/rect", new { width = 450, height = 900 });
    }

    public Task Open(string address) => Send("/url", new { url = address });

    public async Task Type(string xpath, string text) => await Send($"{PathOf(await Find(xpath))}/value", new { text });

    public async Task Click(string xpath)
    {
        var element = await Find(xpath);

        // At the edge of the window, the toolbar or the main button would cover it.
        await Run("arguments[0].scrollIntoView({ block: 'center' })", element);
        await Send($"{PathOf(element)}/click", new { });
    }

    public Task Press(string button) => Click($"//button[normalize-space() = '{button}']");

    /// <summary>Waits for an element of a loaded page. The driver's own waiting fails when a page is left.</summary>
    public async Task<JsonElement> Find(string xpath)
    {
        const string script =
            "return document.readyState === 'complete' "
            + "&& document.evaluate(arguments[0], document, null, XPathResult.FIRST_ORDERED_NODE_TYPE).singleNodeValue";
        JsonElement found = default;
        var timeout = await Record.ExceptionAsync(() =>
            Tests.Waiting.Until(async () =>
            {
                var failure = await Record.ExceptionAsync(async () => found = await Run(script, xpath));
                return failure is null && found.ValueKind == JsonValueKind.Object;
            })
        );
        if (timeout is not null)
        {
            Assert.Fail($"no {xpath} in {await Run("return document.body.innerText")}");
        }

        return found;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _http.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private static string PathOf(JsonElement element) => $"/element/{element.EnumerateObject().First().Value}";

    private Task<JsonElement> Run(string script, params object[] args) => Send("/execute/sync", new { script, args });

    private async Task<JsonElement> Send(string command, object parameters)
    {
        var json = JsonSerializer.Serialize(parameters);
        using StringContent content = new(json, Encoding.UTF8, "application/json");
        using var response = await _http.PostAsync(_session + command, content);
        var value = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("value");
        Assert.True(response.IsSuccessStatusCode, $"{command} {json}: {value}");
        return value;
    }
}

/// <summary>A test that needs WebKit, and is skipped where it is missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class WebKitFactAttribute : FactAttribute
{
    public WebKitFactAttribute()
    {
        if (!File.Exists(WebKit.Driver) || !File.Exists(WebKit.Screen))
        {
            Skip = "WebKit is not installed (apt-get install webkit2gtk-driver xvfb)";
        }
    }
}
