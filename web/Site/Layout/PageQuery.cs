using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Search;
using NetworkBackend.Updates;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// The query parameters of a page. Invalid values are ignored, because people share URLs that were truncated or
/// extended.
/// </summary>
public sealed record PageQuery
{
    /// <summary>The language of a text, as in <c>?lang=en</c>.</summary>
    public string? Language { get; init; }

    /// <summary>The search query, as in <c>?q=</c>.</summary>
    public string? Words { get; init; }

    /// <summary>A recovery topic, as in <c>?tema=hope</c>.</summary>
    public string? Topic { get; init; }

    /// <summary>A centre, as in <c>?senter=kbt</c>.</summary>
    public OrganisationId? Centre { get; init; }

    /// <summary>Only items of this network.</summary>
    public NetworkId? Network { get; init; }

    /// <summary>Only items of this member organisation.</summary>
    public OrganisationId? Member { get; init; }

    /// <summary>A place, as in <c>?sted=Hamar</c>.</summary>
    public string? Place { get; init; }

    /// <summary>The first day of a month, as in <c>?maned=2026-03</c>.</summary>
    public DateTime? Month { get; init; }

    /// <summary>A year, as in <c>?ar=2026</c>.</summary>
    public int? Year { get; init; }

    /// <summary>A tag of updates, as in <c>?merke=Fest</c>.</summary>
    public string? Tag { get; init; }

    /// <summary>The first of seven days, as in <c>?uke=2027-W03</c> or <c>?uke=2027-01-20</c>.</summary>
    public DateOnly? Week { get; init; }

    /// <summary>The changes that somebody has shared, as in <c>?dager=2027-01-13</c>.</summary>
    public ChangeScope? SharedChanges { get; init; }

    /// <summary>What somebody looks for in a week, as in <c>?hva=grupper</c>; null for everything.</summary>
    public Sought? Sought { get; init; }

    /// <summary>Joint updates only, as in <c>?felles=ja</c>.</summary>
    public bool IsJoint { get; init; }

    /// <summary>Past activities only, as in <c>?tidligere=ja</c>.</summary>
    public bool IsPast { get; init; }

    /// <summary>The kind of material, as in <c>?slag=booklet</c>.</summary>
    public MaterialKind? Kind { get; init; }

    /// <summary>Whom materials are for, as in <c>?hvem=relatives</c>.</summary>
    public ForWhom? ForWhom { get; init; }

    /// <summary>
    /// The page cursor of materials and of updates by tag or time, as in <c>?for=638…_upd-…</c>: publication time in
    /// ticks, and id.
    /// </summary>
    public (DateTimeOffset Dated, UpdateId Id)? BeforeUpdate { get; init; }

    /// <summary>The page cursor of a feed, as in <c>?eldre=120</c>.</summary>
    public long? Before { get; init; }

    /// <summary>The page cursor of the agenda, as in <c>?etter=638…_act-…</c>: start time in ticks, and id.</summary>
    public AgendaCursor? After { get; init; }

    /// <summary>The page cursor of consultations, as in <c>?for=638…_con-…</c>: deadline in ticks, and id.</summary>
    public (DateTimeOffset Deadline, ConsultationId Id)? BeforeConsultation { get; init; }

    /// <summary>The page cursor of search results, as in <c>?fra=1_200</c>.</summary>
    public SearchCursor? AfterFound { get; init; }

    /// <summary>How many search results near a place or on a day to skip, as in <c>?hopp=20</c>.</summary>
    public int LocalOffset { get; init; }

    /// <summary>True to search for the words as they were typed, as in <c>?ordrett=ja</c>.</summary>
    public bool IsLiteral { get; init; }

    /// <summary>
    /// The whole query string; only for the page that makes addresses, which reads a selection from it.
    /// </summary>
    public string? Whole { get; init; }

    /// <summary>Parses the query parameters.</summary>
    /// <param name="value">Returns the value of a parameter, or null.</param>
    public static PageQuery From(Func<string, string?> value) =>
        new()
        {
            Language =
                value("lang") is { } language && Languages.Known.Contains(language) ? Languages.Tag(language) : null,
            Words = value("q")?.Trim() is { Length: > 0 } words ? words[..Math.Min(words.Length, 200)] : null,
            Topic = value("tema") is { } topic && RecoveryTopic.Keys.Contains(topic) ? topic : null,
            Centre = OrganisationId.TryFrom(value("senter"), out var centre) ? centre : null,
            Network = NetworkId.TryFrom(value("nettverk"), out var network) ? network : null,
            Member = OrganisationId.TryFrom(value("medlem"), out var member) ? member : null,
            Place = value("sted")?.Trim() is { Length: > 0 and <= 200 } place ? place : null,
            Month = ParseMonth(value("maned")),
            Year = ParseYear(value("ar")),
            Tag = value("merke")?.Trim() is { Length: > 0 and <= 200 } tag ? tag : null,
            Week = ParseWeekStart(value("uke")),
            SharedChanges = ChangeScope.Parse(value),
            Sought = SoughtCategoryWords.Parse(value("hva")),
            IsJoint = value("felles") == "ja",
            IsPast = value("tidligere") == "ja",
            Kind = ParseEnum<MaterialKind>(value("slag")),
            ForWhom = ParseEnum<ForWhom>(value("hvem")),
            BeforeUpdate = ParseCursor<UpdateId>(value("for")),
            Before = long.TryParse(value("eldre"), NumberStyles.None, CultureInfo.InvariantCulture, out var before)
                ? before
                : null,
            After = AgendaCursor.Read(value("etter")),
            BeforeConsultation = ParseCursor<ConsultationId>(value("for")),
            IsLiteral = value("ordrett") == "ja",
            LocalOffset = int.TryParse(value("hopp"), NumberStyles.None, CultureInfo.InvariantCulture, out var offset)
                ? offset
                : 0,
            AfterFound =
                value("fra")?.Split('_') is [var tier, var number]
                && int.TryParse(tier, NumberStyles.None, CultureInfo.InvariantCulture, out var rank)
                && long.TryParse(number, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var found)
                    ? new(rank, found)
                    : null,
        };

    /// <summary>The query string of the filters, without the cursor; empty, or with a trailing <c>&amp;</c>.</summary>
    public string WithoutPosition =>
        string.Concat(
            Topic is { } topic ? $"tema={topic}&" : "",
            Centre is { } centre ? $"senter={centre}&" : "",
            Network is { } network ? $"nettverk={network}&" : "",
            Member is { } member ? $"medlem={member}&" : "",
            IsJoint ? "felles=ja&" : "",
            IsPast ? "tidligere=ja&" : "",
            Month is { } month ? $"maned={month:yyyy-MM}&" : "",
            Kind is { } kind ? $"slag={ToQueryValue(kind)}&" : "",
            ForWhom is { } people ? $"hvem={ToQueryValue(people)}&" : "",
            Year is { } year ? string.Create(CultureInfo.InvariantCulture, $"ar={year}&") : "",
            Tag is { } tag ? $"merke={Uri.EscapeDataString(tag)}&" : ""
        );

    /// <summary>Writes a choice as in the query string.</summary>
    public static string ToQueryValue<T>(T choice)
        where T : struct, Enum => choice.ToString().ToLowerInvariant();

    private static T? ParseEnum<T>(string? text)
        where T : struct, Enum =>
        text?.All(char.IsAsciiLetter) == true && Enum.TryParse<T>(text, ignoreCase: true, out var choice)
            ? choice
            : null;

    /// <summary>The query string of filters and search query, for the same page in another language.</summary>
    public string Chosen =>
        string.Concat(
                WithoutPosition,
                Words is { } words ? $"q={Uri.EscapeDataString(words)}&" : "",
                IsLiteral ? "ordrett=ja&" : "",
                Place is { } place ? $"sted={Uri.EscapeDataString(place)}&" : "",
                Week is { } week ? $"uke={FormatWeekStart(week)}&" : "",
                SharedChanges is { } changes ? $"{changes.ToQuery()}&" : "",
                Sought is { } sought ? $"hva={sought.Name}&" : ""
            )
            .TrimEnd('&');

    /// <summary>Writes the week of a day as in the query string.</summary>
    public static string ToQueryValue(DateOnly week)
    {
        var day = week.ToDateTime(default);
        return string.Create(CultureInfo.InvariantCulture, $"{ISOWeek.GetYear(day)}-W{ISOWeek.GetWeekOfYear(day):00}");
    }

    /// <summary>Writes the first of seven days as in the query string.</summary>
    public static string FormatWeekStart(DateOnly first) =>
        first.DayOfWeek == DayOfWeek.Monday
            ? ToQueryValue(first)
            : first.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static int? ParseYear(string? text)
    {
        var isNumber = int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var year);
        return isNumber && year is > 1970 and < 2200 ? year : null;
    }

    private static DateTime? ParseMonth(string? text) =>
        NorwegianDates.ParseExact(text, "yyyy-MM") is { Year: > 1970 and < 2200 } month ? month : null;

    /// <summary>Parses a week such as <c>2027-W03</c>, or a date.</summary>
    private static DateOnly? ParseWeekStart(string? text)
    {
        if (NorwegianDates.ParseExact(text, "yyyy-MM-dd") is { Year: > 1970 and < 2200 } date)
        {
            return DateOnly.FromDateTime(date);
        }

        if (text?.Split("-W") is not [{ Length: 4 } first, { Length: 2 } second] || ParseYear(first) is not { } year)
        {
            return null;
        }

        var isWeek =
            int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var week)
            && week >= 1
            && week <= ISOWeek.GetWeeksInYear(year);
        return isWeek ? DateOnly.FromDateTime(ISOWeek.ToDateTime(year, week, DayOfWeek.Monday)) : null;
    }

    /// <summary>Parses a page cursor: a time in ticks, and an id.</summary>
    internal static (DateTimeOffset At, TId Id)? ParseCursor<TId>(string? text)
        where TId : struct, IId<TId>
    {
        if (text?.Split('_') is not [var time, var idText] || !TId.TryFrom(idText, out var id))
        {
            return null;
        }

        var isTime =
            long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks)
            && ticks <= DateTime.MaxValue.Ticks;
        return isTime ? (new(ticks, TimeSpan.Zero), id) : null;
    }
}
