using NetworkBackend.Deadlines;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class SchedulingAnUpdate
{
    private static readonly Moment evening = new(Noon.AddHours(6), null);
    private static readonly Update scheduled = Draft.After(Draft.Schedule(Editor(Kbt), evening, NothingMissing, Noon));

    [Theory]
    [InlineData("owner's editor", "yes")]
    [InlineData("owner's reader", "role.editor_required")]
    [InlineData("invited editor", "update.not_owner")]
    [InlineData("other editor", "update.not_found")]
    [InlineData("public", "update.not_found")]
    [InlineData("operator", "yes")]
    public void only_the_owner_or_operator_can_schedule_or_unschedule_an_update(string caller, string word)
    {
        Assert.Equal(word, OutcomeCode(Inviting.Schedule(As(caller), evening, NothingMissing, Noon)));
        Assert.Equal(
            word,
            OutcomeCode(
                Inviting.After(Inviting.Schedule(Editor(Kbt), evening, NothingMissing, Noon)).Unschedule(As(caller))
            )
        );
    }

    [Theory]
    [InlineData("published", "update.is_published")]
    [InlineData("withdrawn", "update.is_withdrawn")]
    [InlineData("unknown", "update.not_found")]
    public void a_published_withdrawn_or_unknown_update_cannot_be_scheduled(string state, string word) =>
        Assert.Equal(word, OutcomeCode(In(state).Schedule(Editor(Kbt), evening, NothingMissing, Noon)));

    [Fact]
    public void scheduling_the_same_time_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(scheduled.Schedule(Editor(Kbt), evening, NothingMissing, Noon)));

    [Fact]
    public void scheduling_again_replaces_the_time() =>
        Assert.Equal(
            Noon.AddDays(1),
            scheduled.After(scheduled.Schedule(Editor(Kbt), new(Noon.AddDays(1), null), NothingMissing, Noon)).PublishAt
        );

    [Fact]
    public void unscheduling_clears_the_scheduled_time() =>
        Assert.Null(scheduled.After(scheduled.Unschedule(Editor(Kbt))).PublishAt);

    [Fact]
    public void withdrawing_clears_the_scheduled_time() =>
        Assert.Null(scheduled.After(scheduled.Withdraw(Editor(Kbt), "Feil", Noon)).PublishAt);

    [Fact]
    public void publishing_by_hand_clears_the_scheduled_time() =>
        Assert.Null(scheduled.After(scheduled.Publish(Editor(Kbt), NothingMissing, Noon)).PublishAt);

    [Fact]
    public void scheduling_for_a_past_time_is_refused() =>
        Assert.Equal(
            "update.schedule_past",
            OutcomeCode(Draft.Schedule(Editor(Kbt), new(Noon, null), NothingMissing, Noon))
        );

    [Fact]
    public void scheduling_for_a_time_skipped_by_summer_time_is_refused() =>
        Assert.Equal(
            "time.skipped_hour",
            OutcomeCode(
                Draft.Schedule(
                    Editor(Kbt),
                    new(null, new(2026, 3, 29, 2, 30, 0, DateTimeKind.Unspecified)),
                    NothingMissing,
                    Noon
                )
            )
        );

    [Fact]
    public void a_draft_can_be_created_and_scheduled_in_one_step()
    {
        var draft = Update.None.After(
            Update.None.CreateDraft(
                Editor(Kbt),
                Written with
                {
                    PublishAt = evening,
                    Invite = [Varres],
                },
                HashesOf(Content),
                NothingMissing,
                Noon
            )
        );
        Assert.Equal((UpdateState.Inviting, Noon.AddHours(6)), (draft.State, draft.PublishAt));
    }

    [Fact]
    public void creating_a_draft_scheduled_for_a_past_time_is_refused() =>
        Assert.Equal(
            "update.schedule_past",
            OutcomeCode(
                Update.None.CreateDraft(
                    Editor(Kbt),
                    Written with
                    {
                        PublishAt = new(Noon.AddHours(-1), null),
                    },
                    HashesOf(Content),
                    NothingMissing,
                    Noon
                )
            )
        );

    [Fact]
    public void a_scheduled_update_is_published_once_at_its_time()
    {
        Assert.Equal(
            "so",
            OutcomeCode(scheduled.PublishIfScheduledTimeReached(NothingMissing, Noon.AddHours(6).AddTicks(-1)))
        );
        var published = scheduled.After(scheduled.PublishIfScheduledTimeReached(NothingMissing, Noon.AddHours(6)));
        Assert.Equal((UpdateState.Published, Noon.AddHours(6)), (published.State, published.Published));
        Assert.Equal("so", OutcomeCode(published.PublishIfScheduledTimeReached(NothingMissing, Noon.AddHours(7))));
    }

    [Fact]
    public void a_scheduled_update_stays_a_draft_with_the_reason_if_its_network_has_closed()
    {
        var missed = scheduled.After(
            scheduled.PublishIfScheduledTimeReached(
                NothingMissing with
                {
                    ClosedNetworks = [new("knutepunkt")],
                },
                Noon.AddHours(6)
            )
        );
        Assert.Equal(
            (UpdateState.Draft, null, "network.closed"),
            (missed.State, missed.PublishAt, missed.MissedPublicationCode)
        );
        Assert.Equal("so", OutcomeCode(missed.PublishIfScheduledTimeReached(NothingMissing, Noon.AddDays(1))));
        Assert.Null(
            missed
                .After(missed.Schedule(Editor(Kbt), new(Noon.AddDays(2), null), NothingMissing, Noon.AddDays(1)))
                .MissedPublicationCode
        );
    }
}
