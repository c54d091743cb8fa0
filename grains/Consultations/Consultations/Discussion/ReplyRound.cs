using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>The request for feedback on a draft that <see cref="JointResponse.WaitsForReview"/>.</summary>
internal enum FeedbackRequest
{
    None,

    /// <summary>It waits for a text without open findings.</summary>
    Pending,

    /// <summary>The parties are asked. A later finding does not take their tasks away.</summary>
    Made,
}

/// <summary>One request of the lead, for feedback or for verdicts. Signing and reopening each begin a new one.</summary>
internal sealed record ReplyRound
{
    /// <summary>The e-mail that names a date needs no reminder right after it.</summary>
    private static readonly TimeSpan quietTime = TimeSpan.FromDays(1);

    public static ReplyRound New { get; } = new();

    public FeedbackRequest Feedback { get; init; }

    public DateOnly? ReplyBy { get; init; }

    public DateTimeOffset? ReplyDateSetAt { get; init; }

    /// <summary>No reminder that was planned until then is sent.</summary>
    public DateTimeOffset? QuietUntil { get; init; }

    /// <summary>How many comments there were before the draft. They are no replies to it.</summary>
    public int EarlierComments { get; init; }

    /// <summary>The same for amendments.</summary>
    public int EarlierAmendments { get; init; }

    public int TimesMovedEarlier { get; init; }

    /// <summary>How often the parties were reminded to read the draft.</summary>
    public int Reminders { get; init; }

    /// <summary>The planned time of the last such reminder.</summary>
    public DateTimeOffset? RemindedFor { get; init; }

    public ImmutableArray<OrganisationId> PartiesWithNothingToAdd { get; init; } = [];

    /// <summary>The parties that were reminded to sign, and have neither answered nor got an earlier date since.</summary>
    public ImmutableArray<OrganisationId> PartiesRemindedToSign { get; init; } = [];

    /// <summary>The last second of the reply date, as for a deadline; null without one.</summary>
    public DateTimeOffset? DueAt() => ReplyBy is { } day ? Oslo.StartOfNextDay(day).AddSeconds(-1) : null;

    /// <summary>The reminders before the reply date, and then the usual ones for those who are late.</summary>
    /// <param name="usual">The times that count back from the deadline.</param>
    /// <param name="isDueFirst">True if the reply date comes before the deadline.</param>
    public ImmutableArray<DateTimeOffset> ReminderTimes(
        ImmutableArray<DateTimeOffset> usual,
        PlanRule rule,
        bool isDueFirst
    )
    {
        var times =
            isDueFirst && DueAt() is { } due
                ? [.. Planning.ReminderTimes(due, rule), .. usual.Where(it => it > due)]
                : usual;
        return times.RemoveAll(it => it <= QuietUntil);
    }

    /// <summary>The next reminder to read the draft. Of several missed ones, only the last is sent.</summary>
    public DueStep? NextReminder(ImmutableArray<DateTimeOffset> times, DateTimeOffset? now)
    {
        var pending = times.Where(it => it < DueAt() && (RemindedFor is null || it > RemindedFor)).ToArray();
        if (pending is [])
        {
            return null;
        }

        var next = pending.LastOrDefault(it => it <= now, pending[0]);
        return new(next, () => [new ReadersReminded(next)]);
    }

    public ReplyRound WithDraftBegun(JointResponse response) =>
        this with
        {
            EarlierComments = response.CommentCount,
            EarlierAmendments = response.Amendments.Count,
        };

    public ReplyRound With(ConsultationEvent change) =>
        change switch
        {
            ReplyDateSet set => this with
            {
                ReplyBy = set.Day,
                ReplyDateSetAt = set.At,
                Feedback = FeedbackAfter(set),
                QuietUntil =
                    set.IsEarlier || set.RequestsFeedback || ReplyDateSetAt is null ? set.At + quietTime : set.At,
                TimesMovedEarlier = TimesMovedEarlier + (set.IsEarlier ? 1 : 0),
                PartiesRemindedToSign = set.IsEarlier ? [] : PartiesRemindedToSign,
            },
            CentresReminded reminded => this with { PartiesRemindedToSign = reminded.Centres },
            VerdictGiven given => this with
            {
                PartiesRemindedToSign = PartiesRemindedToSign.Remove(given.Verdict.Centre),
            },
            ReadersReminded reminded => this with { Reminders = Reminders + 1, RemindedFor = reminded.For },
            RepliedNothingToAdd replied => this with
            {
                PartiesWithNothingToAdd = PartiesWithNothingToAdd.Add(replied.Party),
            },
            _ => this,
        };

    private FeedbackRequest FeedbackAfter(ReplyDateSet set) =>
        set switch
        {
            { RequestsFeedback: true } => FeedbackRequest.Pending,
            { Day: null } when Feedback == FeedbackRequest.Pending => FeedbackRequest.None,
            _ => Feedback,
        };
}
