using System.Globalization;
using System.Net;
using NetworkBackend.Feeds;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections;

/// <summary>
/// The one parser of selections: for lists of the API, feeds, calendars, WebSub, webhooks and the site.
/// </summary>
public sealed class SelectionReader
{
    /// <summary>The maximum number of values of a parameter.</summary>
    public const int MostValues = 50;

    /// <summary>The maximum length of a tag.</summary>
    public const int LongestTag = 60;

    /// <summary>The maximum length of any other value.</summary>
    public const int Longest = 200;

    /// <summary>The maximum of <c>days</c>.</summary>
    public const int MaxDays = 100;

    /// <summary>The maximum of <c>radius</c>, in kilometres.</summary>
    public const int MaxRadius = 500;

    private const int MaxQuotedLength = 40;

    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    private readonly SortedDictionary<string, string> _errors = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _parts = new(StringComparer.Ordinal);
    private readonly SelectionRules _rules;
    private readonly Func<string, IEnumerable<string?>> _query;

    /// <param name="rules">What applies to the list.</param>
    /// <param name="query">Returns the decoded values of a parameter.</param>
    public SelectionReader(SelectionRules rules, Func<string, IEnumerable<string?>> query)
    {
        _rules = rules;
        _query = query;
        Selection = new()
        {
            Centres = ReadIds<OrganisationId>("centre"),
            Members = ReadIds<OrganisationId>("member"),
            Networks = ReadIds<NetworkId>("network"),
            Regions = ReadRepeatableParameter("region", Longest),
            Place = ReadSingle("place"),
            Counties = ReadCommaSeparated("county"),
            ForWhom = ReadChoices("forWhom", Enum.GetValues<ForWhom>()),
            Ways = ReadChoices("join", SelectionRules.Ways),
            IsOnline = ReadFlag("online"),
            WithAnyTime = ReadFlag("anyTime") is true,
            WithPlaceholder = ReadFlag("placeholder") is true,
            WithoutActivities = ReadFlag("withActivities") is false,
            Topics = ReadTopics(),
            Tags = ReadRepeatableParameter("tag", LongestTag),
            Kinds = ValidateAgainstAllowed("kind", ReadCommaSeparated("kind"), rules.Kinds),
            Words = ReadSearchWords(),
            From = ReadPeriodBound("from", daysLater: 0),
            To = ReadPeriodBound("to", daysLater: 1),
            Language = ReadLanguage(),
            Days = ReadNumber("days", MaxDays),
            Radius = ReadNumber("radius", MaxRadius),
        };
        if (Selection is { Days: not null, To: not null })
        {
            _errors["days"] = "must not be combined with `to`";
        }

        if (Selection is { Radius: not null, Place: null })
        {
            _errors["radius"] = "needs a `place`";
        }
    }

    /// <summary>The result, without the parts that are wrong.</summary>
    public Selection Selection { get; }

    /// <summary>What is wrong, by parameter.</summary>
    public IReadOnlyDictionary<string, string> Errors => _errors;

    /// <summary>The parameters in canonical order, each as <c>name=value</c>. Cursors are bound to them.</summary>
    public IReadOnlyCollection<string> Parts => _parts;

    /// <summary>Splits and decodes a query string, with or without its question mark.</summary>
    public static ILookup<string, string> Split(string query) =>
        query
            .TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(it => it.Split('=', 2))
            .ToLookup(it => WebUtility.UrlDecode(it[0]), it => WebUtility.UrlDecode(it.ElementAtOrDefault(1) ?? ""));

    private ImmutableArray<TId> ReadIds<TId>(string name)
        where TId : struct, IId<TId>
    {
        var values = ReadCommaSeparated(name);
        return
            !values.IsEmpty
            && SplitAtCommas(name).FirstOrDefault(it => !TId.TryFrom(it.ToLowerInvariant(), out _)) is { } wrong
            ? RecordError<TId>(name, $"{QuoteAndTruncate(wrong)} is not an id; `/v1/{name}s` has the ids of all")
            : [.. values.Select(it => TId.TryFrom(it, out var id) ? id : default)];
    }

    private ImmutableArray<string> ReadTopics()
    {
        var topics = ReadCommaSeparated("topic");
        return _rules.TakesUnknownTopic && topics.Length == 1
            ? topics
            : ValidateAgainstAllowed("topic", topics, [.. RecoveryTopic.All.Select(it => it.Key)]);
    }

    private ImmutableArray<T> ReadChoices<T>(string name, IReadOnlyList<T> choices)
        where T : struct, Enum
    {
        var given = ReadCommaSeparated(name);
        if (given.IsEmpty)
        {
            return [];
        }

        var known = ValidateAgainstAllowed(name, given, [.. choices.Select(SelectionRules.NameOf)]);
        return [.. choices.Where(it => known.Contains(SelectionRules.NameOf(it)))];
    }

    private bool? ReadFlag(string name) =>
        ReadSingle(name) is { } text
        && ValidateAgainstAllowed(name, [text.ToLowerInvariant()], ["true", "false"]) is [var value]
            ? value == "true"
            : null;

    private int? ReadNumber(string name, int maximum)
    {
        if (ReadSingle(name) is not { } text)
        {
            return null;
        }

        var isNumber = int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        if (isNumber && number >= 1 && number <= maximum)
        {
            return number;
        }

        _errors[name] = $"must be a whole number from 1 to {maximum}";
        return null;
    }

    private string? ReadSearchWords()
    {
        var words = ReadSingle("q");
        if (words is null || words.Any(char.IsLetterOrDigit))
        {
            return words;
        }

        _errors["q"] = "must contain a letter or a digit";
        return null;
    }

    private string? ReadLanguage() =>
        ReadSingle("lang") is { } language
            ? Languages.Tag(
                ValidateAgainstAllowed("lang", [language.ToLowerInvariant()], [.. Languages.Known]).FirstOrDefault()
            )
            : null;

    /// <summary>A time, or for a date the midnight in Norway so many days after its start.</summary>
    private DateTimeOffset? ReadPeriodBound(string name, int daysLater)
    {
        // An unescaped plus sign arrives as a space.
        if (ReadSingle(name)?.Replace(' ', '+').ToUpperInvariant() is not { } text)
        {
            return null;
        }

        var culture = CultureInfo.InvariantCulture;
        if (DateOnly.TryParseExact(text, "yyyy-MM-dd", culture, DateTimeStyles.None, out var day))
        {
            // The midnights around the calendar's first and last day cannot be represented.
            var number = Math.Clamp(day.DayNumber + daysLater, 1, DateOnly.MaxValue.DayNumber);
            var midnight = DateOnly.FromDayNumber(number).ToDateTime(TimeOnly.MinValue);
            return new DateTimeOffset(midnight, oslo.GetUtcOffset(midnight)).ToUniversalTime();
        }

        var hasOffset = text is [.., 'Z'] or [.., '+' or '-', _, _, ':', _, _];
        if (
            hasOffset
            && text.Contains('T', StringComparison.Ordinal)
            && DateTimeOffset.TryParse(text, culture, DateTimeStyles.AdjustToUniversal, out var time)
        )
        {
            return time;
        }

        _errors[name] = "must be a date, e.g. 2026-05-17, or a time with its offset, e.g. 2026-05-17T12:00:00Z";
        return null;
    }

    private ImmutableArray<string> ValidateAgainstAllowed(
        string name,
        ImmutableArray<string> values,
        ImmutableArray<string> known
    )
    {
        var hint =
            name == "topic" && _rules.Parameters.Contains("tag") ? "; other subjects are selected with `tag`" : "";
        return values.Except(known).FirstOrDefault() is { } wrong
            ? RecordError<string>(
                name,
                $"must be one of {string.Join(", ", known)}, not {QuoteAndTruncate(wrong)}{hint}"
            )
            : values;
    }

    private ImmutableArray<string> ReadCommaSeparated(string name)
    {
        var values = ValidateValues(name, SplitAtCommas(name).Select(it => it.ToLowerInvariant()), Longest);
        if (!values.IsEmpty)
        {
            _parts.Add($"{name}={string.Join(',', values.Select(Uri.EscapeDataString))}");
        }

        return values;
    }

    private IEnumerable<string> SplitAtCommas(string name) =>
        _query(name).SelectMany(it => (it ?? "").Split(',', StringSplitOptions.TrimEntries));

    private ImmutableArray<string> ReadRepeatableParameter(string name, int maxLength)
    {
        var values = ValidateValues(name, _query(name).Select(it => it ?? ""), maxLength);
        _parts.UnionWith(values.Select(it => $"{name}={Uri.EscapeDataString(it)}"));
        return values;
    }

    private string? ReadSingle(string name) =>
        (
            _query(name).Count() > 1
                ? RecordError<string>(name, "must not be repeated")
                : ReadRepeatableParameter(name, Longest)
        ).FirstOrDefault();

    private ImmutableArray<string> ValidateValues(string name, IEnumerable<string> given, int maxLength)
    {
        ImmutableArray<string> values = [.. given.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        var error = values switch
        {
            [] => null,
            _ when !_rules.Parameters.Contains(name) =>
                $"does not apply to this list, which takes {string.Join(", ", _rules.Parameters)}",
            { Length: > MostValues } => $"must have at most {MostValues} values",
            _ when values.Any(it => it.Length == 0 || it.Length > maxLength) =>
                $"must have 1 to {maxLength} characters",
            _ when values.Any(it => it.Contains('\0', StringComparison.Ordinal)) =>
                "must not contain the NUL character",
            _ => null,
        };
        return error is null ? values : RecordError<string>(name, error);
    }

    private ImmutableArray<T> RecordError<T>(string name, string error)
    {
        _errors[name] = error;
        return [];
    }

    private static string QuoteAndTruncate(string value) =>
        value.Length <= MaxQuotedLength
            ? $"`{value}`"
            : $"`{string.Concat(value.EnumerateRunes().Take(MaxQuotedLength))}…`";
}
