using System.Collections;
using System.Text.Json;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start.Options;

/// <summary>
/// Reads the options. Switches take precedence over environment variables, and these over the settings file. An unknown
/// option stops the start.
/// </summary>
internal sealed class OptionReader
{
    private const string Prefix = "NETWORK_";

    // Read by FailurePoint, ProcessClock, OutageLimits and WarmUp, in builds that have them.
    private static readonly string[] ofTestBuilds =
    [
        "NETWORK_FAILURE_POINT",
        "NETWORK_CLOCK_STARTS",
        "NETWORK_CLOCK_SHIFT",
        "NETWORK_OUTAGE_PATIENT",
        "NETWORK_SKIP_WARM_UP",
    ];

    /// <summary>
    /// Options that lead to an installation. A sandbox takes none of them from a weaker source than the one that asks
    /// for it.
    /// </summary>
    private static readonly string[] ofInstallation =
    [
        nameof(StartOptions.Data),
        nameof(StartOptions.Database),
        nameof(StartOptions.DatabaseFile),
        nameof(StartOptions.JournalKey),
        nameof(StartOptions.JournalKeyFile),
        nameof(StartOptions.KeysSecret),
        nameof(StartOptions.KeysSecretFile),
        nameof(StartOptions.Role),
        nameof(StartOptions.Advertise),
        nameof(StartOptions.Silos),
        nameof(StartOptions.Port),
        nameof(StartOptions.PublicAddress),
        nameof(StartOptions.Smtp),
        nameof(StartOptions.SmtpFile),
        nameof(StartOptions.OtlpEndpoint),
    ];

    private readonly Dictionary<string, object> _values = new(StringComparer.Ordinal);

    private OptionReader() { }

    /// <summary>The records that define the options.</summary>
    public static ImmutableArray<Type> OptionRecordTypes { get; } = [typeof(StartOptions), typeof(GatewayOptions)];

    public static ImmutableArray<Option> AllOptions { get; } =
    [.. OptionRecordTypes.SelectMany(it => Option.AllDeclaredByRecord(it))];

    private bool IsSandbox => _values.GetValueOrDefault(nameof(StartOptions.Sandbox)) is true;

    /// <summary>Reads the options of this process.</summary>
    /// <exception cref="SiloRefusedException">An option is unknown or invalid.</exception>
    public static (StartOptions Start, GatewayOptions Gateway) Read(
        IReadOnlyList<string> arguments,
        IDictionary environment
    )
    {
        OptionReader reader = new();
        reader.ReadSwitches(arguments);
        var hasSandboxSwitch = reader.IsSandbox;
        var hasScratchSwitch = reader._values.ContainsKey(nameof(StartOptions.ScratchDatabase));
        reader.ReadSourceFilteredForSandbox(() => reader.ReadEnvironment(environment));
        reader.ReadSourceFilteredForSandbox(reader.ReadSettings);

        // The server shares its settings with the weekly trial restore.
        if (!hasScratchSwitch && !reader._values.ContainsKey(nameof(StartOptions.TryRestore)))
        {
            reader._values.Remove(nameof(StartOptions.ScratchDatabase));
        }

        // A service or container that is set up as a sandbox, with a folder of its own, keeps the usual port.
        var isBesideInstallation =
            hasSandboxSwitch || (reader.IsSandbox && !reader._values.ContainsKey(nameof(StartOptions.Data)));
        StartOptions defaults = isBesideInstallation ? new() { Data = "./sandbox", Port = 8081 } : new();
        var start = reader.ApplyValuesTo(defaults).WithSecrets();
        return start.DescribeInvalidOptions() is { } sentence
            ? throw new SiloRefusedException(sentence)
            : (start, reader.ApplyValuesTo(new GatewayOptions()).WithIssuers());
    }

    private void ReadSourceFilteredForSandbox(Action read)
    {
        string[] ignored = IsSandbox ? [.. ofInstallation.Except(_values.Keys)] : [];
        read();
        foreach (var name in ignored)
        {
            _values.Remove(name);
        }
    }

    private void ReadSwitches(IReadOnlyList<string> arguments)
    {
        HashSet<string> given = new(StringComparer.Ordinal);
        for (var i = 0; i < arguments.Count; i++)
        {
            var (name, value) = arguments[i].Split('=', 2) is [var left, var right]
                ? (left, right)
                : (arguments[i], null);
            var option = AllOptions.FirstOrDefault(it => it.Switch == name)
                ?? throw new SiloRefusedException($"Unknown option '{name}'; --help lists all options.");
            if (!given.Add(name))
            {
                throw new SiloRefusedException($"{name} is given twice.");
            }

            if (value is null && !option.IsFlag)
            {
                i++;
                value = i < arguments.Count ? arguments[i] : throw new SiloRefusedException($"{name} needs a value.");
            }

            _values[option.Name] = option.Parse(value ?? "true", name);
        }
    }

    private void ReadEnvironment(IDictionary environment)
    {
        foreach (
            var name in environment
                .Keys.Cast<string>()
                .Where(it => it.StartsWith(Prefix, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
        )
        {
            var option = AllOptions.FirstOrDefault(it => it.Variable == name);
            if (option is null && !IsTestBuildOption(name))
            {
                throw new SiloRefusedException(
                    $"Unknown environment variable '{name}': correct or unset it; docs/reference/configuration.md lists all options."
                );
            }

            // An empty variable means “not set” in shells and Compose files.
            if (option is not null && (string?)environment[name] is { Length: > 0 } text)
            {
                _values.TryAdd(option.Name, option.Parse(text, name));
            }
        }
    }

    private void ReadSettings()
    {
        var given = _values.TryGetValue(nameof(StartOptions.Settings), out var chosen) ? (string)chosen : null;
        var file = given ?? Path.Combine(AppContext.BaseDirectory, "appsettings.json");
        if (given is null && !File.Exists(file))
        {
            return;
        }

        foreach (var (name, text) in ParseSettingsFile(file))
        {
            var option = AllOptions.FirstOrDefault(it => it.Name == name && name != nameof(StartOptions.Settings))
                ?? throw new SiloRefusedException(
                    $"Unknown setting '{Option.Section}:{name}' in '{file}'; docs/reference/configuration.md lists all options."
                );
            _values.TryAdd(name, option.Parse(text, $"{Option.Section}:{name}"));
        }
    }

    private static IEnumerable<(string Name, string Text)> ParseSettingsFile(string file)
    {
        try
        {
            using var json = JsonDocument.Parse(
                File.ReadAllBytes(file),
                new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true }
            );
            if (!json.RootElement.TryGetProperty(Option.Section, out var section))
            {
                return [];
            }

            var settings = section.EnumerateObject().Where(it => it.Value.ValueKind != JsonValueKind.Null);
            return [.. settings.Select(it => (it.Name, ToOptionText(it.Value)))];
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException)
        {
            throw new SiloRefusedException($"The settings file '{file}' is unreadable or invalid: {e.Message}", e);
        }
    }

    private static string ToOptionText(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? string.Join(',', value.EnumerateArray()) : value.ToString();

    private T ApplyValuesTo<T>(T options)
    {
        foreach (var option in Option.AllDeclaredByRecord(typeof(T)).Where(it => _values.ContainsKey(it.Name)))
        {
            option.Property.SetValue(options, _values[option.Name]);
        }

        return options;
    }

    private static bool IsTestBuildOption(string name) =>
#if FAILURE_POINTS
        ofTestBuilds.Contains(name);
#else
        ofTestBuilds.Contains(name) ? throw new SiloRefusedException($"{name} works in test builds only.") : false;
#endif
}
