using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start.Options;

/// <summary>
/// An option: a property of an options record, with its names as a switch, an environment variable and a setting.
/// </summary>
internal sealed partial record Option(PropertyInfo Property)
{
    public const string Section = "Network";

    public string Name => Property.Name;

    public string Switch => $"--{string.Join('-', LowerCaseWordsOfName)}";

    public string Variable => $"NETWORK_{string.Join('_', LowerCaseWordsOfName).ToUpperInvariant()}";

    public bool IsFlag => Property.PropertyType == typeof(bool);

    private IEnumerable<string> LowerCaseWordsOfName =>
        PascalCaseWordPattern().Matches(Name).Select(it => it.Value.ToLowerInvariant());

    /// <summary>All options of a record, in the order of their declaration.</summary>
    public static ImmutableArray<Option> AllDeclaredByRecord(Type record) =>
        [
            .. record
                .GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
                .Where(it => it.SetMethod is not null)
                .OrderBy(it => it.MetadataToken)
                .Select(it => new Option(it)),
        ];

    /// <summary>Parses and validates a value.</summary>
    /// <param name="givenAs">The name under which it was given, for the error message.</param>
    /// <exception cref="SiloRefusedException">The value is invalid.</exception>
    public object Parse(string text, string givenAs)
    {
        var type = Property.PropertyType;
        var value = type switch
        {
            _ when type == typeof(string) => text,
            _ when type == typeof(int) => ParseNumber(text),
            _ when type == typeof(bool) => bool.TryParse(text, out var flag) ? flag : null,
            _ when type == typeof(Uri) => Uri.TryCreate(text, UriKind.Absolute, out var address) ? address : null,
            _ when type == typeof(LogLevel) => ParseLogLevel(text),
            _ when type == typeof(IReadOnlyList<string>) => ParseList(text),
            _ => (object?)null,
        };
        return value is not null && Property.GetCustomAttributes<ValidationAttribute>().All(it => it.IsValid(value))
            ? value
            : throw new SiloRefusedException($"{givenAs} must be {Shape}, not '{text}'.");
    }

    private static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static LogLevel? ParseLogLevel(string text) =>
        Enum.TryParse<LogLevel>(text, ignoreCase: true, out var level) && !char.IsAsciiDigit(text[0]) ? level : null;

    private static string[] ParseList(string text) =>
        text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>A description of valid values.</summary>
    public string Shape =>
        Property switch
        {
            _ when Property.GetCustomAttribute<RangeAttribute>() is { } range =>
                $"a whole number from {range.Minimum} to {range.Maximum}",
            _ when Property.GetCustomAttribute<AllowedValuesAttribute>() is { } allowed => string.Join(
                " or ",
                allowed.Values.OfType<string>()
            ),
            { PropertyType: var type } when type == typeof(int) => "a whole number from 0",
            { PropertyType: var type } when type == typeof(bool) => "true or false",
            { PropertyType: var type } when type == typeof(Uri) => "a URL",
            { PropertyType: var type } when type == typeof(LogLevel) => "one of "
                + string.Join(", ", Enum.GetNames<LogLevel>()).ToLowerInvariant(),
            _ when Property.IsDefined(typeof(NetworksAttribute)) => NetworksAttribute.Shape,
            { PropertyType: var type } when type == typeof(IReadOnlyList<string>) => "comma-separated texts",
            _ => "a text",
        };

    [GeneratedRegex("[A-Z][a-z0-9]*")]
    private static partial Regex PascalCaseWordPattern();
}
