namespace NetworkBackend.Consultations;

/// <summary>Reads threads with their places and recipients, as of one state. It serves one request.</summary>
internal sealed class ThreadReader(
    IReadModel readModel,
    ResponseTexts texts,
    AmendmentReviews reviews,
    ConsultationId id,
    Consultation jointText
)
{
    private readonly ParagraphFinder _paragraphs = new(readModel, texts, id, jointText.Response);

    private JointResponse Response => jointText.Response;

    public async Task<CommentThread?> FindThread(int number, CancellationToken cancellation)
    {
        var threads = await CommentRow.ReadThreads(readModel, id, Response, (number, number), cancellation);
        return threads.SingleOrDefault();
    }

    public async Task<CommentAudience> FindAudience(Caller by, NewComment comment, CancellationToken cancellation)
    {
        if (!comment.IsToAll)
        {
            return new CommentAudience.OneThread(await FindThreadFor(by, comment, cancellation));
        }

        var contributions = await Contributions.Read(readModel, id, Response, cancellation);
        var replied = Response.Parties.RemoveAll(it => contributions.ReplyOf(it) == FeedbackReply.Pending);
        return new CommentAudience.AllParties(replied);
    }

    /// <summary>The thread that a comment would join or begin.</summary>
    public async Task<Outcome<CommentThread>> FindThreadFor(
        Caller by,
        NewComment comment,
        CancellationToken cancellation
    )
    {
        if (jointText.CheckCanReadSection(by, comment.Section) is { } refusal)
        {
            return refusal;
        }

        // A reply to a thread that does not exist is refused when its row is written.
        CommentThread thread = new(Response, comment.Section, Subject: null, Comments: []);
        if (comment.Thread is { } number)
        {
            thread = await FindThread(number, cancellation) ?? thread;
        }
        else if (comment.Addressee is { } addressee)
        {
            return thread with { Subject = new() { Addressee = addressee } };
        }
        else if (comment.Amendment is { } amendment)
        {
            var subject = await FindAmendment(by, comment.Section, amendment, cancellation);
            return subject.Select(it => thread with { Subject = it });
        }
        else if (comment.Paragraph is { } paragraph)
        {
            var start = await _paragraphs.FindStart(comment.Section, paragraph, cancellation);
            if (!start.Succeeded)
            {
                return start.Refusal;
            }

            thread = thread with { Subject = new() { Paragraph = start.Value } };
        }

        if (thread.Subject is not { Paragraph: not null, Amendment: null })
        {
            return thread;
        }

        var open = await reviews.Read(id, by, it => it.State == AmendmentState.Open, cancellation);
        return await _paragraphs.AddSuggesters(thread, open, cancellation);
    }

    public async Task<CommentPreview> Preview(Caller by, CommentThread thread, CancellationToken cancellation)
    {
        var (paragraph, _) = await _paragraphs.Follow(thread, cancellation);
        return new(paragraph, thread.RecipientsOfNext(by.Organisation));
    }

    /// <summary>The comment must exist.</summary>
    public async Task<CommentView> ReadComment(int number, CancellationToken cancellation)
    {
        var sections = await readModel.Query(
            $"SELECT section FROM response_comment WHERE consultation = {id.Value} AND id = {(long)number}",
            row => (int)row.Long("section"),
            cancellation
        );
        var comments = await ListComments(sections.Single(), after: number - 1, limit: 1, cancellation);
        return comments.Single();
    }

    public async Task<ImmutableArray<CommentView>> ListComments(
        int section,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var page = await readModel.Query(
            $"""
            SELECT id, COALESCE(thread, id) AS thread FROM response_comment
            WHERE consultation = {id.Value} AND section = {(long)section} AND id > {(long)after} ORDER BY id LIMIT {(long)limit}
            """,
            row => (Id: (int)row.Long("id"), Thread: row.Long("thread")),
            cancellation
        );
        if (page.IsEmpty)
        {
            return [];
        }

        var numbers = (page.Min(it => it.Thread), page.Max(it => it.Thread));
        var threads = await CommentRow.ReadThreads(readModel, id, Response, numbers, cancellation);
        var wanted = page.Select(it => it.Id).ToHashSet();
        var views = await BuildViews(threads, it => wanted.Contains(it.Id), cancellation);
        return [.. views.OrderBy(it => it.Id)];
    }

    public async Task<DiscussionView> ReadDiscussion(Caller by, DateTimeOffset now, CancellationToken cancellation)
    {
        var threads = await CommentRow.ReadThreads(readModel, id, Response, (1, Response.CommentCount), cancellation);
        var discussed = threads.Where(it => it.IsOpen).Select(it => it.Subject?.Amendment).ToHashSet();
        var amendments = await reviews.Read(id, by, it => IsShown(it) || discussed.Contains(it.Id), cancellation);
        var comments = await BuildViews(threads, _ => true, cancellation);
        var commentsByThread = comments.ToLookup(it => it.Thread ?? it.Id);
        var canDiscuss = Response.CheckCanDiscuss(jointText.WorkContextFor(by, now)) is null;
        CommentDecisions decisions = new(jointText, by, now);
        List<ThreadView> views = [];
        foreach (var thread in threads)
        {
            var first = thread.Comments[0];
            var isCallers = by.MayEditFor(Response.Lead) || first.Author == by.Organisation;
            var withSuggesters = await _paragraphs.AddSuggesters(thread, amendments, cancellation);
            ThreadView view = new(
                thread.Section,
                [.. commentsByThread[first.Id]],
                CanReply: canDiscuss && thread.IsOpen,
                withSuggesters.RecipientsOfNext(by.Organisation),
                amendments.FirstOrDefault(it => it.Amendment.Id == thread.Subject?.Amendment && thread.IsOpen)
            )
            {
                CanReopen = canDiscuss && thread is { IsResolved: true, TakesReplies: true },
                IsCallersToResolve = isCallers && !thread.IsResolved && decisions.CheckCanResolve(first.Id) is null,
            };
            views.Add(view);
        }

        return new(
            [.. amendments.Where(it => IsShown(it.Amendment))],
            [.. views],
            [.. Response.CurrentSections.Select(it => FindRecipients(by, it.Number))],
            CanWriteToAll: decisions.CheckCanWriteToAll() is null
        );

        bool IsShown(AmendmentView amendment) => AmendmentReviews.IsShown(amendment, Response, by);
    }

    private SectionRecipients FindRecipients(Caller by, int section)
    {
        CommentThread thread = new(Response, section, Subject: null, Comments: []);
        return new(section, thread.RecipientsOfNext(by.Organisation));
    }

    private async Task<Outcome<ThreadSubject>> FindAmendment(
        Caller by,
        int section,
        int number,
        CancellationToken cancellation
    )
    {
        if (await reviews.Read(id, by, it => it.Id == number, cancellation) is not [var reviewed])
        {
            return ConsultationRefusals.NoAmendment;
        }

        var amendment = reviewed.Amendment;
        if (amendment.Section != section)
        {
            return ConsultationRefusals.AmendmentInOtherSection;
        }

        var changesCurrentText =
            amendment.State == AmendmentState.Open && reviewed.Result?.Before != reviewed.Result?.After;
        ParagraphPosition position =
            changesCurrentText || reviewed.Conflict is { Passages.IsEmpty: false }
                ? new(Response.Sections[section - 1].Version, reviewed.Offset)
                : new(amendment.Amendment.BasedOn, amendment.Amendment.From);
        var start = await _paragraphs.FindStart(section, position, cancellation);
        return new ThreadSubject
        {
            Amendment = number,
            Author = amendment.Organisation,
            Paragraph = start.Value,
        };
    }

    private async Task<List<CommentView>> BuildViews(
        List<CommentThread> threads,
        Func<CommentRow, bool> isWanted,
        CancellationToken cancellation
    )
    {
        var hashes = threads.SelectMany(it => it.Comments).Where(isWanted).Select(it => it.Stored).Distinct();
        var bodies = await texts.ReadTexts([.. hashes], cancellation);
        List<CommentView> views = [];
        foreach (var thread in threads.Where(it => it.Comments.Any(isWanted)))
        {
            var awaited = thread.FindAwaitedParties();
            var takesAnswers = Response.IsUnderWay || thread.Subject is { IsMessage: true };
            foreach (var row in thread.Comments.Where(isWanted))
            {
                CommentView view = new(
                    row.Id,
                    row.Thread,
                    bodies[row.Stored],
                    row.At,
                    row.Person,
                    row.Author,
                    row.Resolved
                )
                {
                    WaitsFor = takesAnswers ? [.. awaited[row.Id]] : [],
                };
                views.Add(row.Id == row.Thread ? await AsFirstOf(thread, view, cancellation) : view);
            }
        }

        return views;
    }

    private async Task<CommentView> AsFirstOf(CommentThread thread, CommentView view, CancellationToken cancellation)
    {
        var (paragraph, quotation) = await _paragraphs.Follow(thread, cancellation);
        return view with
        {
            Thread = null,
            Amendment = thread.Subject?.Amendment,
            Paragraph = paragraph,
            Quotation = quotation,
            Addressee = thread.Subject?.Addressee,
            IsToAll = thread.Subject is { IsMessage: true },
            IsCurrentMessage = view.Id == Response.Threads.CurrentMessage,
        };
    }
}
