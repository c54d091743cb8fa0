using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Recommendations;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>The file with the demo network. Fields that are not listed here are ignored.</summary>
/// <remarks>
/// <para><c>deploy/demo/network.json</c>: centres, networks, their history, and the basic examples; most tests load
/// only this.</para>
/// <para><c>deploy/demo/today.json</c>: extends <c>network.json</c> with news, tasks, figures, participants and the
/// leader; the default of <c>--demo</c>. It omits the real response of 2023, whose text the project does not have:
/// visitors would be offered a signed letter that the centres never wrote.</para>
/// <para>A centre with <c>"example": true</c> has its texts marked as examples, and is led by the file's leader. Begin
/// the centre's name with "Eksempel", because the site warns of fictional centres only if a name begins that
/// way.</para>
/// <para>News and offerings are stored with their translation, <c>english</c>. Other items have one language, so any
/// string may be written as <c>{ "nb": "…", "en": "…" }</c>, and <c>--demo-language</c> chooses.</para>
/// </remarks>
internal sealed record DemoFile
{
    /// <summary>The name of a file in the same folder, to whose lists this one adds.</summary>
    public string? Extends { get; init; }

    /// <summary>The ids of the extended file's consultations that are not loaded.</summary>
    public IReadOnlyList<string>? OmittedConsultations { get; init; }

    /// <summary>The label of the person who leads all example centres; null for nobody.</summary>
    public string? Leader { get; init; }

    public IReadOnlyList<Centre> Centres { get; init; } = [];
    public IReadOnlyList<Organisation> Organisations { get; init; } = [];
    public IReadOnlyList<Network> Networks { get; init; } = [];
    public IReadOnlyList<Update> Updates { get; init; } = [];
    public IReadOnlyList<Consultation>? Consultations { get; init; }
    public IReadOnlyList<Activity>? Activities { get; init; }
    public IReadOnlyList<Offering>? Offerings { get; init; }

    /// <summary>How many people usually come to an offering, by its id. Its recent dates get figures.</summary>
    public IReadOnlyDictionary<string, int>? Attendance { get; init; }

    /// <summary>How many usually visit a centre on a day when it is open, by its id. Its year gets figures.</summary>
    public IReadOnlyDictionary<string, int>? HouseVisits { get; init; }

    /// <summary>The note for an offering's next date, by its id.</summary>
    public IReadOnlyDictionary<string, string>? DateNotes { get; init; }

    /// <summary>The language that was chosen for the texts that have translations in the file.</summary>
    [JsonIgnore]
    public string Language { get; private init; } = "nb";

    /// <summary>The ids of the centres and organisations that do not exist.</summary>
    public IEnumerable<string> Examples =>
        Centres
            .Where(it => it.Example)
            .Select(it => it.Id)
            .Concat(Organisations.Where(it => it.Example).Select(it => it.Id));

    /// <summary>Reads a file, together with the one that it extends.</summary>
    /// <exception cref="SiloRefusedException">One of them cannot be read.</exception>
    public static async Task<DemoFile> Read(string file, string language, CancellationToken cancellation)
    {
        var demo = await ReadSingleFile(file, language, cancellation);
        if (demo.Extends is null)
        {
            return demo;
        }

        var extended = Path.Combine(Path.GetDirectoryName(file)!, demo.Extends);
        var basis = await ReadSingleFile(extended, language, cancellation);
        return basis.Extends is null
            ? basis.MergeWith(demo)
            : throw new SiloRefusedException(
                $"The demo network '{file}' extends a file that extends another: merge two of them."
            );
    }

    /// <summary>
    /// Ends an example organisation's text with a sentence that says that it is an example. Feeds, calendars and
    /// letters all carry the text, so none of them has to know about examples.
    /// </summary>
    /// <param name="owner">The organisation whose text it is.</param>
    /// <param name="text">The text; null for none.</param>
    /// <param name="language">The language of the text.</param>
    /// <param name="separator">What stands before the sentence: a blank line, or a space in a text of one line.</param>
    [return: NotNullIfNotNull(nameof(text))]
    public string? AppendNoticeIfExample(string owner, string? text, string language, string separator = "\n\n")
    {
        if (!Examples.Contains(owner))
        {
            return text;
        }

        var sentence = language switch
        {
            "en" => "This is a made-up example.",
            "nn" => "Dette er eit oppdikta døme.",
            _ => "Dette er et oppdiktet eksempel.",
        };
        return string.IsNullOrWhiteSpace(text) ? sentence : text.TrimEnd() + separator + sentence;
    }

    /// <summary>A centre's text and its translation, both after <see cref="AppendNoticeIfExample"/>.</summary>
    public ImmutableArray<UpdateText> TextsWithExampleNotice(string centre, UpdateText text, Translation? english)
    {
        UpdateText[] texts = english is null ? [text] : [text, new("en", english.Title, english.Text)];
        return [.. texts.Select(it => it with { Body = AppendNoticeIfExample(centre, it.Body, it.Language) })];
    }

    private DemoFile MergeWith(DemoFile more)
    {
        var omitted = more.OmittedConsultations ?? [];
        var keptConsultations = (Consultations ?? []).Where(it => !omitted.Contains(it.Id));
        return new()
        {
            Language = Language,
            Leader = more.Leader ?? Leader,
            Centres = [.. Centres, .. more.Centres],
            Organisations = [.. Organisations, .. more.Organisations],
            Networks = [.. Networks, .. more.Networks],
            Updates = [.. Updates, .. more.Updates],
            Consultations = [.. keptConsultations, .. more.Consultations ?? []],
            Activities = [.. Activities ?? [], .. more.Activities ?? []],
            Offerings = [.. Offerings ?? [], .. more.Offerings ?? []],
            Attendance = more.Attendance ?? Attendance,
            HouseVisits = more.HouseVisits ?? HouseVisits,
            DateNotes = more.DateNotes ?? DateNotes,
        };
    }

    private static async Task<DemoFile> ReadSingleFile(string file, string language, CancellationToken cancellation)
    {
        try
        {
            await using var stream = File.OpenRead(file);
            var demo = await JsonSerializer.DeserializeAsync<DemoFile>(stream, JsonOptionsFor(language), cancellation);
            return demo is null or { Extends: null, Centres: [], Organisations: [], Networks: [] }
                ? throw new JsonException("it has no centres, organisations or networks. Use --empty for none.")
                : demo with
                {
                    Language = language,
                };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new SiloRefusedException($"The demo network '{file}' cannot be read: {e.Message}", e);
        }
    }

    private static JsonSerializerOptions JsonOptionsFor(string language) =>
        new(JsonSerializerDefaults.Web)
        {
            RespectRequiredConstructorParameters = true,
            RespectNullableAnnotations = true,
            Converters =
            {
                new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower),
                new DemoText.Converter(language),
                new DemoText.StringConverter(language),
            },
        };

    internal sealed record Translation(string Title, string Text);

    internal sealed record Centre(
        string Id,
        CentreKind Kind,
        string Name,
        string? Summary,
        string? Place,
        string? Region,
        string? Site = null,
        IReadOnlyList<string>? Departments = null,
        IReadOnlyList<string>? Values = null,
        CentreContact? Contact = null,
        Picture? Picture = null,
        Hours? Hours = null,
        bool Example = false
    );

    /// <summary>
    /// The opening hours of an example. Real centres write their own: invented hours would send people to a closed
    /// centre.
    /// </summary>
    internal sealed record Hours(
        Visits Visits,
        IReadOnlyList<Time> Times,
        string? FirstVisit = null,
        bool OnHolidays = false,
        StepFreeEntrance? StepFree = null
    )
    {
        public WeeklyTimes ToWeeklyTimes() =>
            new(
                Times: [.. Times.Select(it => new WeeklyTime([.. it.Days], it.Starts, it.Ends))],
                Exceptions: [],
                OnHolidays: OnHolidays
            );
    }

    internal sealed record Time(IReadOnlyList<DayOfWeek> Days, TimeOnly Starts, TimeOnly Ends);

    /// <summary>What an example centre has every week or, without times, for those who ask.</summary>
    internal sealed record Offering(
        string Id,
        string Centre,
        OfferingKind Kind,
        string Title,
        string Text,
        OfferingAccess Access,
        IReadOnlyList<Time>? Times = null,
        string? Town = null,
        string? Venue = null,
        string? Address = null,
        IReadOnlyList<string>? Topics = null,
        IReadOnlyList<ForWhom>? ForWhom = null,
        IReadOnlyList<Facility>? Facilities = null,
        string? FirstTime = null,
        Translation? English = null,
        IReadOnlyList<string>? Tags = null,
        bool AlsoOnHolidays = false
    );

    internal sealed record Organisation(
        string Id,
        string Kind,
        string Name,
        string? Summary = null,
        string? RecoveryContacts = null,
        bool Example = false
    );

    internal sealed record Network(
        string Id,
        NetworkKind Kind,
        string Name,
        IReadOnlyList<Membership> Members,
        string? Since = null,
        string? From = null,
        string? To = null,
        IReadOnlyList<string>? Goals = null,
        string? Purpose = null,
        string? Contact = null,
        bool? MembersPublish = null
    );

    internal sealed record Membership(string Id, string Role);

    /// <summary>
    /// Published at a time, or <c>DaysAgo</c>. <c>JointWith</c> have accepted it, <c>Invited</c> have not answered.
    /// </summary>
    internal sealed record Update(
        string Owner,
        string Title,
        string Summary,
        DateTimeOffset? Published = null,
        int DaysAgo = 0,
        Translation? English = null,
        IReadOnlyList<string>? JointWith = null,
        IReadOnlyList<string>? Invited = null,
        IReadOnlyList<string>? Networks = null,
        IReadOnlyList<string>? Topics = null,
        IReadOnlyList<string>? Tags = null,
        Picture? Picture = null,
        string Language = "nb",
        MaterialKind? Material = null,
        IReadOnlyList<ForWhom>? ForWhom = null,
        IReadOnlyList<string>? Files = null,
        IReadOnlyList<Recommendation>? Recommendations = null
    );

    /// <summary>
    /// What a report says that a service should do, and its answer. Both look again after <c>DaysAhead</c> days.
    /// </summary>
    internal sealed record Recommendation(
        string Service,
        string Text,
        ServiceAnswer? Answer = null,
        string? Said = null,
        int? DaysAhead = null
    );

    /// <summary>A picture in the folder <c>pictures</c> beside the file, in several widths.</summary>
    internal sealed record Picture(string Name, string Alt, int FocusX = 50, int FocusY = 50);

    /// <summary>
    /// A past activity with its date, period, month, year or <c>DaysAgo</c>, or one that begins in <c>DaysAhead</c>
    /// days. Without <c>Organisers</c>, it has those of the previous activity in its series. If there are none either,
    /// it is skipped. All its texts have the language of its title.
    /// </summary>
    internal sealed record Activity(
        string Id,
        ActivityKind Kind,
        DemoText Title,
        ActivityState State,
        ActivityFormat Format = ActivityFormat.Physical,
        ActivityFormat? PlannedFormat = null,
        string? WhyChanged = null,
        string? Summary = null,
        string? Series = null,
        string? Network = null,
        string? Place = null,
        FundingStatus Funding = FundingStatus.NotNeeded,
        IReadOnlyList<string>? Organisers = null,
        IReadOnlyList<Partner>? Partners = null,
        IReadOnlyList<string>? Topics = null,
        string? Month = null,
        int? Year = null,
        string? Date = null,
        string? From = null,
        string? To = null,
        int? DaysAhead = null,
        int? Seats = null,
        int? Participants = null,
        int? DaysAgo = null,
        IReadOnlyList<Session>? Programme = null,
        Section? Minutes = null,
        IReadOnlyList<Question>? GroupWork = null,
        IReadOnlyList<string>? Invited = null,
        int SignUps = 0,
        int Cancellations = 0
    )
    {
        /// <summary>The known period of a past activity; null if its day is counted from today.</summary>
        public string? Period =>
            Date ?? Month ?? Year?.ToString(CultureInfo.InvariantCulture) ?? (From is null ? null : $"{From}/{To}");
    }

    internal sealed record Session(TimeOnly Starts, TimeOnly Ends, string Title);

    /// <summary>
    /// A question of the group work, with what the groups said or, failing that, how many answers they gave.
    /// </summary>
    internal sealed record Question(
        [property: JsonPropertyName("question")] string Asked,
        int Answers = 0,
        string? Notes = null
    );

    internal sealed record Partner(string Id, PartnerRole Role);

    /// <summary>
    /// Submitted at its <c>Deadline</c> or <c>DaysAgo</c>, or else open for <c>DaysLeft</c> more days: being written,
    /// or <c>Signing</c>. The response has the language of the title.
    /// </summary>
    internal sealed record Consultation(
        string Id,
        DemoText Title,
        string Issuer,
        string Lead,
        IReadOnlyList<string> Centres,
        IReadOnlyList<Section> Sections,
        DateTimeOffset? Deadline = null,
        int? DaysLeft = null,
        bool Signing = false,
        string? Channel = null,
        IReadOnlyList<Document>? Documents = null,
        IReadOnlyList<string>? Questions = null,
        int? DaysAgo = null,
        IReadOnlyList<Reservation>? Reservations = null,
        IReadOnlyList<Suggestion>? Suggestions = null,
        string? Message = null,
        IReadOnlyList<Dissent>? Dissents = null
    )
    {
        public bool IsSubmitted => Deadline is not null || DaysAgo is not null;
    }

    internal sealed record Reservation(string Centre, string Text);

    /// <summary>A centre's no to a response that is being signed, and the lead's comment to that centre.</summary>
    internal sealed record Dissent(string Centre, string Text, string Answer);

    /// <summary>A centre's open suggestion to replace some words of the first section.</summary>
    internal sealed record Suggestion(
        string Centre,
        string Replace,
        string With,
        IReadOnlyList<Comment>? Comments = null
    );

    internal sealed record Comment(string Centre, string Text);

    internal sealed record Document(string Title, string Url);

    internal sealed record Section(string Title, string Text);
}
