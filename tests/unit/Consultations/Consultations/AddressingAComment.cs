using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class AddressingAComment
{
    private static readonly Consultation draft = Begin(TwoOfThree);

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
    public void a_comment_to_an_outsider_or_to_a_party_in_a_reply_is_refused()
    {
        NewComment comment = new(Section: 1, Thread: null, "Hvorfor?") { Addressee = Varres };
        var discussed = draft.After(draft.Comment(Editor(Kbt), comment));

        Assert.Equal("response.not_a_party", Decide(comment with { Addressee = Sagatun }));
        Assert.Equal("comment.several_places", Decide(comment with { Thread = 1 }));

        string Decide(NewComment request) => OutcomeCode(discussed.Comment(Editor(Kbt), request));
    }

    [Fact]
    public void a_reopened_thread_waits_only_for_the_recipients_of_its_new_comments()
    {
        Commented question = new(Id: 1, Section: 1, Thread: null, "first") { HasOwnMail = true, To = [Bikuben] };
        var reply = question with { Id = 2, Thread = 1, To = [Varres], ReopensThread = true };
        CommentRow first = new(Id: 1, Section: 1, Thread: 1, Stored: "first", Author: Kbt, Version: 5);

        var thread = CommentThread.Of(draft.With([question, reply]).Response, [first, first with { Id = 2 }]);

        Assert.Empty(thread.WaitingFor(Bikuben));
        Assert.Equal(2, Assert.Single(thread.WaitingFor(Varres)).Id);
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
