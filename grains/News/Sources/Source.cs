using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Sources.Scheduling;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>The state of a source, with its decisions.</summary>
internal sealed record Source
{
    public static Source None { get; } = new();

    public static ImmutableArray<string> SupportedLanguages { get; } = ["nb", "nn", "se", "en"];

    public SourceState State { get; init; }
    public OrganisationId Centre { get; init; }
    public SourceSettings? Settings { get; init; }
    public string? Reason { get; init; }
    public DateTimeOffset Registered { get; init; }

    /// <summary>Null until a post has needed a review.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PostReview? Review { get; init; }

    /// <summary>True if the source is polled.</summary>
    [JsonIgnore]
    public bool IsPolled =>
        State is SourceState.Unread or SourceState.Healthy or SourceState.Failing or SourceState.Silent;

    /// <summary>Why the caller may not see the source; null for its centre's staff.</summary>
    public Refusal? CheckVisible(Caller by) =>
        State == SourceState.Unknown || !by.MayReadFor(Centre) ? SourceRefusals.NotFound : null;

    /// <summary>
    /// A closed centre registers no source. The grain asks this first, so a repeated command is refused too.
    /// </summary>
    public static Refusal? CheckCentreNotClosedDown(bool isClosed) => isClosed ? CentreRefusals.Closed : null;

    /// <summary>Registers the source. <see cref="CheckCentreNotClosedDown"/> comes before these rules.</summary>
    public Decision<SourceEvent> Register(SourceId id, Caller by, SourceDraft draft, bool isCentre, DateTimeOffset now)
    {
        if (Settings is not null)
        {
            return CheckVisible(by) ?? SourceRefusals.Exists;
        }

        if (!by.MayEditFor(draft.Centre))
        {
            return by.Organisation == draft.Centre ? CommonRefusals.NotAnEditor : SourceRefusals.NotYours;
        }

        if (!isCentre)
        {
            return SourceRefusals.NotACentre;
        }

        var isHeld = draft.IsHeld || !by.MayPublishUpdates();
        SourceSettings settings = new(draft.Address, draft.Label, draft.Language, isHeld);
        var refusal = CheckSettings(settings) ?? SourceDraftFields.All.Check(draft);
        if (refusal is not null)
        {
            return refusal;
        }

        SourceRegistered registered = new(draft.Centre, NormaliseSettings(settings), now);
        PollRecord firstPoll = new() { Next = PollSchedule.FirstPollTime(id.Value, now) };
        return Decision.Of<SourceEvent>(registered).Writing(PollRecords.SaveStatement(id, firstPoll));
    }

    /// <summary>After a <see cref="Change"/> of what is read, or a restart, the next poll follows soon.</summary>
    public Decision<SourceEvent> Edit(
        SourceId id,
        Caller by,
        SourceChange change,
        ImmutableArray<OrganisationId> closedCentres,
        PollRecord lastPoll,
        DateTimeOffset now
    )
    {
        var decision = Change(by, change, closedCentres);
        return change is { Address: null, IsStopped: null, TakesWholePosts: null }
            ? decision
            : decision.Writing(PollRecords.SaveStatement(id, ReschedulePoll(id, change, lastPoll, now)));
    }

    /// <param name="closedCentres">
    /// The source's centre, if it has closed down. It cannot resume the source then.
    /// </param>
    public Decision<SourceEvent> Change(Caller by, SourceChange change, ImmutableArray<OrganisationId> closedCentres)
    {
        if (CheckEditor(by) is { } forbidden)
        {
            return forbidden;
        }

        SourceSettings requested = new(
            change.Address ?? Settings!.Address,
            change.Label ?? Settings!.Label,
            change.Language ?? Settings!.Language,
            change.IsHeld ?? Settings!.IsHeld
        )
        {
            TakesWholePosts = change.TakesWholePosts ?? Settings!.TakesWholePosts,
        };
        if (CheckSettings(requested) is { } refusal)
        {
            return refusal;
        }

        var settings = NormaliseSettings(requested);
        var startsPublishing = !settings.IsHeld && (Settings!.IsHeld || settings.Address != Settings.Address);
        var publishesMore = settings.TakesWholePosts && !Settings!.TakesWholePosts;
        if ((startsPublishing || publishesMore) && !by.MayPublishUpdates())
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        var tooLong = SourceDraftFields.Address.Check(change.Address) ?? SourceDraftFields.Label.Check(change.Label);
        if (tooLong is not null)
        {
            return tooLong;
        }

        ImmutableArray<SourceEvent> changed = settings == Settings ? [] : [new SourceChanged(settings)];
        Decision<SourceEvent> decision = (change.IsStopped, State) switch
        {
            (true, not SourceState.Stopped) => changed.Add(new SourceStopped(Code: null)),
            (false, SourceState.Stopped) => changed.Add(new SourceResumed()),
            _ => changed,
        };
        return decision.RefuseIfCentreClosed(closedCentres, it => it is SourceResumed ? closedCentres : []);
    }

    public Decision<SourceEvent> Remove(SourceId id, Caller by) =>
        CheckEditor(by) ?? Decision.Of<SourceEvent>(new SourceRemoved()).Writing(PollRecords.DeleteStatement(id));

    /// <summary>Those of some posts that the review lists, also if a colleague has kept them meanwhile.</summary>
    public ImmutableArray<UpdateId> ListedAmong(ImmutableArray<UpdateId> updates) =>
        [.. (Review ?? PostReview.None).Listed.Intersect(updates)];

    /// <summary>A withdrawal is recorded by the updates themselves, which then leave the review.</summary>
    /// <param name="live">Those of the answer's posts that are still published or waiting.</param>
    public Decision<SourceEvent> ReviewPosts(Caller by, PostReviewAnswer answer, IEnumerable<UpdateId> live)
    {
        if (CheckEditor(by) is { } refusal)
        {
            return refusal;
        }

        // A post that a colleague has kept is still listed, and can be withdrawn. A withdrawn one cannot be kept.
        var review = Review ?? PostReview.None;
        var answerable = answer.Withdraws ? review.Listed : review.Listed.Intersect(live);
        if (answer.Updates.Except(answerable).Any())
        {
            return SourceRefusals.ReviewChanged;
        }

        ImmutableArray<UpdateId> undecided = [.. review.Undecided.Intersect(answer.Updates)];
        return answer.Withdraws || undecided.IsEmpty ? Decision.AlreadySo : new SourcePostsKept(undecided);
    }

    /// <summary>Why the caller may not have it polled now; null if they may.</summary>
    public Refusal? CheckCanPoll(Caller by) =>
        CheckEditor(by) ?? (State == SourceState.Stopped ? SourceRefusals.IsStopped : null);

    /// <summary>Decides what follows from the result of a poll.</summary>
    public Decision<SourceEvent> RecordPollResult(PollOutcome attempt)
    {
        if (!IsPolled)
        {
            return Decision.AlreadySo;
        }

        ImmutableArray<SourceEvent> moved =
            attempt.MovedTo is { } address && address != Settings!.Address ? [new SourceMoved(address)] : [];
        var events =
            attempt.PostsToReview is { } posts && !(Review ?? PostReview.None).Lists(posts)
                ? moved.Add(new SourcePostsListed(posts))
                : moved;
        return HealthEventAfterPoll(attempt) is { } change ? events.Add(change) : events;
    }

    private SourceEvent? HealthEventAfterPoll(PollOutcome attempt) =>
        attempt switch
        {
            { IsGone: true } => new SourceStopped(SourceRefusals.GoneCode),
            { FailureCode: SourceView.CommentsCode } => new SourceStopped(SourceView.CommentsCode),
            { FailureCode: not null, ConsecutiveFailures: < PollOutcome.FailuresThatCount } => null,
            { FailureCode: { } code } => State == SourceState.Failing && Reason == code
                ? null
                : new SourceFailing(code),
            { IsEmpty: true } => Reason == SourceView.EmptyCode ? null : new SourceSilent(LastItem: null),
            { SilentSince: { } last } => State == SourceState.Silent && Reason is null ? null : new SourceSilent(last),
            _ => State == SourceState.Healthy ? null : new SourceHealthy(),
        };

    public Source With(SourceEvent change) =>
        change switch
        {
            SourceRegistered registered => this with
            {
                State = SourceState.Unread,
                Centre = registered.Centre,
                Settings = registered.Settings,
                Registered = registered.At,
            },
            SourceChanged changed => this with { Settings = changed.Settings },
            SourceMoved moved => this with { Settings = Settings! with { Address = moved.Address } },
            SourceStopped stopped => this with { State = SourceState.Stopped, Reason = stopped.Code },
            SourceResumed => this with { State = SourceState.Unread, Reason = null },
            SourceHealthy => this with { State = SourceState.Healthy, Reason = null },
            SourceFailing failing => this with { State = SourceState.Failing, Reason = failing.Code },
            SourceSilent { LastItem: null } => this with { State = SourceState.Silent, Reason = SourceView.EmptyCode },
            SourceSilent => this with { State = SourceState.Silent, Reason = null },
            SourceRemoved => this with { State = SourceState.Unknown, Reason = null },
            SourcePostsListed listed => this with { Review = (Review ?? PostReview.None).WithListed(listed.Updates) },
            SourcePostsKept kept => this with { Review = Review!.WithKept(kept.Updates) },
            _ => this,
        };

    public SourceView ToView(SourceId id, long version) =>
        new(
            Id: id,
            Version: version,
            Centre: Centre,
            Address: Settings!.Address,
            Label: Settings.Label,
            Language: Settings.Language,
            IsHeld: Settings.IsHeld,
            State: State,
            Reason: Reason,
            Registered: Registered
        )
        {
            TakesWholePosts = Settings.TakesWholePosts,
            ReviewNumber = Review is { Undecided.IsEmpty: false } ? Review.Number : null,
        };

    public SourceHealth ToHealth(PollRecord record) =>
        new(
            State: State,
            LastAttempt: record.Attempted,
            LastSuccess: record.Succeeded,
            LastError: record.Error,
            Failures: record.Failures,
            NextPoll: IsPolled ? record.Next : null,
            Format: record.Format,
            ItemsSeen: record.ItemsSeen,
            ItemsNew: record.ItemsNew,
            LastItem: record.Times.IsEmpty ? null : record.Times[0],
            UsualInterval: PublishingInterval.MedianIntervalBetween(record.Times),
            Flaws: record.Flaws,
            Dropped: record.Dropped
        )
        {
            FollowsOlderPosts = IsPolled && State != SourceState.Failing && record.WordPress is { IsOpen: true },
            OffersWholePosts = record.WordPress is { IsOpen: true } site && site.Posts.Values.Any(it => it.IsSummary),
            MissingPosts = Reason == SourceView.CommentsCode ? null : Review?.Listed,
        };

    /// <summary>Why an address cannot be a source's; null if it can.</summary>
    public static Refusal? CheckAddress(string written)
    {
        var isAbsolute = Uri.TryCreate(written, UriKind.Absolute, out var address);
        if (!isAbsolute || address is not { Scheme: "http" or "https", Host.Length: > 0 })
        {
            return SourceRefusals.NotHttp;
        }

        return address.UserInfo.Length > 0 ? SourceRefusals.WithPassword : null;
    }

    private Refusal? CheckEditor(Caller by) =>
        CheckVisible(by) ?? (by.MayEditFor(Centre) ? null : CommonRefusals.NotAnEditor);

    private PollRecord ReschedulePoll(SourceId id, SourceChange change, PollRecord lastPoll, DateTimeOffset now)
    {
        var record = lastPoll.WithListingDue();
        if (change.TakesWholePosts is { } takesWholePosts && takesWholePosts != Settings?.TakesWholePosts)
        {
            record = record with { WordPress = record.WordPress?.WithSummariesOutdated() };
        }

        if (change is { Address: null, IsStopped: null })
        {
            return record with { Next = IsPolled ? now : null };
        }

        DateTimeOffset? next = change.IsStopped == true ? null : PollSchedule.FirstPollTime(id.Value, now);
        return record with { Next = next, Failures = 0, Push = null };
    }

    private static SourceSettings NormaliseSettings(SourceSettings settings) =>
        settings with
        {
            Address = new Uri(settings.Address).GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped),
            Label = settings.Label.Trim(),
        };

    private static Refusal? CheckSettings(SourceSettings settings)
    {
        if (CheckAddress(settings.Address) is { } refusal)
        {
            return refusal;
        }

        if (string.IsNullOrWhiteSpace(settings.Label))
        {
            return SourceRefusals.NoLabel;
        }

        return SupportedLanguages.Contains(settings.Language) ? null : SourceRefusals.UnknownLanguage;
    }
}

/// <summary>The result of a poll.</summary>
/// <param name="FailureCode">The error code; null after a success.</param>
/// <param name="ConsecutiveFailures">The number of failures in a row, including this one.</param>
/// <param name="IsGone">True if the server says that it is permanently gone.</param>
/// <param name="MovedTo">The new URL, if it has moved permanently.</param>
/// <param name="SilentSince">When its newest item was published, if that is much longer ago than usual.</param>
internal sealed record PollOutcome(
    string? FailureCode,
    int ConsecutiveFailures,
    bool IsGone,
    string? MovedTo,
    DateTimeOffset? SilentSince
)
{
    /// <summary>
    /// The number of failures after which a source is failing. With the pauses in between, this takes at least half an
    /// hour, longer than a restart.
    /// </summary>
    public const int FailuresThatCount = 3;

    /// <summary>True if the feed was read, and has no items.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>All posts about which staff decide; null if this poll has not looked for any.</summary>
    public ImmutableArray<UpdateId>? PostsToReview { get; init; }
}
