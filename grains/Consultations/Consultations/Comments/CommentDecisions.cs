using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>Decides comments, the lead's messages to all, and the end of their wait.</summary>
internal sealed class CommentDecisions(Consultation jointText, Caller by, DateTimeOffset now)
{
    private JointResponse Response => jointText.Response;

    private ResponseWorkContext Work => jointText.WorkContextFor(by, now);

    /// <param name="text">The request's normalised text.</param>
    /// <param name="found">The thread that it joins or begins, or why its place does not exist.</param>
    public Decision<ConsultationEvent> AddComment(NewComment request, StoredText text, Outcome<CommentThread> found)
    {
        var plain = Response
            .Comment(Work, request.Section, request.Thread, text.Body, text.Hash)
            .WithFallbackRefusal(CheckRequest(request) ?? found.Refusal);
        if (plain.Events is not [Commented commented])
        {
            return plain;
        }

        var thread = found.Value! with { Response = Response };
        commented = commented with { To = [], ReadVersion = request.ReadVersion };
        var decision = thread.Subject is { IsMessage: true }
            ? ReplyToMessage(commented)
            : AddToThread(commented, thread, request.ResolvesThread);
        return decision.WithFallbackRefusal(CheckShownRecipients(request, thread));
    }

    /// <param name="replied">The parties that have replied to the current draft.</param>
    public Decision<ConsultationEvent> WriteToAll(
        NewComment request,
        StoredText text,
        IEnumerable<OrganisationId> replied
    )
    {
        var asked = request.IsPartOfRequest ? FindAskedParties(replied) : [];
        return (CheckCanWriteToAll() ?? CheckRequest(request)) switch
        {
            { } refusal => refusal,
            _ when !Response.IsCurrentSection(request.Section) => ConsultationRefusals.NoSection,
            _ when string.IsNullOrWhiteSpace(text.Body) => ConsultationRefusals.NoComment,
            _ => new Commented(Response.Comments + 1, request.Section, Thread: null, text.Hash)
            {
                HasOwnMail = true,
                Subject = new() { IsMessage = true, Author = Response.Lead },
                To = [.. Response.Centres.Remove(Response.Lead).Except(asked)],
            },
        };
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

    /// <summary>A message changes no text, so it can also be sent while a plan takes no comments.</summary>
    public Refusal? CheckCanWriteToAll() =>
        Response.CheckIsLead(by)
        ?? Work.ClosedRefusal
        ?? (Response.IsUnderWay ? null : ConsultationRefusals.NotUnderWay);

    public Decision<ConsultationEvent> Dismiss(CommentDismissal request) =>
        Response.CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(request.Party) => ConsultationRefusals.NotYourReply,
            _ when !Response.Centres.Contains(request.Party) => ConsultationRefusals.NotAParty,
            _ when request.Comment < 1 || request.Comment > Response.Comments => ConsultationRefusals.NoThread,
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
        if (thread is { Subject.IsMessage: true })
        {
            return Response.ResolveThread(Work, number).WithFallbackRefusal(Response.CheckIsLead(by));
        }

        var awaited = thread?.FindAwaitedParties().SelectMany(it => it) ?? [];
        var unread = awaited.Union(lastRecipients).ToImmutableArray();
        var asked = thread?.Subject is null ? lastRecipients : unread;
        var decision = Response.ResolveThread(
            Work with
            {
                DiscussionAuthors = [.. thread?.Authors ?? [], .. asked],
            },
            number
        );
        if (decision.Events is not [ThreadResolved { Notice: { } notice } resolved])
        {
            return decision;
        }

        return resolved with
        {
            Notice = notice with { WithUnreadComments = [.. notice.To.Intersect(unread)] },
        };
    }

    private Decision<ConsultationEvent> AddToThread(Commented comment, CommentThread thread, bool resolves)
    {
        var recipients = thread.RecipientsOfNext(by.Organisation);

        // The lead is not recorded, so that what waits for it passes to the next lead.
        Decision<ConsultationEvent> added = comment with
        {
            Subject = comment.Thread is null ? thread.Subject : null,
            To = thread.Subject is null ? [] : recipients.Remove(Response.Lead),
        };
        return resolves && comment.Thread is { } number ? added.Then(_ => Resolve(number, thread, recipients)) : added;
    }

    private Decision<ConsultationEvent> ReplyToMessage(Commented reply)
    {
        Decision<ConsultationEvent> begun = reply with
        {
            Thread = null,
            Subject = new() { IsReplyToMessage = true },
        };
        return by.Organisation is { } party && Response.Threads.MessageUnreadBy(party) == reply.Thread
            ? begun.Then(_ => new CommentDismissed(reply.Thread!.Value, party))
            : begun;
    }

    /// <summary>The parties whose task to sign, read or write leads them to the message anyway.</summary>
    private IEnumerable<OrganisationId> FindAskedParties(IEnumerable<OrganisationId> replied)
    {
        var pending = Response.PartiesWithPendingVerdict.Except(Response.MissedDeadline);
        return Response switch
        {
            { AcceptsVerdicts: true } => pending,
            { AsksForFeedback: true } => pending.Except(replied),
            { HasText: false } => Response.CurrentSections.SelectMany(it => it.Contributors),
            _ => [],
        };
    }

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
            request.IsToAll,
        ];
        var isAmbiguous = places.Count(it => it) > 1 || request is { IsPartOfRequest: true, IsToAll: false };
        return isAmbiguous ? ConsultationRefusals.SeveralPlaces : CommandTextFields.Comment.Check(request.Text);
    }
}
