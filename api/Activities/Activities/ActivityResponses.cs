using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Networks;
using NetworkBackend.Api.Updates;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Activities;

/// <summary>A session of the programme.</summary>
internal sealed record SessionResponse(
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    string Title,
    string? Track,
    string? Room,
    ImmutableArray<SpeakerRecord> Speakers
)
{
    public static SessionResponse From(ShownSession session) =>
        new(
            session.Starts,
            session.Ends,
            session.Title,
            session.Track,
            session.Room,
            [.. session.Speakers.Select(SpeakerRecord.From)]
        );
}

/// <summary>The seats for one mode of attendance.</summary>
/// <param name="Capacity">The number of seats; null for no limit.</param>
/// <param name="Taken">The number of taken seats.</param>
/// <param name="Offered">The number of seats reserved by open offers.</param>
/// <param name="Waiting">The number of seats requested on the waiting list.</param>
/// <param name="Attended">
/// The number of people who attended: the head count, or the taken seats with recorded attendance if there are more.
/// </param>
/// <param name="Shares">The seats reserved for centres, until they are released.</param>
internal sealed record PoolResponse(
    int? Capacity,
    int Taken,
    int Offered,
    int Waiting,
    int Attended,
    ImmutableArray<ShareRecord> Shares
)
{
    public static PoolResponse? From(ImmutableArray<PoolView> pools, AttendanceMode mode)
    {
        if (pools.FirstOrDefault(it => it.Mode == mode) is not { } pool)
        {
            return null;
        }

        return new(
            pool.Capacity,
            pool.Taken,
            pool.Offered,
            pool.Waiting,
            pool.Attended,
            [.. pool.Shares.Select(ShareRecord.From)]
        );
    }
}

/// <summary>The seats for each mode that the activity's format has.</summary>
internal sealed record PoolsResponse(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PoolResponse? Physical,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PoolResponse? Digital
);

/// <summary>An activity.</summary>
/// <param name="Id">Identifies the activity in <c>/v1/activities/{id}</c> and the paths below it.</param>
/// <param name="State">
/// Only organisers see a <c>proposed</c> activity. An <c>open</c> one has free seats, and a <c>full</c> one puts new
/// registrations on the waiting list. A <c>reported</c> one was held and has a published report.
/// </param>
/// <param name="Owner">The centre that proposed it.</param>
/// <param name="Kind"><c>gathering</c> is a samling, <c>seminar</c> a fagdag, and <c>dialogue</c> a dialogmøte.</param>
/// <param name="Title">One line, in the language that <c>language</c> names.</param>
/// <param name="Language">The language of the title and summary.</param>
/// <param name="Summary">A short description.</param>
/// <param name="Series">The series that it belongs to.</param>
/// <param name="Network">The network that it belongs to.</param>
/// <param name="Format">Whether it takes place in person, online, or both.</param>
/// <param name="Starts">The start; null if not decided yet.</param>
/// <param name="Ends">The end; null if not decided yet.</param>
/// <param name="Period">The period, if start and end are unknown.</param>
/// <param name="Place">The venue.</param>
/// <param name="Url">The URL with more information.</param>
/// <param name="Funding">Whether the activity needs funding, and what became of the application.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="Partners">
/// Organisations that contribute, each with its role. Unlike an organiser, a partner can be named before it agrees.
/// </param>
/// <param name="Programme">The sessions.</param>
/// <param name="Organisers">The owner and the centres that accepted. Organisers also see the other invitations.</param>
/// <param name="Pools">The seats.</param>
/// <param name="Rules">The rules for giving seats.</param>
/// <param name="Reason">The reason for the last format or schedule change.</param>
/// <param name="Sequence">The number of changes to time, place or format since the confirmation.</param>
/// <param name="Changed">The time of the last change, not counting registrations.</param>
/// <param name="Page">The path of its web page. The page exists once the activity is public.</param>
/// <param name="Picture">The id of its picture.</param>
/// <param name="Offering">The offering of which it is one date.</param>
/// <param name="Questions">What people are asked when they sign up.</param>
/// <param name="MeetingUrl">The URL of the online meeting. Returned to organisers only.</param>
/// <param name="Listed">False if only people with its link or QR code find it. Left out for all others.</param>
/// <param name="Days">Its days in Norway, if it is on several.</param>
/// <param name="CertificateAfter">
/// On how many of them somebody has to be there for a certificate. Left out if one is enough.
/// </param>
/// <param name="Welcome">Who meets people at the door.</param>
/// <param name="MovedFrom">The earlier start, if it was moved after it was published.</param>
/// <param name="Location">Whether it is in a centre's house. Left out if nobody has said.</param>
/// <param name="Access">How people come. Left out if nobody has said.</param>
/// <param name="SignUpUntil">The last day for signing up. Left out if sign-up closes at the first start.</param>
[TextsOf<ActivityProfile>]
internal sealed partial record ActivityResponse(
    ActivityId Id,
    ActivityState State,
    OrganisationId Owner,
    ActivityKind Kind,
    string Title,
    string Language,
    string? Summary,
    string? Series,
    NetworkId? Network,
    ActivityFormat Format,
    DateTimeOffset? Starts,
    DateTimeOffset? Ends,
    string? Period,
    string? Place,
    string? Url,
    FundingStatus Funding,
    ImmutableArray<string> Topics,
    ImmutableArray<PartnerRecord> Partners,
    ImmutableArray<SessionResponse> Programme,
    ImmutableArray<ConsentResponse> Organisers,
    PoolsResponse Pools,
    SeatRulesRecord Rules,
    string? Reason,
    int Sequence,
    DateTimeOffset Changed,
    string Page,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PictureId? Picture,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OfferingId? Offering,
    ImmutableArray<SignUpQuestion> Questions,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? MeetingUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Listed,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<DateOnly>? Days,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? CertificateAfter,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Welcome,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? MovedFrom,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] LocationRecord? Location,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OfferingAccess? Access,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateOnly? SignUpUntil
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>True if the sign-up at <c>signUpUrl</c> has no seats left. Otherwise left out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Full { get; init; }

    /// <summary>
    /// The ETag includes the number of seats, because registrations change the response but not the revision.
    /// </summary>
    public static ActivityResponse From(ActivityView activity) =>
        new ActivityResponse(
            Id: activity.Id,
            State: activity.State,
            Owner: activity.Owner,
            Kind: activity.Profile.Kind,
            Title: activity.Profile.Title,
            Language: activity.Profile.Language,
            Summary: activity.Profile.Summary,
            Series: activity.Profile.Series,
            Network: activity.Profile.Network,
            Format: activity.Format,
            Starts: activity.Starts,
            Ends: activity.Ends,
            Period: activity.Period,
            Place: activity.Profile.Place,
            Url: activity.Profile.Url,
            Funding: activity.Profile.Funding,
            Topics: activity.Profile.Topics,
            Partners:
            [
                .. (activity.IsFull ? activity.Profile.Partners : activity.ShownPartners()).Select(PartnerRecord.From),
            ],
            Programme: [.. activity.Programme.Select(SessionResponse.From)],
            Organisers:
            [
                .. activity
                    .Organisers.ExceptBy(activity.Members.Select(one => one.Id), one => one.Id)
                    .Select(ConsentResponse.From),
            ],
            Pools: new(
                PoolResponse.From(activity.Pools, AttendanceMode.Physical),
                PoolResponse.From(activity.Pools, AttendanceMode.Digital)
            ),
            Rules: SeatRulesRecord.From(activity.Rules),
            Reason: activity.Reason,
            Sequence: activity.Sequence,
            Changed: activity.Changed,
            Page: ActivityPageEndpoints.PagePathOf(activity.Id),
            Picture: activity.Profile.Picture is { Value.Length: > 0 } picture ? picture : null,
            Offering: activity.Profile.Offering,
            Questions: activity.Profile.Questions ?? [],
            MeetingUrl: activity.Meeting,
            Listed: activity.IsUnlisted ? false : null,
            Days: activity.Days.IsDefaultOrEmpty ? null : activity.Days,
            CertificateAfter: activity.CertificateAfter,
            Welcome: activity.Welcome,
            MovedFrom: activity.MovedFrom,
            Location: LocationRecord.From(activity.Profile.Location),
            Access: activity.Profile.Access,
            SignUpUntil: activity.SignUpUntil
        )
        {
            Members = ConsentResponse.ConsentsOfMembers(activity.Members),
            OwnerKind = ConsentResponse.KindOfOwner(activity.Members),
            RemovedFrom = NetworkRemovalResponse.From(activity.Removals),
            Full = activity.IsFullElsewhere() ? true : null,
            Tag = EntityTag.Of(
                activity.Revision,
                $"{string.Join('.', activity.Pools.Select(pool => string.Create(CultureInfo.InvariantCulture, $"{pool.Taken}.{pool.Offered}.{pool.Waiting}.{pool.Attended}")))}{(activity.IsFull ? "-full" : "")}"
            ),
        }.WithTextsOf(activity.Profile);

    /// <summary>
    /// The member organisations that own it or were invited. The public sees only those that organise it.
    /// </summary>
    public ImmutableArray<ConsentResponse> Members { get; private init; }

    public OwnerKind OwnerKind { get; private init; }

    /// <summary>The networks that coordinators removed from it. Only for its owner, and not in lists.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<NetworkRemovalResponse>? RemovedFrom { get; private init; }

    /// <summary>The days about which people should ring first. Left out if there are none, and in exports.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DayWarning>? RingFirst { get; private init; }

    /// <summary>The activity with what the agenda says about its days.</summary>
    public static async Task<ActivityResponse> LoadWithDayWarnings(
        ActivityView view,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => From(view).WithDayWarnings(await grains.AgendaQueries.ListUncertainOccurrences([view], cancellation));

    /// <summary>Adds its own among these days, also to the ETag: a closed house does not change the revision.</summary>
    public ActivityResponse WithDayWarnings(ImmutableArray<Occurrence> inDoubt)
    {
        if (DayWarning.ListFromUncertainOrCancelledDays(inDoubt.Where(it => it.Activity!.Id == Id)) is not { } days)
        {
            return this;
        }

        return this with
        {
            RingFirst = days,
            Tag = Tag.WithDigestOf(JsonSerializer.SerializeToUtf8Bytes(days)),
        };
    }
}

/// <summary>The result of a format or schedule change.</summary>
/// <param name="DryRun">True if the change was only simulated.</param>
/// <param name="Activity">The activity after the change.</param>
/// <param name="Kept">The number of registrations that stay the same.</param>
/// <param name="Asked">The number of registrants who have to choose.</param>
/// <param name="ChooseUntil">The end of the period to choose.</param>
/// <param name="Changed">The number of registrations that change or have to choose.</param>
/// <param name="Consequences">The affected registrations: the first 1,000, in the order of arrival.</param>
internal sealed record ShapeResponse(
    bool DryRun,
    ActivityResponse Activity,
    int Kept,
    int Asked,
    DateTimeOffset? ChooseUntil,
    int Changed,
    ImmutableArray<ConsequenceResponse> Consequences
) : IHasEntityTag
{
    private const int MaxShown = 1000;

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static ShapeResponse From(ScheduleChangeResult outcome, ActivityResponse activity) =>
        new(
            outcome.IsDryRun,
            activity,
            outcome.Kept,
            outcome.Asked,
            outcome.ChooseUntil,
            outcome.Consequences.Length,
            [.. outcome.Consequences.Take(MaxShown).Select(ConsequenceResponse.From)]
        )
        {
            Tag = activity.Tag,
        };
}

/// <summary>The effect of a format or schedule change on a registration.</summary>
/// <param name="Registration">The id of the registration that the change affects.</param>
/// <param name="Was">The previous state.</param>
/// <param name="WasIn">The previous mode of attendance.</param>
/// <param name="State">The new state.</param>
/// <param name="Mode">The new mode of attendance.</param>
/// <param name="HasToChoose">True if the registrant has to choose.</param>
internal sealed record ConsequenceResponse(
    RegistrationId Registration,
    RegistrationState Was,
    AttendanceMode WasIn,
    RegistrationState State,
    AttendanceMode Mode,
    bool HasToChoose
)
{
    public static ConsequenceResponse From(ScheduleChangeConsequence consequence) =>
        new(
            consequence.Id,
            consequence.Was,
            consequence.WasIn,
            consequence.State,
            consequence.Mode,
            consequence.HasToChoose
        );
}
