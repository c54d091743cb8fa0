namespace NetworkBackend.Consultations;

/// <summary>What the parties of a joint text are told of.</summary>
public enum PartyChangeKind
{
    /// <summary>The lead added a party.</summary>
    Added,

    Left,

    /// <summary>A party became the lead.</summary>
    Leads,

    /// <summary>The abandoned text was reopened.</summary>
    Resumed,

    /// <summary>The oral hearing got a new time.</summary>
    HearingMoved,

    /// <summary>The issuer cancelled the hearing.</summary>
    HearingCancelled,

    /// <summary>The issuer holds the cancelled hearing after all.</summary>
    HearingReinstated,

    /// <summary>The text was sent, or for an op-ed, printed.</summary>
    Sent,

    /// <summary>The lead or the quorum rule gave the text up.</summary>
    GivenUp,

    /// <summary>A party accepted the recipient's amendment.</summary>
    AmendmentAccepted,

    /// <summary>A party rejected the recipient's amendment.</summary>
    AmendmentRejected,

    /// <summary>A party resolved a thread in which the recipient has written.</summary>
    ThreadResolved,

    /// <summary>A party said no to the recipient's text.</summary>
    Declined,

    /// <summary>A party signed the recipient's text with a reservation.</summary>
    SignedWithReservation,

    /// <summary>The lead or an operator erased the words of the recipient's reservation or no.</summary>
    StatementErased,
}

/// <summary>A change that the parties of a joint text are told of.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Party">The party that it happened to, or that answered; the lead, if it happened to all.</param>
[GenerateSerializer, Immutable, Alias("party-change")]
public sealed partial record PartyChange(PartyChangeKind Kind, OrganisationId Party)
{
    /// <summary>True if it answers the recipient's amendment or comment.</summary>
    public bool IsDecision() =>
        Kind
            is PartyChangeKind.AmendmentAccepted
                or PartyChangeKind.AmendmentRejected
                or PartyChangeKind.ThreadResolved;
}
