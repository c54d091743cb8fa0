using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class DeletingADraft
{
    private static readonly Update deletedDraft = Inviting.After(Inviting.DeleteDraft(Editor(Kbt), Noon));

    [Theory]
    [InlineData("owner's editor", "yes", "yes")]
    [InlineData("owner's reader", "role.editor_required", "role.editor_required")]
    [InlineData("invited editor", "update.not_owner", "update.not_owner")]
    [InlineData("other editor", "update.not_found", "update.not_found")]
    [InlineData("public", "update.not_found", "update.not_found")]
    [InlineData("operator", "yes", "yes")]
    public void only_the_owner_or_operator_can_delete_or_restore_a_draft(string caller, string deletes, string restores)
    {
        Assert.Equal(deletes, OutcomeCode(Inviting.DeleteDraft(As(caller), Noon)));
        Assert.Equal(restores, OutcomeCode(deletedDraft.RestoreDraft(As(caller))));
    }

    [Theory]
    [InlineData("published", "update.is_published")]
    [InlineData("withdrawn", "update.is_withdrawn")]
    [InlineData("unknown", "update.not_found")]
    public void a_published_withdrawn_or_unknown_update_cannot_be_deleted(string state, string word) =>
        Assert.Equal(word, OutcomeCode(In(state).DeleteDraft(Editor(Kbt), Noon)));

    [Fact]
    public void deleting_or_restoring_twice_changes_nothing()
    {
        Assert.Equal("so", OutcomeCode(deletedDraft.DeleteDraft(Editor(Kbt), Noon.AddDays(1))));
        Assert.Equal("so", OutcomeCode(Inviting.RestoreDraft(Editor(Kbt))));
    }

    [Fact]
    public void a_deleted_draft_cannot_be_read_published_or_revised()
    {
        Assert.Equal("update.deleted", OutcomeCode(deletedDraft.CheckVisible(Editor(Kbt))));
        Assert.Equal("update.deleted", OutcomeCode(deletedDraft.CheckVisible(Editor(Varres))));
        Assert.Equal("update.not_found", OutcomeCode(deletedDraft.CheckVisible(Editor(Bikuben))));
        Assert.Equal("update.deleted", OutcomeCode(deletedDraft.Publish(Editor(Kbt), NothingMissing, Noon)));
        Assert.Equal("update.deleted", OutcomeCode(deletedDraft.Revise(Editor(Kbt), NoChange)));
    }

    [Fact]
    public void a_restored_draft_keeps_its_invitations_but_not_its_schedule()
    {
        var planned = Inviting.After(Inviting.Schedule(Editor(Kbt), new(Noon.AddDays(1), null), NothingMissing, Noon));
        var deleted = planned.After(planned.DeleteDraft(Editor(Kbt), Noon));
        var back = deleted.After(deleted.RestoreDraft(Editor(Kbt)));
        Assert.Equal((UpdateState.Inviting, null, null), (back.State, back.PublishAt, back.NextDeadline));
        Assert.Equal(Inviting.CoPublisherConsents, back.CoPublisherConsents);
    }

    [Fact]
    public void a_deleted_draft_is_discarded_after_thirty_days_unless_restored()
    {
        Assert.Equal(Noon.AddDays(30), deletedDraft.NextDeadline);
        Assert.Equal("so", OutcomeCode(deletedDraft.WithdrawForErasureWhenDue("r", Noon.AddDays(29))));
        Assert.Equal("yes", OutcomeCode(deletedDraft.WithdrawForErasureWhenDue("r", Noon.AddDays(30))));
        Assert.Equal(
            "so",
            OutcomeCode(
                deletedDraft
                    .After(deletedDraft.RestoreDraft(Editor(Kbt)))
                    .WithdrawForErasureWhenDue("r", Noon.AddDays(30))
            )
        );
    }

    [Fact]
    public void a_discarded_draft_stays_due_until_its_texts_are_erased()
    {
        var withdrawn = deletedDraft.After(deletedDraft.WithdrawForErasureWhenDue("r", Noon.AddDays(30)));
        Assert.Equal((UpdateState.Withdrawn, Noon.AddDays(30)), (withdrawn.State, withdrawn.NextDeadline));

        var erased = withdrawn.After(
            withdrawn.RedactRevision(Editor(Kbt), new(1, [], "r"), withdrawn.Hashes.Texts, Noon.AddDays(30))
        );
        Assert.Null(erased.NextDeadline);
    }
}
