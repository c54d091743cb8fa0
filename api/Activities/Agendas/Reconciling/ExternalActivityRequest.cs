using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Api.Agendas.Reconciling;

/// <summary>An activity as your system has it now. An omitted field changes nothing.</summary>
internal sealed record ExternalActivityRequest
{
    [StringLength(ActivityProfileLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    [StringLength(ActivityProfileLimits.Summary)]
    public string? Summary { get; init; }

    /// <summary>The language of the title and summary. Default: <c>nb</c>.</summary>
    [OneOf("nb", "nn", "se", "en")]
    public string? Language { get; init; }

    /// <summary>Default: <c>gathering</c>.</summary>
    public ActivityKind? Kind { get; init; }

    /// <summary>Default: <c>physical</c>.</summary>
    public ActivityFormat? Format { get; init; }

    /// <summary>
    /// The start, with an offset, or without one in Norwegian local time. A new activity needs <c>starts</c> and
    /// <c>ends</c>, or a <c>period</c>.
    /// </summary>
    [TimeInNorway]
    public string? Starts { get; init; }

    [TimeInNorway]
    public string? Ends { get; init; }

    /// <summary>If the hours are unknown: a day, or two days separated by a slash.</summary>
    [StringLength(21, MinimumLength = 4)]
    public string? Period { get; init; }

    /// <summary>With <c>starts</c> and <c>ends</c>: all sessions, such as the evenings of a course.</summary>
    [MaxLength(200)]
    public ImmutableArray<SessionRequest> Programme
    {
        get;
        init
        {
            field = value;
            HasProgramme = true;
        }
    } = [];

    /// <summary>False if the request omits <see cref="Programme"/>.</summary>
    private bool HasProgramme { get; init; }

    [StringLength(ActivityProfileLimits.Place)]
    public string? Place { get; init; }

    /// <summary>Whether it is on a centre's premises (its house).</summary>
    public LocationRecord? Location { get; init; }

    /// <summary>What it costs, in one line.</summary>
    [StringLength(ActivityProfileLimits.Price)]
    public string? Price { get; init; }

    /// <summary>
    /// How people come. Default: <c>sign-up</c> with a <c>capacity</c> or a <c>signUpUrl</c>, otherwise <c>walk-in</c>.
    /// </summary>
    public OfferingAccess? Access { get; init; }

    /// <summary>The seats for people who sign up here: on site, or online if it is only there. 0 for no limit.</summary>
    [Range(0, 1_000_000)]
    public int? Capacity { get; init; }

    /// <summary>The absolute http or https URL where people sign up, if that is on your website.</summary>
    [StringLength(ActivityProfileLimits.SignUpUrl)]
    public string? SignUpUrl { get; init; }

    /// <summary>True if your sign-up at <c>signUpUrl</c> has no seats left. Send false when it has again.</summary>
    public bool? Full { get; init; }

    /// <summary>An absolute http or https URL with more information.</summary>
    [StringLength(ActivityProfileLimits.Url)]
    public string? Url { get; init; }

    /// <summary>The URL of the online meeting. Visible to digital participants and organisers only.</summary>
    [StringLength(NewActivityLimits.Meeting)]
    public string? MeetingUrl { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string>? Topics { get; init; }

    /// <summary>Free tags, which lists can be filtered by.</summary>
    [MaxLength(50), Distinct, Each(1, ActivityProfileLimits.Tags)]
    public ImmutableArray<string>? Tags { get; init; }

    public NetworkId? Network { get; init; }

    /// <summary>False if only people with its link may find it. Default: true.</summary>
    public bool? Listed { get; init; }

    /// <summary>False to leave a new activity as a draft. Default: true. It never withdraws anything.</summary>
    public bool? Publish { get; init; }

    /// <summary>True to announce it in the news when it is published. That needs <c>updates.publish</c>.</summary>
    public bool Announce { get; init; }

    /// <summary>The reason, if this request moves the activity. Default: a general sentence.</summary>
    [StringLength(ScheduleChangeLimits.Reason)]
    public string? Reason { get; init; }

    /// <summary>True to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>The id of an existing activity of the owner, which gets your id. You may keep sending it.</summary>
    public ActivityId? Adopt { get; init; }

    private bool HasTime => (Starts ?? Ends ?? Period) is not null;

    /// <summary>The problem with fields that do not fit together; null for none.</summary>
    public Problem? Check()
    {
        if (HasProgramme && !HasTime)
        {
            return GatewayProblems.Shape.WithErrors([new("$.starts", ["is required with programme"])]);
        }

        return Full == true && SignUpUrl is null or ""
            ? GatewayProblems.Shape.WithErrors([
                new("$.signUpUrl", ["is required with full: seats here count themselves"]),
            ])
            : null;
    }

    public WantedActivity ToWanted() =>
        new()
        {
            Title = Title,
            Summary = Summary,
            Language = Language,
            Kind = Kind,
            Format = Format,
            Time = HasTime ? RequestTimes.ParseActivityTime(Starts, Ends, Period) : null,
            Sessions = HasProgramme ? Programme.Select(it => it.ToSession()).ToImmutableArray() : null,
            Place = Place,
            Location = Location?.ToLocation(),
            Price = Price,
            Access = Access,
            Seats = Capacity,
            SignUpUrl = SignUpUrl,
            IsFull = Full,
            Url = Url,
            Meeting = MeetingUrl,
            Topics = Topics,
            Tags = Tags,
            Network = Network,
            IsUnlisted = !Listed,
            State = Publish == false ? WantedState.Draft : WantedState.Published,
            Announces = Announce,
            Reason = Reason,
            ReasonIsPublic = ReasonIsPublic,
        };
}
