using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>The state of a source, with its decisions.</summary>
internal sealed record Source
{
    public static Source None { get; } = new();

    public static ImmutableArray<string> Languages { get; } = ["nb", "nn", "se", "en"];

    public SourceState State { get; init; }
    public OrganisationId Centre { get; init; }
    public SourceSettings? Settings { get; init; }
    public string? Reason { get; init; }
    public DateTimeOffset Registered { get; init; }

    /// <summary>True if the source is polled.</summary>
    [JsonIgnore]
    public bool IsRead =>
        State is SourceState.Unread or SourceState.Healthy or SourceState.Failing or SourceState.Silent;

    /// <summary>Why the caller may not see the source; null for its centre's staff.</summary>
    public Refusal? Hidden(Caller by) =>
        State == SourceState.Unknown || !by.MayReadFor(Centre) ? SourceRefusals.NotFound : null;

    public Decision<SourceEvent> Register(Caller by, SourceDraft draft, bool isCentre, DateTimeOffset now)
    {
        if (Settings is not null)
        {
            return Hidden(by) ?? SourceRefusals.Exists;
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
        return Check(settings) is { } refusal ? refusal : new SourceRegistered(draft.Centre, Clean(settings), now);
    }

    public Decision<SourceEvent> Change(Caller by, SourceChange change)
    {
        if (ForEditors(by) is { } no)
        {
            return no;
        }

        SourceSettings requested = new(
            change.Address ?? Settings!.Address,
            change.Label ?? Settings!.Label,
            change.Language ?? Settings!.Language,
            change.IsHeld ?? Settings!.IsHeld
        );
        if (Check(requested) is { } refusal)
        {
            return refusal;
        }

        var settings = Clean(requested);
        if (
            !settings.IsHeld
            && (settings.Address, settings.IsHeld) != (Settings!.Address, Settings.IsHeld)
            && !by.MayPublishUpdates()
        )
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        ImmutableArray<SourceEvent> events =
        [
            .. settings == Settings ? [] : new SourceEvent[] { new SourceChanged(settings) },
            .. (change.IsStopped, State) switch
            {
                (true, not SourceState.Stopped) => new SourceEvent[] { new SourceStopped(null) },
                (false, SourceState.Stopped) => [new SourceResumed()],
                _ => [],
            },
        ];
        return events.IsEmpty ? Decision.AlreadySo : events;
    }

    public Decision<SourceEvent> Remove(Caller by) => ForEditors(by) is { } refusal ? refusal : new SourceRemoved();

    /// <summary>Why the caller may not have it polled now; null if they may.</summary>
    public Refusal? MayPoll(Caller by) =>
        ForEditors(by) ?? (State == SourceState.Stopped ? SourceRefusals.IsStopped : null);

    /// <summary>Decides what follows from the result of a poll.</summary>
    /// <param name="attempt">The result.</param>
    public Decision<SourceEvent> Judge(SourceAttempt attempt)
    {
        if (!IsRead)
        {
            return Decision.AlreadySo;
        }

        ImmutableArray<SourceEvent> events =
        [
            .. attempt.MovedTo is { } address && address != Settings!.Address
                ? new SourceEvent[] { new SourceMoved(address) }
                : [],
            .. attempt switch
            {
                { IsGone: true } => new SourceEvent[] { new SourceStopped(SourceRefusals.GoneCode) },
                { Failure: { } code, Failures: >= SourceAttempt.FailuresThatCount } => State == SourceState.Failing
                && Reason == code
                    ? []
                    : [new SourceFailing(code)],
                { Failure: not null } => [],
                { SilentSince: { } last } => State == SourceState.Silent ? [] : [new SourceSilent(last)],
                _ => State == SourceState.Healthy ? [] : [new SourceHealthy()],
            },
        ];
        return events.IsEmpty ? Decision.AlreadySo : events;
    }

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
            SourceSilent => this with { State = SourceState.Silent, Reason = null },
            SourceRemoved => this with { State = SourceState.Unknown, Reason = null },
            _ => this,
        };

    public SourceView View(SourceId id, long version) =>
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
        );

    private Refusal? ForEditors(Caller by) => Hidden(by) ?? (by.MayEditFor(Centre) ? null : CommonRefusals.NotAnEditor);

    private static SourceSettings Clean(SourceSettings settings) =>
        settings with
        {
            Address = new Uri(settings.Address).GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped),
            Label = settings.Label.Trim(),
        };

    private static Refusal? Check(SourceSettings settings)
    {
        if (
            !Uri.TryCreate(settings.Address, UriKind.Absolute, out var address)
            || address is not { Scheme: "http" or "https", Host.Length: > 0 }
        )
        {
            return SourceRefusals.NotHttp;
        }

        if (address.UserInfo.Length > 0)
        {
            return SourceRefusals.WithPassword;
        }

        if (string.IsNullOrWhiteSpace(settings.Label))
        {
            return SourceRefusals.NoLabel;
        }

        return Languages.Contains(settings.Language) ? null : SourceRefusals.UnknownLanguage;
    }
}

/// <summary>The result of a poll.</summary>
/// <param name="Failure">The error code; null after a success.</param>
/// <param name="Failures">The number of failures in a row, including this one.</param>
/// <param name="IsGone">True if the server says that it is permanently gone.</param>
/// <param name="MovedTo">The new URL, if it has moved permanently.</param>
/// <param name="SilentSince">When its newest item was published, if that is much longer ago than usual.</param>
internal sealed record SourceAttempt(
    string? Failure,
    int Failures,
    bool IsGone,
    string? MovedTo,
    DateTimeOffset? SilentSince
)
{
    /// <summary>
    /// The number of failures after which a source is failing. With the pauses in between, this takes at least half an hour, longer than a restart.
    /// </summary>
    public const int FailuresThatCount = 3;
}
