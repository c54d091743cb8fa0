using System.Globalization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Ids;

namespace NetworkBackend.Api.Http.Paging;

/// <summary>Reads query parameters, remembers the filters for cursors, and collects all errors.</summary>
internal sealed class QueryReader(string path, IQueryCollection query)
{
    /// <summary>The default maximum length of a text in characters.</summary>
    public const int MaxTextLength = 200;

    private readonly SortedDictionary<string, ImmutableArray<string>> _errors = new(StringComparer.Ordinal);
    private readonly List<string> _filter = [];

    public QueryReader(HttpContext http)
        : this(http.Request.Path.Value!, http.Request.Query) { }

    /// <summary>The problem with all errors; null if there are none.</summary>
    public Problem? CombinedErrorsProblem => _errors.Count == 0 ? null : GatewayProblems.Query.WithErrors(_errors);

    /// <summary>A text that filters the list.</summary>
    public string? ReadText(string name, int maxLength = MaxTextLength, int minLength = 1) =>
        ReadValidateAndRecordFilter(name, text =>
            text.Length < minLength || text.Length > maxLength
                ? $"must have {minLength} to {maxLength} characters"
                : null
        );

    /// <summary>A value of an enum.</summary>
    public T? ReadEnum<T>(string name)
        where T : struct, Enum
    {
        T value = default;
        var text = ReadValidateAndRecordFilter(name, text =>
            Bodies.EnumNames.TryParse(text, out value)
                ? null
                : $"must be one of {string.Join(", ", Bodies.EnumNames.ApiNamesOf(typeof(T)))}"
        );
        return text is null ? null : value;
    }

    /// <summary>One of the given values.</summary>
    public string? ReadOneOf(string name, IReadOnlyCollection<string> words) =>
        ReadValidateAndRecordFilter(name, text =>
            words.Contains(text) ? null : $"must be one of {string.Join(", ", words)}"
        );

    /// <summary>
    /// A comma-separated list of the given values, without duplicates; empty if the parameter is missing.
    /// </summary>
    public ImmutableArray<string> ReadListOf(string name, IReadOnlyCollection<string> words)
    {
        ImmutableArray<string> given = [];
        ReadValidateAndRecordFilter(name, text =>
        {
            given = [.. text.Split(',')];
            var isValid = given.All(words.Contains) && given.Distinct().Count() == given.Length;
            return isValid
                ? null
                : $"must be a list of these values, separated by commas and without repetition: {string.Join(", ", words)}";
        });
        return given;
    }

    public TId? ReadId<TId>(string name)
        where TId : struct, IId<TId>
    {
        TId id = default;
        var given = ReadValidateAndRecordFilter(name, text =>
            TId.TryFrom(text, out id) ? null : $"must be an id: {IdFormats.Of(typeof(TId))!.Description}"
        );
        return given is null ? null : id;
    }

    /// <summary>The values of a parameter, for a parser with rules of its own.</summary>
    public IEnumerable<string?> RawValuesOf(string name) => query[name];

    /// <summary>
    /// Takes over what such a parser has read: the filters as <c>name=value</c>, and its errors by parameter.
    /// </summary>
    public void Add(IEnumerable<string> filters, IReadOnlyDictionary<string, string> wrong)
    {
        _filter.AddRange(filters);
        foreach (var (name, error) in wrong)
        {
            _errors[name] = [error];
        }
    }

    /// <summary>An integer, by default from 1.</summary>
    public int? ReadInteger(string name, int minimum = 1)
    {
        var number = 0;
        var text = ReadValidateAndRecordFilter(name, text =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number) && number >= minimum
                ? null
                : $"must be a whole number from {minimum}"
        );
        return text is null ? null : number;
    }

    public DateOnly? ReadDate(string name)
    {
        DateOnly day = default;
        var text = ReadValidateAndRecordFilter(name, text =>
            DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out day)
                ? null
                : "must be a date, e.g. 2026-05-17"
        );
        return text is null ? null : day;
    }

    /// <summary>The requested page. Read all filters first, because the cursor is bound to them.</summary>
    /// <param name="parameter">The name of the cursor.</param>
    /// <param name="usual">The limit if none is given.</param>
    /// <param name="maxLimit">The largest limit.</param>
    public Page ReadPaginationParameters(
        string parameter = "cursor",
        int usual = Paging.Page.Usual,
        int maxLimit = Paging.Page.MaxSize
    )
    {
        var limit = ReadLimit(usual, maxLimit);
        var filters = string.Join('&', _filter.Order(StringComparer.Ordinal));
        var cursor = ReadSingleValue(parameter);
        var after = cursor is null ? null : Cursor.Decode(Paging.Page.CursorScopeOf(path, filters), cursor);
        return new(
            path,
            filters,
            limit,
            after,
            CombinedErrorsProblem ?? (cursor is not null && after is null ? GatewayProblems.CursorInvalid : null)
        )
        {
            UsualLimit = usual,
        };
    }

    private int ReadLimit(int usual, int maxLimit)
    {
        var text = ReadSingleValue("limit");
        if (text is null)
        {
            return usual;
        }

        if (
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var limit)
            && limit >= 1
            && limit <= maxLimit
        )
        {
            return limit;
        }

        _errors["limit"] = [$"must be from 1 to {maxLimit}"];
        return usual;
    }

    private string? ReadValidateAndRecordFilter(string name, Func<string, string?> error)
    {
        var text = ReadSingleValue(name);
        if (text is null)
        {
            return null;
        }

        if (error(text) is { } wrong)
        {
            _errors[name] = [wrong];
            return null;
        }

        _filter.Add($"{name}={Uri.EscapeDataString(text)}");
        return text;
    }

    private string? ReadSingleValue(string name)
    {
        var values = query[name];
        if (values.Count > 1)
        {
            _errors[name] = ["must not be repeated"];
            return null;
        }

        var text = values.Count == 1 ? values[0] : null;
        if (text is not null && text.Contains('\0', StringComparison.Ordinal))
        {
            _errors[name] = ["must not contain the NUL character"];
            return null;
        }

        return text;
    }
}
