namespace NetworkBackend.Consultations;

/// <summary>What is known about single amendments and comments beside their rows, by their numbers.</summary>
internal sealed record DiscussionFacts
{
    public static DiscussionFacts None { get; } = new();

    /// <summary>The hash of each amendment's latest explanation.</summary>
    public ImmutableDictionary<int, string> Explanations { get; init; } = [];

    /// <inheritdoc cref="AmendmentAccepted.RewordedIn"/>
    public ImmutableDictionary<int, int> RewordedIn { get; init; } = [];

    public ImmutableHashSet<int> Withdrawn { get; init; } = [];

    /// <summary>The last comment without <see cref="Commented.HasOwnMail"/>; 0 if there is none.</summary>
    public int LastCommentWithSharedMail { get; init; }

    public DiscussionFacts With(ConsultationEvent change) =>
        change switch
        {
            AmendmentExplained explained => this with
            {
                Explanations = Explanations.SetItem(explained.Id, explained.Stored),
            },
            AmendmentAccepted { RewordedIn: { } version } accepted => this with
            {
                RewordedIn = RewordedIn.SetItem(accepted.Id, version),
            },
            AmendmentWithdrawn withdrawn => this with { Withdrawn = Withdrawn.Add(withdrawn.Id) },
            Commented { HasOwnMail: false } commented => this with { LastCommentWithSharedMail = commented.Id },
            _ => this,
        };
}
