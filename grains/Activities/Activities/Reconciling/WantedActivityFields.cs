using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using static NetworkBackend.Agendas.WantedFields;

namespace NetworkBackend.Activities;

/// <summary>What a sender can say about an activity, apart from its times and state.</summary>
/// <param name="Seats">The seats on site, or online if it is only there; null for no limit.</param>
internal sealed record ActivityValues(
    ActivityProfile Profile,
    ActivityFormat Format,
    int? Seats,
    string? Meeting,
    bool IsUnlisted
)
{
    public static ActivityValues Of(Activity activity)
    {
        var facts = activity.Facts!;
        var pool = activity.Seats.Physical ?? activity.Seats.Digital;
        return new(facts.Profile, activity.Format, pool?.Plan.Capacity, facts.Meeting, facts.IsUnlisted);
    }

    /// <summary>The pool that <see cref="Seats"/> is about.</summary>
    public SeatPlan ToSeatPlan()
    {
        PoolPlan pool = new(Seats, Shares: []);
        return Format == ActivityFormat.Digital
            ? new(Physical: null, Digital: pool, SharesUntil: null)
            : new(Physical: pool, Digital: null, SharesUntil: null);
    }
}

/// <summary>The fields of a wanted activity, apart from its times and state. Pure.</summary>
internal static class WantedActivityFields
{
    public static ImmutableArray<WantedField<WantedActivity, ActivityValues>> All { get; } =
    [
        InProfile(ProgrammeField.Title, it => it.Title, (profile, it) => profile with { Title = it.Title! }),
        InProfile(ProgrammeField.Description, it => it.Summary, WithSummary),
        InProfile(
            ProgrammeField.Language,
            it => it.Language,
            (profile, it) => profile with { Language = it.Language! }
        ),
        InProfile(ProgrammeField.Kind, it => it.Kind, (profile, it) => profile with { Kind = it.Kind!.Value }),
        InProfile(ProgrammeField.Place, PlaceOf, WithPlace),
        InProfile(
            ProgrammeField.Price,
            it => it.Price,
            (profile, it) => profile with { Price = NullIfEmpty(it.Price) }
        ),
        InProfile(ProgrammeField.Access, it => AccessOf(it), (profile, it) => profile with { Access = AccessOf(it) }),
        InProfile(ProgrammeField.Url, it => it.Url, (profile, it) => profile with { Url = NullIfEmpty(it.Url) }),
        InProfile(ProgrammeField.SignUpUrl, it => it.SignUpUrl, WithSignUpUrl),
        InProfile(ProgrammeField.Full, it => it.IsFull, WithFull),
        InProfile(ProgrammeField.Topics, it => it.Topics, WithTopics),
        InProfile(ProgrammeField.Tags, it => it.Tags, WithTags),
        InProfile(ProgrammeField.Networks, it => it.Network, (profile, it) => profile with { Network = it.Network }),
        new(ProgrammeField.Format, it => it.Format, (values, it) => values with { Format = it.Format!.Value }),
        new(
            ProgrammeField.Seats,
            it => it.Seats,
            (values, it) => values with { Seats = it.Seats == 0 ? null : it.Seats }
        ),
        new(
            ProgrammeField.Meeting,
            it => it.Meeting,
            (values, it) => values with { Meeting = NullIfEmpty(it.Meeting) }
        ),
        new(
            ProgrammeField.Audience,
            it => it.IsUnlisted,
            (values, it) => values with { IsUnlisted = it.IsUnlisted!.Value }
        ),
    ];

    /// <summary>A new activity, before the sender's values are applied.</summary>
    public static ActivityValues CreateDefaults()
    {
        ActivityProfile profile = new(
            ActivityKind.Gathering,
            Title: "",
            Language: "nb",
            Summary: null,
            Series: null,
            Network: null,
            Place: null,
            Url: null,
            FundingStatus.NotNeeded,
            Topics: [],
            Partners: [],
            Access: OfferingAccess.WalkIn
        );
        return new(profile, ActivityFormat.Physical, Seats: null, Meeting: null, IsUnlisted: false);
    }

    private static WantedField<WantedActivity, ActivityValues> InProfile(
        ProgrammeField field,
        Func<WantedActivity, object?> value,
        Func<ActivityProfile, WantedActivity, ActivityProfile> apply
    ) => new(field, value, (values, wanted) => values with { Profile = apply(values.Profile, wanted) });

    /// <summary>Seats, or a link for signing up, say that people must not just come.</summary>
    private static OfferingAccess? AccessOf(WantedActivity wanted)
    {
        var hasSignUp = wanted.Seats is not null || wanted.SignUpUrl is { Length: > 0 };
        return wanted.Access ?? (hasSignUp ? OfferingAccess.SignUp : null);
    }

    private static object? PlaceOf(WantedActivity wanted) =>
        wanted is { Place: null, Location: null } ? null : new { wanted.Place, wanted.Location };

    private static ActivityProfile WithPlace(ActivityProfile profile, WantedActivity wanted) =>
        profile with
        {
            Place = NullIfEmpty(wanted.Place ?? profile.Place),
            Location = wanted.Location ?? profile.Location,
        };

    private static ActivityProfile WithSummary(ActivityProfile profile, WantedActivity wanted) =>
        profile with
        {
            Summary = NullIfEmpty(wanted.Summary),
        };

    private static ActivityProfile WithSignUpUrl(ActivityProfile profile, WantedActivity wanted) =>
        profile with
        {
            SignUpUrl = NullIfEmpty(wanted.SignUpUrl),
        };

    private static ActivityProfile WithFull(ActivityProfile profile, WantedActivity wanted) =>
        profile with
        {
            IsSignUpFull = wanted.IsFull == true ? true : null,
        };

    private static ActivityProfile WithTopics(ActivityProfile profile, WantedActivity wanted) =>
        profile with
        {
            Topics = KeepOrder(profile.Topics, wanted.Topics),
        };

    private static ActivityProfile WithTags(ActivityProfile profile, WantedActivity wanted)
    {
        var tagged = profile with { Tags = KeepOrder(profile.Tags ?? [], wanted.Tags) };
        return ActivityProfileFields.All.KeepOmitted(tagged, profile);
    }
}
