using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>Decides comments, the lead's messages to all, and the end of their wait.</summary>
internal sealed class CommentDecisions(Consultation jointText, Caller by, DateTimeOffset now)
{
    private JointResponse Response => jointText.Response;

    private ResponseWorkContext Work => jointText.WorkContextFor(by, now);

    private int NextNumber => Response.CommentCount + 1;

    /// <param name="text">The request's normalised text.</param>
    public Decision<ConsultationEvent> AddCommentForAudience(
        NewComment request,
        StoredText text,
        CommentAudience audience
    ) =>
        audience switch
        {
            CommentAudience.OneThread thread => AddComment(request, text, thread.Found),
            CommentAudience.AllParties all => WriteToAll(request, text, all.Replied),
            _ => throw new ArgumentOutOfRangeException(nameof(audience)),
        };

    /// <param name="found">The thread that it joins or begins, or why its place does not exist.</param>
    public Decision<ConsultationEvent> AddComment(NewComment request, StoredText text, Outcome<CommentThread> found)
    {
        var refusal = CheckCanComment(request, text) ?? CheckRequest(request) ?? found.Refusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var thread = found.Value! with { Response = Response };
        var decision = thread.Subject is { IsMessage: true }
            ? ReplyToMessage(request, text)
            : AddToThread(request, text, thread);
        return decision
            .WithFallbackRefusal(CheckAddressee(request) ?? CheckShownRecipients(request, thread))
            .Storing(text);
    }

    /// <param name="replied">The parties that have replied to the current draft.</param>
    public Decision<ConsultationEvent> WriteToAll(
        NewComment request,
        StoredText text,
        IEnumerable<OrganisationId> replied
    )
    {
        var asked = request.IsPartOfRequest ? FindAskedParties(replied) : [];
        Decision<ConsultationEvent> decision = (CheckCanWriteToAll() ?? CheckRequest(request)) switch
        {
            { } refusal => refusal,
            _ when !Response.IsCurrentSection(request.Section) => ConsultationRefusals.NoSection,
            _ when string.IsNullOrWhiteSpace(text.Body) => ConsultationRefusals.NoComment,
            _ => new Commented(NextNumber, request.Section, Thread: null, text.Hash)
            {
                HasOwnMail = true,
                Subject = new() { IsMessage = true, Author = Response.Lead },
                To = [.. Response.Parties.Remove(Response.Lead).Except(asked)],
            },
        };
        return decision.Storing(text);
    }

    /// <summary>Completes a request. If a colleague has just made it, the message is news of its own.</summary>
    /// <param name="events">The request's events.</param>
    /// <param name="text">Null if it has no message.</param>
    public Decision<ConsultationEvent> WriteToAllAfter(ImmutableArray<ConsultationEvent> events, StoredText? text)
    {
        var hasAsked = events.Any(it => it is ResponseBegun or SigningBegun);
        if (text is null || !(hasAsked || Response.AcceptsVerdicts))
        {
            return Decision.AlreadySo;
        }

        var after = jointText.With(events);
        var section = after.Response.CurrentSections.Select(it => it.Number).FirstOrDefault();
        NewComment message = new(section, Thread: null, text.Body.TrimEnd())
        {
            IsToAll = true,
            IsPartOfRequest = hasAsked,
        };
        return new CommentDecisions(after, by, now).WriteToAll(message, text, replied: []);
    }

    public Refusal? CheckCanWriteToAll() =>
        Response.CheckIsLead(by)
        ?? Work.ClosedRefusal
        ?? (Response.IsUnderWay ? null : ConsultationRefusals.NotUnderWay);

    public Decision<ConsultationEvent> Dismiss(CommentDismissal request) =>
        Response.CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(request.Party) => ConsultationRefusals.NotYourReply,
            _ when !Response.Parties.Contains(request.Party) => ConsultationRefusals.NotAParty,
            _ when request.Comment < 1 || request.Comment > Response.CommentCount => ConsultationRefusals.NoThread,
            _ when Response.Threads.HasDismissed(request.Party, request.Comment) => Decision.AlreadySo,
            _ => new CommentDismissed(request.Comment, request.Party),
        };

    /// <summary>Those whom the thread has asked lose their task, so they get the notice that its authors get.</summary>
    /// <param name="thread">Null if no thread has that number.</param>
    /// <param name="lastRecipients">The recipients of a comment that is added in the same step.</param>
    public Decision<ConsultationEvent> Resolve(
        int number,
        CommentThread? thread,
        ImmutableArray<OrganisationId> lastRecipients
    )
    {
        var isMessage = thread is { Subject.IsMessage: true };
        var refusal = CheckCanResolve(number) ?? (isMessage ? Response.CheckIsLead(by) : null);
        if (refusal is not null)
        {
            return refusal;
        }

        return new ThreadResolved(number) { Notice = isMessage ? null : NoticeOfEnd(thread, lastRecipients) };
    }

    public Refusal? CheckCanResolve(int number) =>
        (Response.CheckIsPartyEditor(by) ?? Work.ClosedRefusal) switch
        {
            { } refusal => refusal,
            _ when !Response.IsUnderWay => ConsultationRefusals.NotUnderWay,
            _ when number < 1 || number > Response.CommentCount => ConsultationRefusals.NoThread,
            _ => null,
        };

    private DecisionNotice? NoticeOfEnd(CommentThread? thread, ImmutableArray<OrganisationId> lastRecipients)
    {
        var awaited = thread?.FindAwaitedParties().SelectMany(it => it) ?? [];
        var unread = awaited.Union(lastRecipients).ToImmutableArray();
        var asked = thread?.Subject is null ? lastRecipients : unread;
        var notice = Response.DecisionNoticeFor(by, [.. thread?.Authors ?? [], .. asked]);
        return notice is null ? null : notice with { WithUnreadComments = [.. notice.To.Intersect(unread)] };
    }

    private Decision<ConsultationEvent> AddToThread(NewComment request, StoredText text, CommentThread thread)
    {
        var recipients = thread.RecipientsOfNext(by.Organisation);
        Decision<ConsultationEvent> added = new Commented(NextNumber, request.Section, request.Thread, text.Hash)
        {
            HasOwnMail = true,
            Subject = request.Thread is null ? thread.Subject : null,

            // The lead is not recorded, so that what waits for it passes to the next lead.
            To = thread.Subject is null ? [] : recipients.Remove(Response.Lead),
            ReadVersion = request.ReadVersion,
            ReopensThread = thread.IsResolved,
        };
        return request is { ResolvesThread: true, Thread: { } number }
            ? added.Then(_ => Resolve(number, thread, recipients))
            : added;
    }

    private Decision<ConsultationEvent> ReplyToMessage(NewComment request, StoredText text)
    {
        Decision<ConsultationEvent> begun = new Commented(NextNumber, request.Section, Thread: null, text.Hash)
        {
            HasOwnMail = true,
            Subject = new() { IsReplyToMessage = true },
            To = [],
            ReadVersion = request.ReadVersion,
        };
        return by.Organisation is { } party && Response.Threads.MessageUnreadBy(party) == request.Thread
            ? begun.Then(_ => new CommentDismissed(request.Thread!.Value, party))
            : begun;
    }

    /// <summary>The parties whose task to sign, read or write leads them to the message anyway.</summary>
    private IEnumerable<OrganisationId> FindAskedParties(IEnumerable<OrganisationId> replied)
    {
        var pending = Response.PartiesWithPendingVerdict.Except(Response.PartiesThatMissedDeadline);
        return Response switch
        {
            { AcceptsVerdicts: true } => pending,
            { AsksForFeedback: true } => pending.Except(replied),
            { HasText: false } => Response.CurrentSections.SelectMany(it => it.Contributors),
            _ => [],
        };
    }

    private Refusal? CheckCanComment(NewComment request, StoredText text) =>
        Response.CheckCanDiscuss(Work) switch
        {
            { } refusal => refusal,
            _ when !Response.TakesCommentsIn(request.Section, request.Thread) => ConsultationRefusals.NoSection,
            _ when string.IsNullOrWhiteSpace(text.Body) => ConsultationRefusals.NoComment,
            _ when request.Thread > Response.CommentCount => ConsultationRefusals.NoThread,
            _ => null,
        };

    private Refusal? CheckAddressee(NewComment request) =>
        request.Addressee is { } party && !Response.Parties.Contains(party) ? ConsultationRefusals.NotAParty : null;

    private Refusal? CheckShownRecipients(NewComment request, CommentThread thread)
    {
        var missed = request.ShownRecipients.Except(thread.RecipientsOfNext(by.Organisation));
        return missed.Any() ? ConsultationRefusals.RecipientsChanged : null;
    }

    private static Refusal? CheckRequest(NewComment request)
    {
        bool[] places =
        [
            request.Thread is not null,
            request.Amendment is not null,
            request.Paragraph is not null,
            request.Addressee is not null,
            request.IsToAll,
        ];
        var isAmbiguous = places.Count(it => it) > 1 || request is { IsPartOfRequest: true, IsToAll: false };
        return isAmbiguous ? ConsultationRefusals.SeveralPlaces : CommandTextFields.Comment.Check(request.Text);
    }
}
