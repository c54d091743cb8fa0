namespace NetworkBackend.Consultations;

/// <summary>Proposed changes to the text of a response.</summary>
[Alias("consultation-amendments")]
public interface IConsultationAmendments : IGrainWithStringKey
{
    /// <summary>Proposes an amendment to one version of a section.</summary>
    [Alias("propose-amendment")]
    Task<Outcome<AmendmentWithDiff>> ProposeAmendment(
        Command command,
        int section,
        ProposedAmendment amendment,
        CancellationToken cancellation
    );

    /// <summary>
    /// Proposes one amendment for each paragraph that an edit changes, in one transaction. An amendment that the
    /// caller's organisation has open already is not proposed again.
    /// </summary>
    /// <returns>All amendments that the edit consists of; none if it changes nothing.</returns>
    [Alias("propose-edit")]
    Task<Outcome<ImmutableArray<ProposedAmendment>>> ProposeEdit(
        Command command,
        ProposedEdit edit,
        CancellationToken cancellation
    );

    /// <summary>Gives an open amendment an explanation, or replaces it. For its author's organisation.</summary>
    [Alias("explain-amendment")]
    Task<Outcome<AmendmentWithDiff>> ExplainAmendment(
        Command command,
        AmendmentExplanation explanation,
        CancellationToken cancellation
    );

    /// <summary>Withdraws an open amendment. For its author's organisation. Idempotent.</summary>
    [Alias("withdraw-amendment")]
    Task<Outcome<AmendmentWithDiff>> WithdrawAmendment(
        Command command,
        AmendmentWithdrawal withdrawal,
        CancellationToken cancellation
    );

    /// <summary>
    /// Proposes an amendment that collides again, as a new one on version <paramref name="basedOn"/> of its section,
    /// and closes the old one. For the organisation that proposed it.
    /// </summary>
    [Alias("renew-amendment")]
    Task<Outcome<AmendmentWithDiff>> RenewAmendment(
        Command command,
        int id,
        int basedOn,
        CancellationToken cancellation
    );

    /// <summary>
    /// Accepts an amendment, and merges it into the current text or takes the caller's own wording. If the same
    /// sentence was changed, a merge gives <c>amendment.collides</c> and nothing is overwritten. Refused if the section
    /// has changed since the version on which the caller saw the result.
    /// </summary>
    [Alias("accept-amendment")]
    Task<Outcome<AmendmentWithDiff>> AcceptAmendment(
        Command command,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    );

    /// <summary>Rejects an amendment, with a reason.</summary>
    [Alias("reject-amendment")]
    Task<Outcome<AmendmentWithDiff>> RejectAmendment(
        Command command,
        int id,
        string reason,
        CancellationToken cancellation
    );

    /// <summary>Returns an amendment with its changes.</summary>
    [Alias("amendment")]
    Task<Outcome<AmendmentWithDiff>> GetAmendment(Caller by, int id, CancellationToken cancellation);

    /// <summary>Returns amendments after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("amendments")]
    Task<Outcome<ImmutableArray<AmendmentView>>> ListAmendments(
        Caller by,
        AmendmentState? state,
        int after,
        int limit,
        CancellationToken cancellation
    );
}
