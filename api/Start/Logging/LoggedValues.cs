using System.Collections;
using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Start.Logging;

/// <summary>The values of a log entry. By the convention of .NET's logging, the last one is the template.</summary>
internal sealed partial class LoggedValues(IReadOnlyList<KeyValuePair<string, object?>> values)
    : IReadOnlyList<KeyValuePair<string, object?>>
{
    public int Count => values.Count;

    public KeyValuePair<string, object?> this[int index] => values[index];

    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator() => values.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>The template with its values inserted.</summary>
    public override string ToString() =>
        PlaceholderPattern()
            .Replace(Convert.ToString(values[values.Count - 1].Value, CultureInfo.InvariantCulture) ?? "", place =>
                Convert.ToString(
                    values.FirstOrDefault(it => it.Key == place.Groups[1].Value).Value,
                    CultureInfo.InvariantCulture
                ) ?? "(null)"
            );

    [GeneratedRegex(@"\{([^{}:,]+)[^{}]*\}")]
    private static partial Regex PlaceholderPattern();
}
