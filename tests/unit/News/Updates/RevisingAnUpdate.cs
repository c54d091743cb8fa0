using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class RevisingAnUpdate
{
    private static readonly UpdateChange newText = NoChange with
    {
        Texts = ImmutableArray.Create(new UpdateText("nb", "Åpen dag flyttes", "Ny dato.")),
    };
    private static readonly Update revised = Published.After(Published.Revise(Editor(Kbt), newText, Noon.AddHours(1)));

    [Fact]
    public void a_members_only_audience_is_refused_if_the_networks_were_removed_meanwhile()
    {
        var without = Draft.After(Draft.Revise(Editor(Kbt), NoChange with { Networks = [] }));
        var forMembers = NoChange with { Audience = Audience.Members };
        var (hashes, readBefore) = (
            UpdateTexts.ApplyChange(without.Hashes, forMembers),
            Content with
            {
                Audience = Audience.Members,
            }
        );
        Assert.Equal(
            UpdateRefusals.MembersOfNothing,
            without.Revise(Editor(Kbt), forMembers, hashes, readBefore, NothingMissing, Noon).Refusal
        );
    }

    [Fact]
    public void editing_a_draft_keeps_revision_one() =>
        Assert.Equal(1, Draft.After(Draft.Revise(Editor(Kbt), newText)).Revision);

    [Fact]
    public void editing_a_published_update_creates_a_new_revision() =>
        Assert.Equal((2, Noon.AddHours(1)), (revised.Revision, revised.Revised));

    [Fact]
    public void a_revision_keeps_the_publication_time() => Assert.Equal(Published.Published, revised.Published);

    [Fact]
    public void a_new_text_keeps_the_update_in_its_feeds() => Assert.True(revised.Feeds.SetEquals(Published.Feeds));

    [Fact]
    public void fields_omitted_from_a_change_are_kept() =>
        Assert.Equal(Published.Hashes with { Texts = revised.Hashes.Texts }, revised.Hashes);

    [Fact]
    public void revising_a_published_or_scheduled_update_needs_the_publish_scope()
    {
        var writer = Editor(Kbt) with { Scopes = ["updates.write"] };
        var scheduled = Draft.After(Draft.Schedule(Editor(Kbt), new(Noon.AddDays(1), null), NothingMissing, Noon));
        Assert.Null(Draft.Revise(writer, newText).Refusal);
        Assert.All([Published, scheduled], it =>
            Assert.Equal(UpdateRefusals.PublishOutOfScope, it.Revise(writer, newText).Refusal)
        );
        Assert.Equal("so", OutcomeCode(Published.Revise(writer, NoChange)));
        Assert.Null(Published.Revise(writer with { Scopes = ["updates.write", "updates.publish"] }, newText).Refusal);
    }

    [Fact]
    public void repeating_the_current_text_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(revised.Revise(Editor(Kbt), newText, Noon.AddDays(1))));

    [Fact]
    public void an_empty_change_records_no_event() =>
        Assert.Equal("so", OutcomeCode(Published.Revise(Editor(Kbt), NoChange)));

    [Fact]
    public void a_tag_alone_is_a_new_revision() =>
        Assert.Equal(2, Published.After(Published.Revise(Editor(Kbt), NoChange with { Tags = ["nytt"] })).Revision);

    [Fact]
    public void a_new_topic_moves_the_update_to_that_topics_feed()
    {
        var moved = Published.After(Published.Revise(Editor(Kbt), NoChange with { Topics = ["meaning"] }));
        Assert.Equal(
            ["topics/meaning"],
            moved.Feeds.Select(it => it.Value).Where(it => it.StartsWith("topics/", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void a_change_can_invite_more_centres() =>
        Assert.Equal(
            [Varres, Bikuben],
            Published
                .After(Published.Revise(Editor(Kbt), NoChange with { Invite = [Bikuben] }))
                .CoPublisherConsents.Select(it => it.Id)
        );

    [Fact]
    public void inviting_a_centre_changes_a_drafts_state_to_inviting() =>
        Assert.Equal(
            UpdateState.Inviting,
            Draft.After(Draft.Revise(Editor(Kbt), NoChange with { Invite = [Varres] })).State
        );

    [Fact]
    public void inviting_a_centre_that_already_accepted_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Accepted.Revise(Editor(Kbt), NoChange with { Invite = [Varres] })));

    [Fact]
    public void inviting_a_centre_that_declined_changes_nothing()
    {
        var declined = Published.After(Published.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Decline));
        Assert.Equal("so", OutcomeCode(declined.Revise(Editor(Kbt), NoChange with { Invite = [Varres] })));
    }

    [Fact]
    public void a_new_text_and_an_invitation_in_one_change_are_both_applied()
    {
        var both = Published.After(Published.Revise(Editor(Kbt), newText with { Invite = [Bikuben] }));
        Assert.Equal((2, 2), (both.Revision, both.CoPublisherConsents.Length));
    }

    [Fact]
    public void a_change_that_invites_the_owner_is_refused() =>
        Assert.Equal(
            UpdateRefusals.OwnerInvited,
            Published.Revise(Editor(Kbt), NoChange with { Invite = [Kbt] }).Refusal
        );

    [Fact]
    public void a_change_that_removes_all_texts_is_refused() =>
        Assert.Equal(
            UpdateRefusals.NoText,
            Published.Revise(Editor(Kbt), NoChange with { Texts = ImmutableArray<UpdateText>.Empty }).Refusal
        );

    [Fact]
    public void a_change_with_an_unknown_topic_is_refused() =>
        Assert.Equal(
            UpdateRefusals.UnknownTopic,
            Published.Revise(Editor(Kbt), NoChange with { Topics = ["luck"] }).Refusal
        );

    [Fact]
    public void a_withdrawn_update_cannot_be_revised() =>
        Assert.Equal(UpdateRefusals.IsWithdrawn, Withdrawn.Revise(Editor(Kbt), newText).Refusal);
}
