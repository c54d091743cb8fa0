using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>How far an activity goes in the transaction that saves it.</summary>
public enum ActivityStep
{
    /// <summary>It stays in its state.</summary>
    None,

    /// <summary>A proposal is confirmed.</summary>
    Confirm,

    /// <summary>A proposal is confirmed, and registration opens.</summary>
    Open,

    /// <summary>
    /// A proposal is confirmed. Registration opens if it has a coming day with exact times, and people sign up here.
    /// </summary>
    Publish,
}

/// <summary>The request to create an activity.</summary>
/// <param name="Owner">The centre that proposes it.</param>
/// <param name="Profile">Its description.</param>
/// <param name="Format">On site, online or both.</param>
/// <param name="Time">When it takes place.</param>
/// <param name="Programme">Its sessions.</param>
/// <param name="Organisers">Other centres to invite as co-organisers.</param>
/// <param name="Pools">Its seats, by attendance mode.</param>
/// <param name="Rules">How seats are assigned.</param>
/// <param name="Meeting">
/// The online meeting: an absolute http or https URL. Visible only to organisers and to participants who attend online.
/// </param>
[GenerateSerializer, Immutable, Alias("new-activity")]
public sealed partial record NewActivity(
    OrganisationId Owner,
    ActivityProfile Profile,
    ActivityFormat Format,
    ActivityTime Time,
    ImmutableArray<ProgrammeSession> Programme,
    ImmutableArray<OrganisationId> Organisers,
    SeatPlan Pools,
    SeatRules Rules,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Url)] string? Meeting = null
)
{
    /// <summary>
    /// True if only people with its link may find it: no list, feed, calendar, search or change has it.
    /// </summary>
    [Id(0)]
    public bool IsUnlisted { get; init; }

    /// <summary>On how many days somebody has to be there for a certificate; null for one.</summary>
    [Id(1)]
    public int? CertificateAfter { get; init; }

    /// <summary>Who meets people at the door, in one line.</summary>
    [Id(2)]
    [Text(300, ErasedBy.Redaction, Public = true)]
    public string? Welcome { get; init; }

    /// <summary>The step that follows. If it is refused, nothing is saved.</summary>
    [Id(3)]
    public ActivityStep Then { get; init; }

    /// <summary>The picture's alternative text, saved in the same transaction; null to keep it.</summary>
    [Id(4)]
    public string? PictureAlt { get; init; }

    /// <summary>The last day for signing up; null if sign-up closes at the start.</summary>
    [Id(5)]
    public DateOnly? SignUpUntil { get; init; }

    /// <summary>Member organisations to invite to co-organise.</summary>
    [Id(6)]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];
}

/// <summary>When and where an activity takes place again.</summary>
/// <param name="Starts">Start time. The programme moves with it.</param>
/// <param name="Ends">End time; null to keep the duration.</param>
/// <param name="Owner">The centre that proposes it; null for the caller's.</param>
[GenerateSerializer, Immutable, Alias("activity-again")]
public sealed partial record ActivityCopyRequest(Moment Starts, Moment? Ends = null, OrganisationId? Owner = null);

/// <summary>Changes to an activity. Null fields stay unchanged.</summary>
/// <param name="Profile">Its description.</param>
/// <param name="Time">
/// When it takes place. Once that is public, a change needs a <see cref="Shape"/> or an <see cref="ActivityEdit"/>.
/// </param>
/// <param name="Programme">All sessions; replaces the programme.</param>
/// <param name="Organisers">Additional centres to invite as co-organisers.</param>
/// <param name="Pools">Its seats. Only with a <see cref="Shape"/> can they cost somebody a seat.</param>
/// <param name="Rules">How seats are assigned from now on.</param>
/// <param name="Meeting">The URL of the online meeting; an empty string removes it.</param>
[GenerateSerializer, Immutable, Alias("activity-change")]
public sealed partial record ActivityChange(
    ActivityProfile? Profile,
    ActivityTime? Time,
    ImmutableArray<ProgrammeSession>? Programme,
    ImmutableArray<OrganisationId>? Organisers,
    SeatPlan? Pools,
    SeatRules? Rules,
    string? Meeting = null
)
{
    /// <summary>Changes to single fields of the description.</summary>
    [Id(0)]
    public ActivityProfileChange? Fields { get; init; }

    /// <summary>Changes to single rules.</summary>
    [Id(1)]
    public SeatRulesChange? RuleFields { get; init; }

    /// <summary>The modes of <see cref="Pools"/> whose shares stay as they are.</summary>
    [Id(2)]
    public ImmutableArray<AttendanceMode> KeptShares { get; init; } = [];

    /// <summary>Whether only people with its link may find it.</summary>
    [Id(3)]
    public bool? IsUnlisted { get; init; }

    /// <summary>The new description; null if it stays as it is.</summary>
    public ActivityProfile? ProfileFrom(ActivityProfile? now)
    {
        ActivityProfile? wholeProfile = null;
        if (Profile is not null)
        {
            wholeProfile = ActivityProfileFields.All.KeepOmitted(Profile, now) with
            {
                Location = Profile.Location ?? now?.Location,
                Access = Profile.Access ?? now?.Access,
            };
        }

        var baseProfile = wholeProfile ?? now;
        var changed = baseProfile is { } profile && Fields is { } fields ? fields.Applied(profile) : wholeProfile;
        if (changed is null)
        {
            return null;
        }

        var staysFull = now?.IsSignUpFull == true && changed.SignUpUrl == now.SignUpUrl;
        return changed with { IsSignUpFull = Profile?.IsSignUpFull ?? staysFull ? true : null };
    }

    /// <summary>On how many days somebody has to be there for a certificate; 0 for no such limit.</summary>
    [Id(4)]
    public int? CertificateAfter { get; init; }

    /// <summary>Who meets people at the door, in one line; an empty string removes it.</summary>
    [Id(5)]
    public string? Welcome { get; init; }

    /// <summary>The step that follows. If it is refused, nothing is saved.</summary>
    [Id(6)]
    public ActivityStep Then { get; init; }

    /// <summary>
    /// True to erase in the same transaction what <see cref="IActivityErasure.RedactEarlierTexts"/> erases. Texts can then be
    /// corrected after the activity was held, too.
    /// </summary>
    [Id(7)]
    public bool ErasesEarlier { get; init; }

    /// <summary>The picture's alternative text, saved in the same transaction; null to keep it.</summary>
    [Id(8)]
    public string? PictureAlt { get; init; }

    /// <summary>The new last day for signing up.</summary>
    [Id(9)]
    public DateOnly? SignUpUntil { get; init; }

    /// <summary>True to close sign-up at the start again.</summary>
    [Id(10)]
    public bool RemovesSignUpUntil { get; init; }

    /// <summary>True if the place is the same one in a new spelling, so that nobody is told of it.</summary>
    [Id(11)]
    public bool IsPlaceCorrection { get; init; }

    /// <summary>No change.</summary>
    public static ActivityChange None { get; } =
        new(Profile: null, Time: null, Programme: null, Organisers: null, Pools: null, Rules: null);

    /// <summary>Member organisations to invite to co-organise.</summary>
    [Id(12)]
    public ImmutableArray<OrganisationId> InviteMembers { get; init; } = [];

    /// <summary>True to remove the reason for the last change, unless the same save gives another.</summary>
    [Id(13)]
    public bool RemovesReason { get; init; }

    /// <summary>
    /// The format, state and schedule, changed in the same decision. Its reason may be empty if no participant is
    /// affected. Seats, place and link come from the edit: a place in the shape only says that staff confirm it.
    /// </summary>
    [Id(14)]
    public ScheduleChange? Shape { get; init; }
}
