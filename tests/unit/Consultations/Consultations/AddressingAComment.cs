using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class AddressingAComment
{
    private static readonly Consultation draft = Begin(TwoOfThree, leadFinishes: true);

    [Theory]
    [InlineData(true, false, "response.discussion response.reading"), InlineData(true, true, "response.discussion")]
    [InlineData(false, false, "response.discussion"), InlineData(false, true, "")]
    public void only_a_comment_from_an_earlier_release_hides_the_draft_and_ends_with_the_deadline(
        bool isNew,
        bool isLate,
        string tasks
    )
    {
        var jointText = isLate ? draft.With(new ConsultationClosed(AtDeadline: true)) : draft;
        PartyDiscussion asked = new([new(Section: 1, Kbt, Number: 7) { IsIndependent = isNew }], HasReplied: false);

        var steps = ResponseTasks.ForParty(jointText, Varres, asked, Noon);

        Assert.Equal(tasks, string.Join(' ', steps.Select(it => it.Type)));
    }

    [Fact]
    public void an_erased_comment_waits_for_nobody()
    {
        CommentRow first = new(Id: 1, Section: 1, Thread: 1, Stored: "first", Author: Varres, Version: 5);
        var second = first with { Id = 2, Stored = "second", Version = 6 };

        Assert.Equal([1, 2], WaitingAfterErasing());
        Assert.Equal([2], WaitingAfterErasing("first"));
        Assert.Empty(WaitingAfterErasing("first", "second"));

        int[] WaitingAfterErasing(params ImmutableArray<string> hashes)
        {
            ResponseRedacted erasure = new(ResponsePart.Comment, 1, Version: null, Centre: null, hashes, "Et navn");
            var thread = CommentThread.Of(draft.With(erasure).Response, [first, second]);
            return [.. thread.FindAwaitedParties().Select(it => it.Key)];
        }
    }

    [Fact]
    public void a_comment_is_refused_if_a_shown_recipient_has_left()
    {
        CommentThread thread = new(draft.Response, Section: 1, new() { Amendment = 1, Author = Varres }, Comments: []);
        NewComment comment = new(Section: 1, Thread: null, "Hvorfor?") { Amendment = 1, ShownRecipients = [Varres] };

        Assert.Equal("yes", Decide(draft));
        Assert.Equal("comment.recipients_changed", Decide(draft.With(new PartyLeft(Varres))));

        string Decide(Consultation jointText)
        {
            CommentDecisions decisions = new(jointText, Editor(Kbt), Noon);
            return OutcomeCode(decisions.AddComment(comment, StoredTextFactory.ToSalted(comment.Text), thread));
        }
    }
}
