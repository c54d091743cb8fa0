using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text.Json;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// Debian's Firefox, with one page. It is driven through WebDriver BiDi: Playwright needs a Firefox of its own, and
/// downloads nothing here.
/// </summary>
internal sealed class Firefox : IAsyncDisposable
{
    public const string Program = "/usr/bin/firefox-esr";

    private static readonly TimeSpan timeout = TimeSpan.FromMinutes(1);

    private readonly string _folder = Directory.CreateTempSubdirectory("firefox-").FullName;
    private readonly ClientWebSocket _socket = new();
    private readonly Process _process;
    private string _page = "";
    private int _sent;

    private Firefox()
    {
        // Nothing but the tests' own pages, which take keys although no window has the focus.
        File.WriteAllText(
            Path.Combine(_folder, "user.js"),
            """
            user_pref("app.normandy.api_url", "");
            user_pref("app.update.disabledForTesting", true);
            user_pref("browser.newtabpage.enabled", false);
            user_pref("browser.safebrowsing.malware.enabled", false);
            user_pref("browser.safebrowsing.phishing.enabled", false);
            user_pref("browser.startup.homepage_override.mstone", "ignore");
            user_pref("browser.startup.page", 0);
            user_pref("datareporting.policy.dataSubmissionEnabled", false);
            user_pref("datareporting.policy.dataSubmissionPolicyBypassNotification", true);
            user_pref("focusmanager.testmode", true);
            user_pref("network.captive-portal-service.enabled", false);
            user_pref("network.connectivity-service.enabled", false);
            user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
            user_pref("startup.homepage_welcome_url", "about:blank");
            """
        );
        _process = Process.Start(
            new ProcessStartInfo(
                Program,
                ["--headless", "--no-remote", "--profile", _folder, "--remote-debugging-port", "0", "about:blank"]
            )
            {
                RedirectStandardError = true,
            }
        )!;
    }

    public static async Task<Firefox> Start()
    {
        Firefox firefox = new();
        try
        {
            await firefox.Connect();
            return firefox;
        }
        catch
        {
            await firefox.DisposeAsync(); // or the browser would stay
            throw;
        }
    }

    public Task Open(string address) =>
        Send(
            "browsingContext.navigate",
            new
            {
                context = _page,
                url = address,
                wait = "complete",
            }
        );

    /// <summary>Runs a script in the page, and returns its text.</summary>
    public async Task<string> Run(string script)
    {
        var answer = await Send(
            "script.evaluate",
            new
            {
                expression = script,
                target = new { context = _page },
                awaitPromise = true,
                userActivation = true,
            }
        );
        return answer.GetProperty("type").GetString() == "success"
            ? answer.GetProperty("result").TryGetProperty("value", out var value)
                ? value.ToString()
                : ""
            : throw new InvalidOperationException(
                answer.GetProperty("exceptionDetails").GetProperty("text").GetString()
            );
    }

    /// <summary>Waits until a condition of a page holds, also while it is replaced by another.</summary>
    public Task WaitUntil(string condition) =>
        Waiting.Until(async () =>
        {
            try
            {
                return await Run($"String({condition})") == "true";
            }
            catch (InvalidOperationException)
            {
                return false;
            }
        });

    /// <summary>
    /// Presses keys as people do. Some have names: <c>{Enter}</c>, <c>{Tab}</c>, and with another one
    /// <c>{Control+b}</c>.
    /// </summary>
    public Task Type(string keys)
    {
        List<object> actions = [];
        for (var i = 0; i < keys.Length; i++)
        {
            string[] pressed = [keys[i].ToString()];
            if (keys[i] == '{')
            {
                var end = keys.IndexOf('}', i);
                pressed = [.. keys[(i + 1)..end].Split('+').Select(it => it.Length == 1 ? it : named[it])];
                i = end;
            }

            actions.AddRange(pressed.Select(it => new { type = "keyDown", value = it }));
            actions.AddRange(pressed.Reverse().Select(it => new { type = "keyUp", value = it }));
        }

        return Send(
            "input.performActions",
            new
            {
                context = _page,
                actions = new[]
                {
                    new
                    {
                        type = "key",
                        id = "keyboard",
                        actions,
                    },
                },
            }
        );
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        _socket.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>The keys of WebDriver.</summary>
    private static readonly Dictionary<string, string> named = new()
    {
        ["Tab"] = "\uE004",
        ["Enter"] = "\uE007",
        ["Shift"] = "\uE008",
        ["Control"] = "\uE009",
        ["Right"] = "\uE014",
    };

    private async Task Connect()
    {
        const string sign = "WebDriver BiDi listening on ";
        string? line;
        do
        {
            line = await _process.StandardError.ReadLineAsync().WaitAsync(timeout)
                ?? throw new InvalidOperationException("Firefox has stopped.");
        } while (!line.StartsWith(sign, StringComparison.Ordinal));
        _ = _process.StandardError.ReadToEndAsync(); // or it would wait for a reader
        await _socket.ConnectAsync(new($"{line[sign.Length..]}/session"), CancellationToken.None);
        await Send("session.new", new { capabilities = new { } });

        // The tab that is there from the start never gets the focus.
        _page = (await Send("browsingContext.create", new { type = "tab" })).GetProperty("context").GetString()!;
    }

    private async Task<JsonElement> Send(string method, object parameters)
    {
        using CancellationTokenSource timeLimit = new(timeout);
        var id = ++_sent;
        await _socket.SendAsync(
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    id,
                    method,
                    @params = parameters,
                }
            ),
            WebSocketMessageType.Text,
            true,
            timeLimit.Token
        );
        while (true)
        {
            using MemoryStream message = new();
            var buffer = new byte[16_384];
            ValueWebSocketReceiveResult part;
            do
            {
                part = await _socket.ReceiveAsync(buffer.AsMemory(), timeLimit.Token);
                message.Write(buffer, 0, part.Count);
            } while (!part.EndOfMessage);
            var answer = JsonDocument.Parse(message.ToArray()).RootElement;
            if (answer.TryGetProperty("id", out var of) && of.ValueKind == JsonValueKind.Number && of.GetInt32() == id)
            {
                return answer.TryGetProperty("result", out var result)
                    ? result
                    : throw new InvalidOperationException(
                        string.Create(CultureInfo.InvariantCulture, $"{method}: {answer.GetProperty("message")}")
                    );
            }
        }
    }
}

/// <summary>A test that needs Firefox, and is left out with a word where it is missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class FirefoxFactAttribute : FactAttribute
{
    public FirefoxFactAttribute() =>
        Skip = File.Exists(Firefox.Program) ? null : "Firefox is not installed (apt-get install firefox-esr)";
}
