using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Api.Activities;

/// <summary>
/// A change to an activity, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a whole.
/// </summary>
[TextsOf<ActivityProfile>]
[FixedField("state", "use POST …/confirm, …/open, …/hold or …/report, or …/shape to cancel or postpone")]
[FixedField("publish", "use POST …/confirm and POST …/open")]
internal sealed partial record ActivityPatch : IMergePatch
{
    public ActivityKind? Kind { get; init; }

    [StringLength(ActivityProfileLimits.Title, MinimumLength = 1)]
    public string? Title
    {
        get;
        init => field = value is null ? null : TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The language of the title and summary.</summary>
    [OneOf("nb", "nn", "se", "en")]
    public string? Language { get; init; }

    /// <summary>An empty string removes it.</summary>
    [StringLength(ActivityProfileLimits.Summary)]
    public string? Summary { get; init; }

    /// <summary>The series that the activity belongs to. An empty string removes it.</summary>
    [StringLength(ActivityProfileLimits.Series)]
    public string? Series { get; init; }

    /// <summary>To remove it, send <c>profile</c> without it.</summary>
    public NetworkId? Network { get; init; }

    /// <summary>An empty string removes it.</summary>
    [StringLength(ActivityProfileLimits.Place)]
    public string? Place { get; init; }

    /// <summary>An absolute http or https URL with more information. An empty string removes it.</summary>
    [StringLength(ActivityProfileLimits.Url)]
    public string? Url { get; init; }

    public FundingStatus? Funding { get; init; }

    /// <summary>All topics. Those that you leave out are removed.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string>? Topics { get; init; }

    /// <summary>All partners. Those that you leave out are removed.</summary>
    [MaxLength(200)]
    public ImmutableArray<PartnerRecord>? Partners { get; init; }

    /// <summary>The id of a picture that belongs to one of the organisers. An empty string removes it.</summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Picture { get; init; }

    /// <summary>
    /// The offering of which this is one date, with seats. To remove it, send <c>profile</c> without it.
    /// </summary>
    public OfferingId? Offering { get; init; }

    /// <summary>All that people are asked when they sign up. Those that you leave out are removed.</summary>
    [MaxLength(3), Distinct]
    public ImmutableArray<SignUpQuestion>? Questions { get; init; }

    /// <summary>
    /// The complete new description: what it leaves out is removed. To change single fields, send them beside it
    /// instead.
    /// </summary>
    public ProfileRecord? Profile { get; init; }

    /// <summary>To add seats in person, send <c>pools.physical</c> too.</summary>
    public ActivityFormat? Format { get; init; }

    /// <summary>
    /// Why the times, format, place or days change. New times or a new format need it if participants are notified.
    /// </summary>
    [StringLength(ScheduleChangeLimits.Reason, MinimumLength = 1)]
    public string? Reason { get; init; }

    /// <summary>True to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>The new start. Without <c>ends</c>, an activity that is no course keeps its duration.</summary>
    [TimeInNorway]
    public string? Starts { get; init; }

    [TimeInNorway]
    public string? Ends { get; init; }

    [StringLength(21, MinimumLength = 4)]
    public string? Period { get; init; }

    /// <summary>All items of the programme. Those that you leave out are removed.</summary>
    [MaxLength(200)]
    public ImmutableArray<SessionRequest>? Programme { get; init; }

    /// <summary>Further centres to invite as co-organisers. Earlier invitations stay.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? Organisers { get; init; }

    /// <summary>
    /// Member organisations to invite. One that accepts becomes a partner with the role <c>co-organiser</c>. Earlier
    /// invitations stay.
    /// </summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? InviteMembers { get; init; }

    /// <summary>
    /// The new seats. To take seats from people who have them, use <c>POST /v1/activities/{id}/shape</c>.
    /// </summary>
    public PoolsChange? Pools { get; init; }

    public SeatRulesPatch? Rules { get; init; }

    /// <summary>The URL of the online meeting. An empty string removes it.</summary>
    [StringLength(NewActivityLimits.Meeting)]
    public string? MeetingUrl { get; init; }

    /// <summary>
    /// False if only people with its link or QR code may find it from now on. An update that announced it is withdrawn.
    /// </summary>
    public bool? Listed { get; init; }

    /// <summary>On how many days somebody has to be there for a certificate. 0 removes the limit.</summary>
    [Range(0, 366)]
    public int? CertificateAfter { get; init; }

    /// <summary>Who meets people at the door. An empty string removes it.</summary>
    [StringLength(NewActivityLimits.Welcome)]
    public string? Welcome { get; init; }

    /// <summary>
    /// True to erase all earlier texts and pictures permanently, as a redaction does. Texts can then be corrected after
    /// it was held, too.
    /// </summary>
    public bool? EraseEarlier { get; init; }

    /// <summary>Whether it is in a centre's house. In a change, omit it to keep it.</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>
    /// How people come. Only <c>walk-in</c> tells them to just come. In a change, omit it to keep it.
    /// </summary>
    public OfferingAccess? Access { get; init; }

    /// <summary>The last day for signing up. With an empty string, sign-up closes at the first start again.</summary>
    [DayOrEmpty]
    public string? SignUpUntil { get; init; }

    /// <summary>
    /// True if <c>place</c> is the same place in a new spelling, so that participants are not told of it.
    /// </summary>
    public bool? PlaceCorrection { get; init; }

    public ActivityEdit ToEdit() => new(ToChange(), Format, Reason ?? "") { ReasonIsPublic = ReasonIsPublic };

    private ActivityChange ToChange() =>
        new(
            Profile?.ToProfile(),
            Starts is null && Ends is null && Period is null
                ? null
                : RequestTimes.ParseActivityTime(Starts, Ends, Period),
            Programme is { } sessions ? [.. sessions.Select(it => it.ToSession())] : null,
            Organisers,
            Pools?.ToPlan(),
            null
        )
        {
            InviteMembers = InviteMembers ?? [],
            Meeting = MeetingUrl,
            IsUnlisted = !Listed,
            CertificateAfter = CertificateAfter,
            Welcome = Welcome,
            Fields = new(
                Kind,
                Language,
                Network,
                Funding,
                Topics,
                Partners is { } records ? [.. records.Select(it => it.ToPartner())] : null,
                Picture is null ? null : new(Picture),
                Offering,
                Questions,
                ChangedTexts(),
                Location?.ToLocation(),
                Access
            ),
            SignUpUntil = DayAttribute.ParseOrNull(SignUpUntil),
            RemovesSignUpUntil = SignUpUntil is "",
            IsPlaceCorrection = PlaceCorrection is true,
            ErasesEarlier = EraseEarlier is true,
            RuleFields = Rules?.ToRulesChange(),
            KeptShares = Pools?.ModesWithoutShares() ?? [],
        };
}

/// <summary>The new seats for one mode of attendance.</summary>
internal sealed record PoolChange
{
    /// <summary>The number of seats. Omit it for no limit.</summary>
    [Range(1, 1_000_000)]
    public int? Capacity { get; init; }

    /// <summary>
    /// All seats reserved for centres, as a part of the capacity. Those that you leave out are released. Without this
    /// field, all stay.
    /// </summary>
    [MaxLength(100)]
    public ImmutableArray<ShareRecord>? Shares { get; init; }

    public PoolPlan ToPlan() => new(Capacity, Shares is { } shares ? [.. shares.Select(it => it.ToShare())] : []);
}

/// <summary>The new seats of an activity. A mode that you leave out keeps its seats.</summary>
internal sealed record PoolsChange
{
    public PoolChange? Physical { get; init; }

    public PoolChange? Digital { get; init; }

    /// <summary>When reserved seats become available to everybody. Must be before the start.</summary>
    [TimeInNorway]
    public string? SharesUntil { get; init; }

    /// <summary>The modes that were sent without shares.</summary>
    public ImmutableArray<AttendanceMode> ModesWithoutShares() =>
        [
            .. Physical is { Shares: null } ? new[] { AttendanceMode.Physical } : [],
            .. Digital is { Shares: null } ? new[] { AttendanceMode.Digital } : [],
        ];

    public SeatPlan ToPlan() =>
        new(
            Physical?.ToPlan(),
            Digital?.ToPlan(),
            SharesUntil is null ? null : TimeInNorwayAttribute.ParseMoment(SharesUntil)
        );
}

/// <summary>Changes to the rules for giving seats. Omitted ones stay the same.</summary>
internal sealed record SeatRulesPatch : IMergePatch
{
    /// <summary>The maximum number of people on one registration.</summary>
    [Range(1, 100)]
    public int? LargestParty { get; init; }

    /// <summary>
    /// How many hours a free seat is offered to the next on the waiting list before it goes to others. 0 gives the seat
    /// immediately.
    /// </summary>
    [Range(0, 720)]
    public int? OfferHours { get; init; }

    /// <summary>How often later registrations may skip a party that is too large for the free seats.</summary>
    [Range(0, 100)]
    public int? MostPasses { get; init; }

    /// <summary>How many days registrants have to choose after a format or schedule change that affects them.</summary>
    [Range(1, 60)]
    public int? ChoiceDays { get; init; }

    /// <summary>How many days after the end personal data of registrants is kept.</summary>
    [Range(0, 730)]
    public int? RetentionDays { get; init; }

    public SeatRulesChange ToRulesChange() => new(LargestParty, OfferHours, MostPasses, ChoiceDays, RetentionDays);
}
