using System.ComponentModel.DataAnnotations;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Updates;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Agendas.Reconciling;

/// <summary>An offering as your system has it now. An omitted field changes nothing.</summary>
/// <remarks>Its lists of records are not nullable, because the framework would not describe their elements.</remarks>
internal sealed record ExternalOfferingRequest
{
    /// <summary>Its title and description, one for each language, the main one first.</summary>
    [MinLength(1), MaxLength(5)]
    public required ImmutableArray<TextRecord> Texts { get; init; }

    /// <summary>Default: <c>open-group</c>.</summary>
    public OfferingKind? Kind { get; init; }

    /// <summary>The weekly times. Without any, people agree on a time.</summary>
    [MaxLength(50)]
    public ImmutableArray<WeeklyTimeRecord> Times
    {
        get;
        init
        {
            field = value;
            HasTimes = true;
        }
    } = [];

    /// <summary>False if the request omits <see cref="Times"/>.</summary>
    private bool HasTimes { get; init; }

    /// <summary>With <c>times</c>: their first day. It changes together with <c>until</c>.</summary>
    [DayOrEmpty]
    public string? From { get; init; }

    /// <summary>With <c>times</c>: their last day.</summary>
    [DayOrEmpty]
    public string? Until { get; init; }

    /// <summary>Whether the times apply on public holidays. Default: <c>closed</c>.</summary>
    public OnHolidays? Holidays { get; init; }

    /// <summary>All the coming days that you have cancelled or given other times.</summary>
    [MaxLength(200)]
    public ImmutableArray<WeeklyExceptionRecord> Exceptions
    {
        get;
        init
        {
            field = value;
            HasExceptions = true;
        }
    } = [];

    /// <summary>False if the request omits <see cref="Exceptions"/>.</summary>
    private bool HasExceptions { get; init; }

    /// <summary>The town or municipality. A new offering without one is online or on the telephone.</summary>
    [StringLength(OfferingPlaceLimits.Town)]
    public string? Town { get; init; }

    /// <summary>The house or room.</summary>
    [StringLength(OfferingPlaceLimits.Venue)]
    public string? Venue { get; init; }

    /// <summary>The street address. If a new offering has none, people get the address when they make contact.</summary>
    [StringLength(OfferingPlaceLimits.Address)]
    public string? Address { get; init; }

    /// <summary>True to publish the place although the offering has withheld its address so far.</summary>
    public bool RevealAddress { get; init; }

    /// <summary>Whether it is in a centre's house.</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>What makes the place easier to use.</summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<Facility>? Facilities { get; init; }

    /// <summary>What it costs; empty if it is free.</summary>
    [StringLength(OfferingFactsLimits.Price)]
    public string? Price { get; init; }

    /// <summary>How people come. Default: <c>walk-in</c>.</summary>
    public OfferingAccess? Access { get; init; }

    /// <summary>Whom it is for; empty for everybody.</summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<ForWhom>? ForWhom { get; init; }

    /// <summary>The languages that are spoken there, besides Norwegian (BCP 47).</summary>
    [MaxLength(20), Distinct, Each(2, 20)]
    public ImmutableArray<string>? Languages { get; init; }

    /// <summary>What happens the first time, for example who meets people at the door.</summary>
    [StringLength(OfferingFactsLimits.FirstTime)]
    public string? FirstTime { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string>? Topics { get; init; }

    /// <summary>Free tags, which lists can be filtered by.</summary>
    [MaxLength(50), Distinct, Each(1, OfferingFactsLimits.Tags)]
    public ImmutableArray<string>? Tags { get; init; }

    /// <summary>The networks of the centre on whose pages and in whose agendas it appears.</summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId>? ShownIn { get; init; }

    /// <summary>Who can see it. <c>members</c> needs <c>networks</c>. Default: <c>public</c>.</summary>
    public Audience? Audience { get; init; }

    /// <summary>With <c>members</c> as <c>audience</c>: the networks whose members see it.</summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId>? Networks { get; init; }

    /// <summary>False to leave a new offering as a draft. Default: true. It never withdraws anything.</summary>
    public bool? Publish { get; init; }

    /// <summary>The id of an existing offering of the owner, which gets your id. You may keep sending it.</summary>
    public OfferingId? Adopt { get; init; }

    private bool IsForMembers => Audience == NetworkBackend.Updates.Audience.Members;

    /// <summary>The problem with fields that do not fit together; null for none.</summary>
    public Problem? Check()
    {
        var hasNetworks = Networks is { IsEmpty: false };
        if (IsForMembers != hasNetworks)
        {
            return GatewayProblems.Shape.WithErrors([
                new("$.networks", ["goes together with the audience members: send both, or neither"]),
            ]);
        }

        if (!HasTimes && (From ?? Until) is not null)
        {
            return GatewayProblems.Shape.WithErrors([new("$.times", ["is required with from or until"])]);
        }

        if (Town is null && ToPlace() is not null)
        {
            return GatewayProblems.Shape.WithErrors([
                new("$.town", ["is required with venue, address or location: send an empty string for online"]),
            ]);
        }

        if (Texts.DistinctBy(it => it.Language).Count() < Texts.Length)
        {
            return GatewayProblems.Shape.WithErrors([new("$.texts", ["must have each language once"])]);
        }

        return WeeklyErrors.CheckDaysExist(WeeklyRequest.DaysByJsonPath(Times, Exceptions))
            ?? WeeklyErrors.CheckCancellationsAreMeant(Exceptions);
    }

    public WantedOffering ToWanted() =>
        new()
        {
            Title = Texts[0].Title,
            Description = Texts[0].Body,
            Language = Texts[0].Language,
            Translations = [.. Texts.Skip(1).Select(it => it.ToText())],
            Kind = Kind,
            Times = HasTimes ? Times.Select(it => it.ToTime()).ToImmutableArray() : null,
            Period = (From ?? Until) is null
                ? null
                : new(DayAttribute.ParseOrNull(From), DayAttribute.ParseOrNull(Until)),
            Dates = HasExceptions ? Exceptions.Select(it => it.ToException()).ToImmutableArray() : null,
            OnHolidays = Holidays is null ? null : Holidays == OnHolidays.Open,
            Place = ToPlace(),
            RevealsAddress = RevealAddress,
            Facilities = Facilities,
            Price = Price,
            Access = Access,
            ForWhom = ForWhom,
            SpokenLanguages = Languages,
            FirstTime = FirstTime,
            Topics = Topics,
            Tags = Tags,
            ShownIn = ShownIn,
            MembersOf = Audience is null ? null : Networks ?? [],
            State = Publish == false ? WantedState.Draft : WantedState.Published,
        };

    private WantedPlace? ToPlace() =>
        (Town ?? Venue ?? Address) is null && Location is null
            ? null
            : new WantedPlace(Town, Venue, Address, Location?.ToLocation())
            {
                KeepsOmitted = true,
                IsUnreviewed = true,
            };
}
