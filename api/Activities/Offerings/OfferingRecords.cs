using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Updates;
using NetworkBackend.Api.Weekly;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Api.Offerings;

/// <summary>What a centre says about an offering.</summary>
[TextsOf<OfferingFacts>, TextsOf<OfferingPlace>]
internal abstract partial record OfferingFields : WeeklyRequest
{
    public required OfferingKind Kind { get; init; }

    /// <summary>Its title and description, one for each language.</summary>
    [MinLength(1), MaxLength(5)]
    public required ImmutableArray<TextRecord> Texts { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string> Topics { get; init; } = [];

    /// <summary>Whom it is for. Without any, it is for everybody.</summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<ForWhom> ForWhom { get; init; } = [];

    /// <summary>The languages that are spoken there, besides Norwegian (BCP 47).</summary>
    [MaxLength(20), Distinct, Each(2, 20)]
    public ImmutableArray<string> Languages { get; init; } = [];

    /// <summary>What it costs. Omit it if it is free.</summary>
    [StringLength(OfferingFactsLimits.Price, MinimumLength = 1)]
    public string? Price { get; init; }

    public required OfferingAccess Access { get; init; }

    /// <summary>
    /// The town or municipality, for example Elverum. Omit it for what is online or on the telephone.
    /// </summary>
    [StringLength(OfferingPlaceLimits.Town, MinimumLength = 1)]
    public string? Town { get; init; }

    /// <summary>The house or room.</summary>
    [StringLength(OfferingPlaceLimits.Venue, MinimumLength = 1)]
    public string? Venue { get; init; }

    /// <summary>
    /// The street address. Omit it if people get it when they make contact, so that nobody is seen going in.
    /// </summary>
    [StringLength(OfferingPlaceLimits.Address, MinimumLength = 1)]
    public string? Address { get; init; }

    /// <summary>Whether it is in a centre's house. In a change, omit it to keep it.</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>What makes the place easier to use.</summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<Facility> Facilities { get; init; } = [];

    /// <summary>What happens the first time, for example who meets people at the door.</summary>
    [StringLength(OfferingFactsLimits.FirstTime, MinimumLength = 1)]
    public string? FirstTime { get; init; }

    /// <summary>
    /// Who can see it. <c>members</c> needs <c>networks</c>. Omit it to keep it, or for a new public one.
    /// </summary>
    public Audience? Audience { get; init; }

    /// <summary>
    /// With <c>members</c> as <c>audience</c>: the networks whose members see it. The centre has to be one of them.
    /// A new public offering without <c>shownIn</c> is shown in those of them that the centre may use.
    /// </summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId>? Networks { get; init; }

    /// <summary>
    /// The networks of the centre on whose pages and in whose agendas it appears. Omit it to keep them.
    /// </summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId>? ShownIn { get; init; }

    /// <summary>
    /// The day on which somebody last checked all this. Omit it to keep the current one: a change is no check.
    /// </summary>
    [Day]
    public string? Checked { get; init; }

    public override IEnumerable<(string Field, string? Day)> DateValuesByJsonPath() =>
        base.DateValuesByJsonPath().Append(("$.checked", Checked));

    public OfferingFacts ToFacts() =>
        AddTextsTo(
            new OfferingFacts(
                Kind,
                [.. Texts.Select(it => it.ToText())],
                Topics,
                ForWhom,
                Languages,
                Price,
                ToWeeklyTimes(),
                Access,
                AddTextsTo(new OfferingPlace(Town, Venue, Address, Facilities, Location?.ToLocation())),
                FirstTime,
                DayAttribute.ParseOrNull(Checked),
                Audience == NetworkBackend.Updates.Audience.Members ? Networks ?? [] : null,
                ShownIn: ShownIn
            )
        );
}

/// <summary>
/// What a centre says about an offering. It takes all fields of a response, so that you can send one back.
/// </summary>
internal sealed record OfferingChange : OfferingFields
{
    private const int MaxYears = 100;
    private const int MaxNotes = 500;

    /// <summary>Optional. If present, it must be the id in the URL.</summary>
    public OfferingId? Id { get; init; }

    /// <summary>Optional. If present, it must be the current one.</summary>
    public OrganisationId? Owner { get; init; }

    /// <summary>
    /// Optional. If present, it must be the current one: <c>publish</c>, <c>pause</c> and <c>end</c> change it.
    /// </summary>
    public OfferingState? State { get; init; }

    /// <summary>Ignored.</summary>
    public DateTimeOffset? Changed { get; init; }

    /// <summary>Ignored.</summary>
    [MaxLength(MaxYears)]
    public ImmutableArray<OfferingYearRecord> Years { get; init; } = [];

    /// <summary>Ignored. Numbers are noted for each date.</summary>
    [MaxLength(MaxYears * 366)]
    public ImmutableArray<OfferingCountRecord> Came { get; init; } = [];

    /// <summary>Ignored. A note is written for each date.</summary>
    [MaxLength(MaxNotes)]
    public ImmutableArray<OfferingNoteRecord> Notes { get; init; } = [];

    /// <summary>
    /// The field that asks for a change which this request cannot make, and what to do instead; null for none.
    /// </summary>
    public (string Field, string Error)? FindImmutableFieldError(OfferingView storedOffering)
    {
        if (Id is { } id && id != storedOffering.Id)
        {
            return ("$.id", "must be the id in the URL");
        }

        if (Owner is { } owner && owner != storedOffering.Owner)
        {
            return ("$.owner", "cannot be changed: create a new offering for the other centre");
        }

        if (State is { } state && state != storedOffering.State)
        {
            return ("$.state", "cannot be changed here: use publish, pause or end, or leave it out");
        }

        return null;
    }
}

/// <summary>
/// A change to an offering, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a whole.
/// </summary>
[PatchOf<OfferingFields>]
[FixedField("state", "use POST …/publish, …/pause or …/end")]
[FixedField("publish", "use POST …/publish")]
[FixedField("came", "use PUT …/dates/{date}")]
[FixedField("notes", "use PUT …/dates/{date}")]
internal sealed partial record OfferingPatch : IMergePatch
{
    /// <summary>The day on which somebody last checked all this. A change is no check.</summary>
    [Day]
    public string? Checked { get; init; }

    /// <summary>Only an offering for members stores <c>networks</c>.</summary>
    /// <param name="patched">The offering after the patch.</param>
    /// <param name="current">The offering before it.</param>
    public Problem? CheckNetworksAreUsed(OfferingFields patched, OfferingFields current)
    {
        var unused = (Networks ?? []).Except(current.Networks ?? []).Except(patched.ShownIn ?? []);
        return patched.Audience == NetworkBackend.Updates.Audience.Public && unused.Any()
            ? GatewayProblems.Shape.WithErrors([
                new("$.networks", ["needs the audience members: use shownIn to show a public offering in networks"]),
            ])
            : null;
    }
}

/// <summary>All texts of an offering that has ended are erased permanently.</summary>
internal sealed record RedactOfferingRequest
{
    /// <summary>The reason, which takes the place of the description. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>A new offering.</summary>
internal sealed record OfferingRequest : OfferingFields
{
    /// <summary>The centre that it belongs to.</summary>
    public required OrganisationId Owner { get; init; }

    /// <summary>True to publish it at once. Otherwise only the centre sees it.</summary>
    public bool Publish { get; init; }
}

/// <summary>A day on which an offering differs from other weeks, or how many people came.</summary>
internal sealed record OfferingDateChange
{
    private const int MaxPeople = 100_000;

    /// <summary>The times instead. An empty list cancels the date.</summary>
    [MaxLength(10)]
    public ImmutableArray<TimeOfDayRecord>? Times { get; init; }

    /// <summary>
    /// Why the date differs. Without <c>times</c> and <c>despiteClosing</c>, it cancels the date.
    /// </summary>
    [StringLength(WeeklyExceptionLimits.Reason, MinimumLength = 1)]
    public string? Reason { get; init; }

    /// <summary>True to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>
    /// True if it goes on although its centre is closed on this day. Without <c>times</c>, it is then at its usual
    /// time. False alone takes that back.
    /// </summary>
    public bool? DespiteClosing { get; init; }

    /// <summary>
    /// How many people came. Send it alone. Null keeps the count. Only the centre sees the number; everybody sees the
    /// sum of a year that is over, from five people up.
    /// </summary>
    [Range(0, MaxPeople)]
    public int? Came { get; init; }

    /// <summary>
    /// A public line about this date, such as where to meet. Send it alone. An empty text erases it, and null keeps it.
    /// </summary>
    [StringLength(DateNoteLimits.Text)]
    public string? Note { get; init; }

    /// <summary>True if it says nothing about the times. Generated clients add an empty list and false.</summary>
    [JsonIgnore]
    public bool KeepsTimes => Times is null or [] && Reason is null && DespiteClosing is not true;

    /// <summary>Null if it says nothing about the times of the day.</summary>
    public WeeklyException? ToWeeklyException(DateOnly day)
    {
        var goesOn = DespiteClosing is true;
        if (Times is null && Reason is null && !goesOn)
        {
            return null;
        }

        ImmutableArray<TimeOfDay> times = [.. (Times ?? []).Select(it => it.ToTime())];
        return new(day, Until: null, times, AsUsual: goesOn && times.IsEmpty, Reason, goesOn)
        {
            ReasonIsPublic = ReasonIsPublic,
        };
    }
}

/// <summary>How many people came in a year that is over.</summary>
/// <param name="Year">The calendar year, such as 2025.</param>
/// <param name="People">The sum of all days: somebody who came ten times counts ten times.</param>
/// <param name="Days">The number of days that were counted.</param>
internal sealed record OfferingYearRecord(int Year, int People, int Days);

/// <summary>How many people came on a day.</summary>
/// <param name="Date">The day.</param>
/// <param name="People">The number.</param>
internal sealed record OfferingCountRecord([property: StringLength(10)] string Date, int People);

/// <summary>A public line about one date, such as where to meet.</summary>
/// <param name="Date">The day.</param>
/// <param name="Note">The line.</param>
internal sealed record OfferingNoteRecord(
    [property: StringLength(10)] string Date,
    [property: StringLength(DateNoteLimits.Text)] string Note
);

/// <summary>A group, drop-in or course of a centre.</summary>
[TextsOf<OfferingFacts>, TextsOf<OfferingPlace>]
internal sealed partial record OfferingResponse(
    OfferingId Id,
    OfferingState State,
    OrganisationId Owner,
    OfferingKind Kind,
    ImmutableArray<TextRecord> Texts,
    ImmutableArray<string> Topics,
    ImmutableArray<ForWhom> ForWhom,
    ImmutableArray<string> Languages,
    string? Price,
    ImmutableArray<WeeklyTimeRecord> Times,
    string? From,
    string? Until,
    OnHolidays Holidays,
    ImmutableArray<WeeklyExceptionRecord> Exceptions,
    OfferingAccess Access,
    string? Town,
    string? Venue,
    string? Address,
    ImmutableArray<Facility> Facilities,
    string? FirstTime,
    Audience Audience,
    ImmutableArray<NetworkId> Networks,
    string? Checked,
    DateTimeOffset Changed,
    ImmutableArray<OfferingYearRecord> Years,
    ImmutableArray<OfferingCountRecord> Came
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>Whether it is in a centre's house. Left out if nobody has said.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LocationRecord? Location { get; init; }

    /// <summary>The networks on whose pages and in whose agendas it appears.</summary>
    public ImmutableArray<NetworkId> ShownIn { get; init; } = [];

    /// <summary>The notes about single dates, earliest first. Each is erased two days after its date.</summary>
    public ImmutableArray<OfferingNoteRecord> Notes { get; init; } = [];

    public static OfferingResponse Of(OfferingView view)
    {
        var facts = view.Facts;
        var week = view.Facts.Times;
        return new OfferingResponse(
            view.Id,
            view.State,
            view.Owner,
            facts.Kind,
            [
                .. facts.Texts.Select(text => new TextRecord
                {
                    Language = text.Language,
                    Title = text.Title,
                    Body = text.Body,
                }),
            ],
            facts.Topics,
            facts.ForWhom,
            facts.Languages,
            facts.Price,
            [.. week.Times.Select(WeeklyTimeRecord.From)],
            DayAttribute.FormatDayOrNull(week.From),
            DayAttribute.FormatDayOrNull(week.Until),
            week.OnHolidays ? OnHolidays.Open : OnHolidays.Closed,
            [.. week.Exceptions.Select(WeeklyExceptionRecord.From)],
            facts.Access,
            facts.Place.Town,
            facts.Place.Venue,
            facts.Place.Address,
            facts.Place.Facilities,
            facts.FirstTime,
            facts.MembersOf is null ? Audience.Public : Audience.Members,
            facts.MembersOf ?? [],
            DayAttribute.FormatDayOrNull(facts.Checked),
            view.Changed,
            [.. view.Years.Select(year => new OfferingYearRecord(year.Year, year.People, year.Days))],
            [.. view.Counts.Select(count => new OfferingCountRecord(DayAttribute.FormatDay(count.Day), count.People))]
        )
        {
            Tag = EntityTag.Of(view.Version),
            ShownIn = facts.ShownIn ?? [],
            Notes =
            [
                .. from note in facts.Notes
                where note.Text is not null
                select new OfferingNoteRecord(DayAttribute.FormatDay(note.Day), note.Text!),
            ],
            Location = LocationRecord.From(facts.Place.Location),
        }
            .WithTextsOf(facts)
            .WithTextsOf(facts.Place);
    }
}
