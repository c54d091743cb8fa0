using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>What a thread is about, unless that is its whole section. It holds none of the text's words.</summary>
internal sealed record ThreadSubject
{
    /// <summary>The start of its paragraph, or of its amendment's, when the thread began.</summary>
    public ParagraphPosition? Paragraph { get; init; }

    public int? Amendment { get; init; }

    /// <summary>The author of the amendment, or the lead that sent the message.</summary>
    public OrganisationId? Author { get; init; }

    public bool IsMessage { get; init; }

    public bool IsReplyToMessage { get; init; }

    /// <inheritdoc cref="NewComment.Addressee"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? Addressee { get; init; }
}

/// <summary>The subjects and recipients of comments, and who has dealt with them, by their numbers.</summary>
internal sealed record ThreadFacts
{
    public static ThreadFacts None { get; } = new();

    public ImmutableDictionary<int, ThreadSubject> Subjects { get; init; } = [];

    /// <summary>Each <see cref="Commented.To"/> that is not empty.</summary>
    public ImmutableDictionary<int, ImmutableArray<OrganisationId>> Recipients { get; init; } = [];

    public ImmutableDictionary<int, ImmutableArray<OrganisationId>> DismissedBy { get; init; } = [];

    /// <summary>For each decided amendment with a thread: the last comment before the decision.</summary>
    public ImmutableDictionary<int, int> LastCommentAtDecision { get; init; } = [];

    /// <summary>The replies that opened a resolved thread again.</summary>
    public ImmutableHashSet<int> Reopenings { get; init; } = [];

    /// <summary>The message that stands above the letter.</summary>
    public int? CurrentMessage { get; init; }

    /// <summary>The last comment without <see cref="Commented.To"/>; 0 if there is none.</summary>
    public int LastCommentWithoutRecipients { get; init; }

    /// <summary>The last comment without <see cref="Commented.HasOwnMail"/>; 0 if there is none.</summary>
    public int LastCommentWithSharedMail { get; init; }

    public ThreadSubject? SubjectOf(int? thread) => thread is { } id ? Subjects.GetValueOrDefault(id) : null;

    public ImmutableArray<OrganisationId> RecipientsOf(int comment) => Recipients.GetValueOrDefault(comment, []);

    public bool HasDismissed(OrganisationId party, int comment) =>
        DismissedBy.GetValueOrDefault(comment, []).Contains(party);

    public int? MessageUnreadBy(OrganisationId party) =>
        CurrentMessage is { } id && RecipientsOf(id).Contains(party) && !HasDismissed(party, id) ? id : null;

    public ThreadFacts With(ConsultationEvent change, int lastComment) =>
        change switch
        {
            Commented { HasOwnMail: false } commented => With(commented) with
            {
                LastCommentWithSharedMail = commented.Id,
            },
            Commented commented => With(commented),
            CommentDismissed dismissed => With(dismissed),
            AmendmentAccepted accepted => WithDecision(accepted.Id, lastComment),
            AmendmentRejected rejected => WithDecision(rejected.Id, lastComment),
            _ when EndsMessage(change) => this with { CurrentMessage = null },
            _ => this,
        };

    private ThreadFacts With(Commented comment)
    {
        if (comment.To is not { } recipients)
        {
            return this with { LastCommentWithoutRecipients = comment.Id };
        }

        return this with
        {
            Subjects = comment.Subject is null ? Subjects : Subjects.SetItem(comment.Id, comment.Subject),
            Recipients = recipients.IsEmpty ? Recipients : Recipients.SetItem(comment.Id, recipients),
            Reopenings = comment.ReopensThread ? Reopenings.Add(comment.Id) : Reopenings,
            CurrentMessage = comment.Subject is { IsMessage: true } ? comment.Id : CurrentMessage,
        };
    }

    private ThreadFacts With(CommentDismissed dismissed)
    {
        var parties = DismissedBy.GetValueOrDefault(dismissed.Id, []).Add(dismissed.Party);
        return this with { DismissedBy = DismissedBy.SetItem(dismissed.Id, parties) };
    }

    private ThreadFacts WithDecision(int amendment, int lastComment)
    {
        if (Subjects.Values.All(it => it.Amendment != amendment))
        {
            return this;
        }

        return this with
        {
            LastCommentAtDecision = LastCommentAtDecision.SetItem(amendment, lastComment),
        };
    }

    private bool EndsMessage(ConsultationEvent change) =>
        change switch
        {
            SigningBegun or ResponseReopened or ReplyDateSet { RequestsFeedback: true } => true,
            ResponseSubmitted or ResponseAbandoned => true,
            ThreadResolved resolved => resolved.Id == CurrentMessage,
            ResponseRedacted { Part: ResponsePart.Comment } erased => erased.Number == CurrentMessage,
            _ => false,
        };
}
