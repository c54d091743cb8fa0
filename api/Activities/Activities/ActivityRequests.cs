using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Deadlines;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Api.Activities;

/// <summary>A partner organisation of an activity. Unlike an organiser, it can be named before it agrees.</summary>
internal sealed record PartnerRecord
{
    public required OrganisationId Id { get; init; }

    public required PartnerRole Role { get; init; }

    public ActivityPartner ToPartner() => new(Id, Role);

    public static PartnerRecord From(ActivityPartner partner) => new() { Id = partner.Id, Role = partner.Role };
}

/// <summary>A speaker, described by role and organisation, never by name.</summary>
internal sealed record SpeakerRecord
{
    [StringLength(ProgrammeSpeakerLimits.Role, MinimumLength = 1)]
    public required string Role { get; init; }

    public OrganisationId? Organisation { get; init; }

    public ProgrammeSpeaker ToSpeaker() => new(Role, Organisation);

    public static SpeakerRecord From(ProgrammeSpeaker speaker) =>
        new() { Role = speaker.Role, Organisation = speaker.Organisation };
}

/// <summary>A session of the programme.</summary>
internal sealed record SessionRequest
{
    /// <summary>The start, with an offset, or without one in Norwegian local time.</summary>
    [TimeInNorway]
    public required string Starts { get; init; }

    [TimeInNorway]
    public required string Ends { get; init; }

    [StringLength(ShownSessionLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The name of the track, for parallel sessions.</summary>
    [StringLength(ShownSessionLimits.Track, MinimumLength = 1)]
    public string? Track { get; init; }

    [StringLength(ShownSessionLimits.Room, MinimumLength = 1)]
    public string? Room { get; init; }

    [MaxLength(20)]
    public ImmutableArray<SpeakerRecord> Speakers { get; init; } = [];

    public ProgrammeSession ToSession() =>
        new(
            TimeInNorwayAttribute.ParseMoment(Starts),
            TimeInNorwayAttribute.ParseMoment(Ends),
            Title,
            Track,
            Room,
            [.. Speakers.Select(it => it.ToSpeaker())]
        );
}

/// <summary>A share of seats reserved for a centre's people.</summary>
internal sealed record ShareRecord
{
    public required OrganisationId Centre { get; init; }

    [Range(1, 1_000_000)]
    public required int Seats { get; init; }

    public SeatShare ToShare() => new(Centre, Seats);

    public static ShareRecord From(SeatShare share) => new() { Centre = share.Centre, Seats = share.Seats };
}

/// <summary>The seats for one mode of attendance.</summary>
internal sealed record PoolRequest
{
    /// <summary>The number of seats. Omit it for no limit.</summary>
    [Range(1, 1_000_000)]
    public int? Capacity { get; init; }

    /// <summary>The seats reserved for centres. They are part of the capacity.</summary>
    [MaxLength(100)]
    public ImmutableArray<ShareRecord> Shares { get; init; } = [];

    public PoolPlan ToPlan() => new(Capacity, [.. Shares.Select(it => it.ToShare())]);
}

/// <summary>The seats of an activity: one pool for each mode that its format has.</summary>
internal sealed record PoolsRequest
{
    public PoolRequest? Physical { get; init; }

    public PoolRequest? Digital { get; init; }

    /// <summary>When reserved seats become available to everybody. Must be before the start.</summary>
    [TimeInNorway]
    public string? SharesUntil { get; init; }

    public SeatPlan ToPlan() =>
        new(
            Physical?.ToPlan(),
            Digital?.ToPlan(),
            SharesUntil is null ? null : TimeInNorwayAttribute.ParseMoment(SharesUntil)
        );
}

/// <summary>The rules for giving seats.</summary>
internal sealed record SeatRulesRecord
{
    /// <summary>The maximum number of people on one registration.</summary>
    [Range(1, 100)]
    public int LargestParty { get; init; } = SeatRules.Usual.LargestParty;

    /// <summary>
    /// How many hours a free seat is offered to the next on the waiting list before it goes to others. 0 gives the seat
    /// immediately.
    /// </summary>
    [Range(0, 720)]
    public int OfferHours { get; init; } = SeatRules.Usual.OfferHours;

    /// <summary>How often later registrations may skip a party that is too large for the free seats.</summary>
    [Range(0, 100)]
    public int MostPasses { get; init; } = SeatRules.Usual.MostPasses;

    /// <summary>How many days registrants have to choose after a format or schedule change that affects them.</summary>
    [Range(1, 60)]
    public int ChoiceDays { get; init; } = SeatRules.Usual.ChoiceDays;

    /// <summary>How many days after the end personal data of registrants is kept.</summary>
    [Range(0, 730)]
    public int RetentionDays { get; init; } = SeatRules.Usual.RetentionDays;

    public SeatRules ToRules() => new(LargestParty, OfferHours, MostPasses, ChoiceDays, RetentionDays);

    public static SeatRulesRecord From(SeatRules rules) =>
        new()
        {
            LargestParty = rules.LargestParty,
            OfferHours = rules.OfferHours,
            MostPasses = rules.MostPasses,
            ChoiceDays = rules.ChoiceDays,
            RetentionDays = rules.RetentionDays,
        };
}

/// <summary>The description of an activity.</summary>
[TextsOf<ActivityProfile>]
internal partial record ProfileRecord
{
    public required ActivityKind Kind { get; init; }

    [StringLength(ActivityProfileLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The language of the title and summary.</summary>
    [OneOf("nb", "nn", "se", "en")]
    public string Language { get; init; } = "nb";

    [StringLength(ActivityProfileLimits.Summary, MinimumLength = 1)]
    public string? Summary { get; init; }

    /// <summary>
    /// The series that the activity belongs to, for example a yearly conference. Letters a–z, digits and hyphens.
    /// </summary>
    [StringLength(ActivityProfileLimits.Series, MinimumLength = 1)]
    public string? Series { get; init; }

    public NetworkId? Network { get; init; }

    [StringLength(ActivityProfileLimits.Place, MinimumLength = 1)]
    public string? Place { get; init; }

    /// <summary>An absolute http or https URL with more information.</summary>
    [StringLength(ActivityProfileLimits.Url, MinimumLength = 1)]
    public string? Url { get; init; }

    public FundingStatus Funding { get; init; } = FundingStatus.NotNeeded;

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string> Topics { get; init; } = [];

    [MaxLength(200)]
    public ImmutableArray<PartnerRecord> Partners { get; init; } = [];

    /// <summary>
    /// The id of a picture that belongs to one of the organisers. In a change, omit it to keep the picture; an empty
    /// string removes it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Picture { get; init; }

    /// <summary>
    /// The offering of which this is one date, with seats. Lists then show the activity instead of that date.
    /// </summary>
    public OfferingId? Offering { get; init; }

    /// <summary>
    /// What people are asked when they sign up. In a change, omit it to keep the questions; an empty list removes them.
    /// </summary>
    [MaxLength(3), Distinct]
    public ImmutableArray<SignUpQuestion>? Questions { get; init; }

    /// <summary>Whether it is on a centre's premises (its house). In a change, omit it to keep it.</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>
    /// How people come. Only <c>walk-in</c> tells them to just come. In a change, omit it to keep it.
    /// </summary>
    public OfferingAccess? Access { get; init; }

    public ActivityProfile ToProfile() =>
        AddTextsTo(
            new ActivityProfile(
                Kind: Kind,
                Title: Title,
                Language: Language,
                Summary: Summary,
                Series: Series,
                Network: Network,
                Place: Place,
                Url: Url,
                Funding: Funding,
                Topics: Topics,
                Partners: [.. Partners.Select(it => it.ToPartner())],
                Picture: Picture is null ? null : new(Picture),
                Offering: Offering,
                Questions: Questions,
                Location: Location?.ToLocation(),
                Access: Access
            )
        );
}

/// <summary>A new activity. Give its start and end, or a period if they are not known yet.</summary>
internal sealed record ActivityRequest : ProfileRecord
{
    /// <summary>The centre that proposes the activity.</summary>
    public required OrganisationId Owner { get; init; }

    public required ActivityFormat Format { get; init; }

    /// <summary>
    /// True to confirm the activity at once. Registration opens too, unless the activity has no exact times, has begun,
    /// has a <c>signUpUrl</c>, or has an <c>access</c> other than <c>sign-up</c>.
    /// </summary>
    public bool Publish { get; init; }

    /// <summary>
    /// The start, with an offset, or without one in Norwegian local time. Send <c>starts</c> and <c>ends</c>, or a
    /// <c>period</c>.
    /// </summary>
    [TimeInNorway]
    public string? Starts { get; init; }

    [TimeInNorway]
    public string? Ends { get; init; }

    /// <summary>
    /// The period, if start and end are unknown: a year, a month, a day, or two days separated by a slash.
    /// </summary>
    [StringLength(21, MinimumLength = 4)]
    public string? Period { get; init; }

    [MaxLength(200)]
    public ImmutableArray<SessionRequest> Programme { get; init; } = [];

    /// <summary>The centres to invite as co-organisers.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId> Organisers { get; init; } = [];

    /// <summary>
    /// Member organisations to invite. One that accepts becomes a partner with the role <c>co-organiser</c>.
    /// </summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];

    /// <summary>The seats for each mode of the format. Omit it for no limit.</summary>
    public PoolsRequest? Pools { get; init; }

    public SeatRulesRecord? Rules { get; init; }

    /// <summary>
    /// The absolute http or https URL of the online meeting. Visible to digital participants and organisers only.
    /// </summary>
    [StringLength(NewActivityLimits.Meeting, MinimumLength = 1)]
    public string? MeetingUrl { get; init; }

    /// <summary>False if only people with its link or QR code may find it. No list, feed, calendar, search or change
    /// has it, and no update announces it.
    /// </summary>
    public bool Listed { get; init; } = true;

    /// <summary>
    /// On how many days of a longer activity somebody has to be there for a certificate. Omit it if one is enough.
    /// </summary>
    [Range(1, 366)]
    public int? CertificateAfter { get; init; }

    /// <summary>
    /// Who meets people at the door, in one line. Its page and the reminder on the day before say it.
    /// </summary>
    [StringLength(NewActivityLimits.Welcome, MinimumLength = 1)]
    public string? Welcome { get; init; }

    /// <summary>The last day for signing up. Without it, sign-up closes at the first start.</summary>
    public DateOnly? SignUpUntil { get; init; }

    public NewActivity ToActivity() =>
        new(
            Owner,
            ToProfile(),
            Format,
            RequestTimes.ParseActivityTime(Starts, Ends, Period),
            [.. Programme.Select(it => it.ToSession())],
            Organisers,
            Pools?.ToPlan() ?? DefaultUnlimitedSeatPlan(),
            Rules?.ToRules() ?? SeatRules.Usual
        )
        {
            InviteMembers = InviteMembers,
            Meeting = MeetingUrl,
            IsUnlisted = !Listed,
            CertificateAfter = CertificateAfter,
            Welcome = Welcome,
            SignUpUntil = SignUpUntil,
            Then = Publish ? ActivityStep.Publish : ActivityStep.None,
        };

    private SeatPlan DefaultUnlimitedSeatPlan() =>
        new(
            Physical: Format == ActivityFormat.Digital ? null : PoolPlan.Unlimited,
            Digital: Format == ActivityFormat.Physical ? null : PoolPlan.Unlimited,
            SharesUntil: null
        );
}

/// <summary>When and where the same activity takes place again.</summary>
internal sealed record AgainRequest
{
    /// <summary>
    /// The start, with an offset, or without one in Norwegian local time. The programme moves with it.
    /// </summary>
    [TimeInNorway]
    public required string Starts { get; init; }

    /// <summary>The end. Omit it to keep the duration.</summary>
    [TimeInNorway]
    public string? Ends { get; init; }

    /// <summary>The centre that proposes it. Omit it for your own.</summary>
    public OrganisationId? Owner { get; init; }

    public ActivityCopyRequest ToActivityAgain() =>
        new(TimeInNorwayAttribute.ParseMoment(Starts), RequestTimes.ParseMoment(Ends), Owner);
}

/// <summary>Options for the confirmation of an activity.</summary>
internal sealed record Confirmation : IOptionalBody
{
    /// <summary>
    /// Publishes a joint update that announces the activity, and keeps it up to date. Set it to false for no
    /// announcement, now or later. Keys without the scope <c>updates.publish</c> never announce.
    /// </summary>
    public bool Announce { get; init; } = true;
}

/// <summary>Marks an activity as held.</summary>
internal sealed record HoldRequest : IOptionalBody
{
    /// <summary>A head count, including people who had not registered. Send it again to correct it.</summary>
    public HeadCountRequest? Attended { get; init; }

    /// <summary>
    /// True to open the usual evaluation, if there is none and enough people attended for answers to be anonymous.
    /// </summary>
    public bool AskParticipants { get; init; }
}

/// <summary>Publishes an activity's report.</summary>
internal sealed record ReportRequest : IOptionalBody
{
    /// <summary>The ids of the findings that may be published. They count only with a person's key.</summary>
    [MaxLength(200), Each(1, 64)]
    public ImmutableArray<string> ConfirmedFindings { get; init; } = [];
}

/// <summary>The number of people who attended.</summary>
internal sealed record HeadCountRequest
{
    /// <summary>In person.</summary>
    [Range(0, 1_000_000)]
    public int? Physical { get; init; }

    /// <summary>Online.</summary>
    [Range(0, 1_000_000)]
    public int? Digital { get; init; }

    public HeadCount ToCount() => new(Physical, Digital);
}

/// <summary>A change of the format or schedule. All registrations are kept.</summary>
internal sealed record ShapeRequest
{
    /// <summary>
    /// The new format, or a postponement or cancellation. Omit it to change only the time, place or seats.
    /// </summary>
    public ActivityShape? To { get; init; }

    /// <summary>The seats in person. Omit it to keep them.</summary>
    public PoolRequest? Physical { get; init; }

    /// <summary>The seats online. Omit it to keep them, or for no limit if there were none.</summary>
    public PoolRequest? Digital { get; init; }

    /// <summary>The new start, of a course under way that of its next day. Omit it to keep the schedule.</summary>
    [TimeInNorway]
    public string? Starts { get; init; }

    /// <summary>The new end. Omit it to keep the duration.</summary>
    [TimeInNorway]
    public string? Ends { get; init; }

    /// <summary>What happens to registrants who have to choose and do not.</summary>
    public Unanswered Unanswered { get; init; } = Unanswered.Keep;

    /// <summary>Why it changes.</summary>
    [StringLength(ScheduleChangeLimits.Reason, MinimumLength = 1)]
    public required string Reason { get; init; }

    /// <summary>True to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>The new place. An empty string removes it.</summary>
    [StringLength(ActivityProfileLimits.Place)]
    public string? Place { get; init; }

    /// <summary>Whether it is in a centre's house. In a change, omit it to keep it.</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>Single coming days of a course that move or are dropped, instead of <c>starts</c>.</summary>
    [MaxLength(200)]
    public ImmutableArray<DayMoveRecord> Days { get; init; } = [];

    /// <summary>
    /// A reason alone is refused, so that a cancellation that forgets <c>to</c> does not seem to work.
    /// </summary>
    public Problem? Validate()
    {
        var keepsTimeAndPlace = this is { Starts: null, Ends: null, Days.IsEmpty: true, Place: null, Location: null };
        var keepsSeats = Physical is null && Digital is null;
        return To is null && keepsTimeAndPlace && keepsSeats
            ? GatewayProblems.Shape.WithErrors([
                new("$.to", ["is required unless you change the time, place or seats"]),
            ])
            : null;
    }

    public ScheduleChange ToChange() =>
        new(
            To.GetValueOrDefault(),
            Physical?.ToPlan(),
            Digital?.ToPlan(),
            RequestTimes.ParseMoment(Starts),
            RequestTimes.ParseMoment(Ends),
            Unanswered,
            Reason
        )
        {
            ReasonIsPublic = ReasonIsPublic,
            KeepsFormat = To is null,
            Place = Place,
            Location = Location?.ToLocation(),
            Days = [.. Days.Select(it => new DayMove(it.Day, RequestTimes.ParseMoment(it.Starts)))],
        };
}

/// <summary>Moves or drops one day of a course.</summary>
internal sealed record DayMoveRecord
{
    /// <summary>The day as it is planned now.</summary>
    public required DateOnly Day { get; init; }

    /// <summary>Its new start. Omit it to drop the day.</summary>
    [TimeInNorway]
    public string? Starts { get; init; }
}

/// <summary>Converts the times in requests.</summary>
internal static class RequestTimes
{
    public static ActivityTime ParseActivityTime(string? starts, string? ends, string? period) =>
        new(ParseMoment(starts), ParseMoment(ends), period);

    public static Moment? ParseMoment(string? time) => time is null ? null : TimeInNorwayAttribute.ParseMoment(time);
}
