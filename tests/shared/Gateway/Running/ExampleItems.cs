namespace NetworkBackend.Tests.Gateway.Running;

/// <summary>Bodies of requests that create items. A field whose argument is null is not sent.</summary>
/// <remarks>A time is a <see cref="DateTimeOffset"/>, or a local time such as "2099-03-01T12:00".</remarks>
internal static class ExampleItems
{
    /// <summary>An activity with one pool, which has no limit unless <paramref name="seats"/> is given.</summary>
    public static object Activity(
        string owner,
        object? starts = null,
        object? ends = null,
        string title = "Kurs",
        string kind = "course",
        string format = "physical",
        int? seats = null,
        string? period = null,
        string? summary = null,
        string? place = null,
        object? location = null,
        string? network = null,
        string[]? organisers = null,
        string[]? topics = null,
        string? offering = null,
        string? picture = null,
        object? programme = null,
        bool? listed = null
    ) =>
        WithoutNulls(
            new
            {
                owner,
                kind,
                title,
                format,
                starts,
                ends,
                period,
                summary,
                place,
                location,
                network,
                organisers,
                topics,
                offering,
                picture,
                programme,
                listed,
                pools = new Dictionary<string, object> { [format] = WithoutNulls(new { capacity = seats }) },
            }
        );

    /// <summary>A seminar in two days, with ten seats.</summary>
    public static object Seminar(string owner, string? network) =>
        Activity(
            owner,
            TestClock.Now.AddHours(48),
            TestClock.Now.AddHours(50),
            "Fagdag",
            kind: "seminar",
            seats: 10,
            network: network
        );

    /// <summary>An update with one text in Bokmål.</summary>
    public static object Update(
        string owner,
        string title = "Nytt",
        string body = "Tekst.",
        string? audience = null,
        string[]? networks = null,
        string[]? inviteCentres = null,
        string[]? topics = null,
        string[]? tags = null,
        object? material = null,
        bool? publish = null
    ) =>
        WithoutNulls(
            new
            {
                owner,
                texts = InBokmal(title, body),
                audience,
                networks,
                inviteCentres,
                topics,
                tags,
                material,
                publish,
            }
        );

    /// <summary>A ministry's hearing, unless <paramref name="kind"/> names another occasion for a joint text.</summary>
    public static object Consultation(
        string owner,
        string title = "NOU",
        string? kind = null,
        string issuer = "Departementet",
        object? deadline = null,
        string? network = null
    ) =>
        WithoutNulls(
            new
            {
                owner,
                kind,
                title,
                issuer,
                deadline = deadline ?? "2099-03-01T12:00",
                network,
            }
        );

    public static object Response(string lead) =>
        new
        {
            lead,
            centres = Array.Empty<string>(),
            quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
            sections = new[] { new { title = "Bolig", text = "Alle trenger et hjem." } },
        };

    /// <summary>
    /// An item for a collection of the API, such as "updates". Updates and offerings are published at once.
    /// </summary>
    public static object Of(string kind, string owner) =>
        kind switch
        {
            "updates" => Update(owner, "Kafé", publish: true),
            "offerings" => new
            {
                owner,
                texts = InBokmal("Kafé", "Tekst."),
                kind = "drop-in",
                access = "walk-in",
                publish = true,
            },
            "activities" => Seminar(owner, network: null),
            _ => Consultation(
                owner,
                "Ny lov",
                kind: "oral-hearing",
                issuer: "Komiteen",
                deadline: TestClock.Now.AddDays(60)
            ),
        };

    /// <summary>The body of <c>POST …/shape</c>, with a public reason.</summary>
    public static object Shape(string to, string reason) =>
        new
        {
            to,
            reason,
            reasonIsPublic = true,
        };

    /// <summary>The body of <c>POST …/hours/close</c>, or one of <c>exceptions</c>, with a public reason.</summary>
    public static object ClosedDay(object date, string reason) =>
        new
        {
            date,
            reason,
            reasonIsPublic = true,
        };

    /// <summary>The field <c>texts</c> with one text.</summary>
    public static object[] InBokmal(string title, string body) =>
        [
            new
            {
                language = "nb",
                title,
                body,
            },
        ];

    private static Dictionary<string, object?> WithoutNulls(object fields) =>
        fields
            .GetType()
            .GetProperties()
            .Select(it => KeyValuePair.Create(it.Name, it.GetValue(fields)))
            .Where(it => it.Value is not null)
            .ToDictionary();
}
