using NetworkBackend.Sources;

namespace NetworkBackend.Tests.Sources;

/// <summary>
/// What one source decides: who may say where a centre's news is taken from, and what follows from how reading it went.
/// </summary>
public class DecidingAboutASource
{
    private static readonly SourceId sourceId = new("src-aaaaaaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly SourceDraft draft = new(kbt, "https://example.org/feed", "Siden vår", "nb", false);
    private static readonly SourceChange nothing = new(
        Address: null,
        Label: null,
        Language: null,
        IsHeld: null,
        IsStopped: null
    );
    private static readonly PollOutcome well = new(
        FailureCode: null,
        ConsecutiveFailures: 0,
        IsGone: false,
        MovedTo: null,
        SilentSince: null
    );
    private static readonly Source unread = After(
        Source.None,
        Source.None.Register(sourceId, As(Role.Editor, "kbt"), draft, true, noon)
    );
    private static readonly Source healthy = After(unread, unread.RecordPollResult(well));
    private static readonly Source stopped = After(
        healthy,
        healthy.Change(As(Role.Editor, "kbt"), nothing with { IsStopped = true }, closedCentres: [])
    );
    private static readonly Source removed = After(healthy, healthy.Remove(sourceId, As(Role.Editor, "kbt")));

    [Theory]
    [InlineData("kbt", Role.Editor, null)]
    [InlineData("kbt", Role.Leader, null)]
    [InlineData("kbt", Role.Reader, "role.editor_required")]
    [InlineData("varres", Role.Leader, "source.not_yours")]
    public void only_a_centres_editors_can_register_its_sources(string organisation, Role role, string? code) =>
        Assert.Equal(code, Source.None.Register(sourceId, As(role, organisation), draft, true, noon).Refusal?.Code);

    [Theory]
    [InlineData("ftp://example.org/feed", "source.not_http")]
    [InlineData("/feed", "source.not_http")]
    [InlineData("file:///etc/passwd", "source.not_http")]
    [InlineData("https://ola:hemmelig@example.org/feed", "source.with_password")]
    [InlineData("https://example.org/feed", null)]
    public void a_source_url_must_be_a_web_address_without_a_password(string address, string? code)
    {
        Assert.Equal(
            code,
            Source
                .None.Register(sourceId, As(Role.Editor, "kbt"), draft with { Address = address }, true, noon)
                .Refusal?.Code
        );
        Assert.Equal(
            code,
            healthy.Change(As(Role.Editor, "kbt"), nothing with { Address = address }, closedCentres: []).Refusal?.Code
        );
    }

    [Fact]
    public void a_source_url_is_normalised_and_loses_its_fragment() =>
        Assert.Equal(
            "https://example.org/feed",
            After(
                Source.None,
                Source.None.Register(
                    sourceId,
                    As(Role.Editor, "kbt"),
                    draft with
                    {
                        Address = "HTTPS://Example.org:443/feed#top",
                    },
                    true,
                    noon
                )
            ).Settings!.Address
        );

    [Fact]
    public void a_source_needs_a_centre_a_label_and_a_known_language()
    {
        Assert.Equal(
            "source.not_a_centre",
            Source.None.Register(sourceId, As(Role.Editor, "kbt"), draft, false, noon).Refusal?.Code
        );
        Assert.Equal(
            "source.no_label",
            Source.None.Register(sourceId, As(Role.Editor, "kbt"), draft with { Label = " " }, true, noon).Refusal?.Code
        );
        Assert.Equal(
            "source.unknown_language",
            Source
                .None.Register(sourceId, As(Role.Editor, "kbt"), draft with { Language = "de" }, true, noon)
                .Refusal?.Code
        );
    }

    [Fact]
    public void the_id_of_an_existing_or_removed_source_cannot_be_reused()
    {
        Assert.Equal(
            "source.exists",
            healthy.Register(sourceId, As(Role.Editor, "kbt"), draft, true, noon).Refusal?.Code
        );
        Assert.Equal(
            "source.not_found",
            removed.Register(sourceId, As(Role.Editor, "kbt"), draft, true, noon).Refusal?.Code
        );
    }

    [Theory]
    [InlineData("kbt", Role.Reader, "role.editor_required")]
    [InlineData("varres", Role.Leader, "source.not_found")]
    public void only_the_centres_own_editors_can_change_remove_or_poll_a_source(
        string organisation,
        Role role,
        string code
    )
    {
        var by = As(role, organisation);
        Assert.All(
            [
                healthy.Change(by, nothing, closedCentres: []).Refusal,
                healthy.Remove(sourceId, by).Refusal,
                healthy.CheckCanPoll(by),
            ],
            it => Assert.Equal(code, it?.Code)
        );
    }

    [Fact]
    public void a_change_to_the_current_settings_records_no_event() =>
        Assert.Empty(
            healthy
                .Change(
                    As(Role.Editor, "kbt"),
                    new(draft.Address, draft.Label, draft.Language, draft.IsHeld, false),
                    closedCentres: []
                )
                .Events
        );

    [Fact]
    public void a_source_is_marked_as_failing_once_at_the_third_failure()
    {
        Assert.Empty(healthy.RecordPollResult(Failed(1)).Events);
        Assert.Empty(healthy.RecordPollResult(Failed(2)).Events);
        var failing = After(healthy, healthy.RecordPollResult(Failed(3)));
        Assert.Equal((SourceState.Failing, "source.timed_out"), (failing.State, failing.Reason));
        Assert.Empty(failing.RecordPollResult(Failed(4)).Events);
        Assert.Equal(
            "source.not_found_there",
            After(failing, failing.RecordPollResult(Failed(5) with { FailureCode = "source.not_found_there" })).Reason
        );
        Assert.Equal((SourceState.Healthy, null), StateOf(After(failing, failing.RecordPollResult(well))));
    }

    [Fact]
    public void a_source_becomes_healthy_only_after_a_successful_read()
    {
        Assert.Equal((SourceState.Unread, true), (unread.State, unread.IsPolled));
        Assert.Empty(unread.RecordPollResult(Failed(2)).Events);
        Assert.Equal(SourceState.Healthy, healthy.State);
        Assert.Empty(healthy.RecordPollResult(well).Events);
    }

    [Fact]
    public void silence_is_recorded_once_and_ends_with_the_next_item()
    {
        var silent = After(healthy, healthy.RecordPollResult(well with { SilentSince = noon }));
        Assert.Equal(SourceState.Silent, silent.State);
        Assert.Empty(silent.RecordPollResult(well with { SilentSince = noon }).Events);
        Assert.Equal(SourceState.Healthy, After(silent, silent.RecordPollResult(well)).State);
    }

    [Fact]
    public void a_gone_feed_stops_the_source_until_an_editor_restarts_the_source()
    {
        var gone = After(
            healthy,
            healthy.RecordPollResult(
                new(FailureCode: "source.gone", ConsecutiveFailures: 1, IsGone: true, MovedTo: null, SilentSince: null)
            )
        );
        Assert.Equal((SourceState.Stopped, "source.gone"), StateOf(gone));
        Assert.Empty(gone.RecordPollResult(well).Events);
        Assert.Equal("source.is_stopped", gone.CheckCanPoll(As(Role.Editor, "kbt"))?.Code);
        Assert.Equal(
            (SourceState.Unread, null),
            StateOf(
                After(gone, gone.Change(As(Role.Editor, "kbt"), nothing with { IsStopped = false }, closedCentres: []))
            )
        );
    }

    [Fact]
    public void a_permanent_redirect_updates_the_source_url()
    {
        var moved = After(healthy, healthy.RecordPollResult(well with { MovedTo = "https://example.org/ny" }));
        Assert.Equal("https://example.org/ny", moved.Settings!.Address);
        Assert.Empty(moved.RecordPollResult(well with { MovedTo = "https://example.org/ny" }).Events);
    }

    [Fact]
    public void poll_results_for_a_stopped_or_removed_source_are_ignored() =>
        Assert.All([stopped, removed, Source.None], it => Assert.Empty(it.RecordPollResult(Failed(9)).Events));

    private static PollOutcome Failed(int times) =>
        new(
            FailureCode: "source.timed_out",
            ConsecutiveFailures: times,
            IsGone: false,
            MovedTo: null,
            SilentSince: null
        );

    private static (SourceState State, string? Reason) StateOf(Source source) => (source.State, source.Reason);

    private static Caller As(Role role, string organisation) => TestCaller.As(role, new(organisation));

    private static Source After(Source source, Decision<SourceEvent> decision) =>
        decision.Refusal is { } refusal
            ? throw new InvalidOperationException(refusal.Code)
            : decision.Events.Aggregate(source, (it, change) => it.With(change));
}
