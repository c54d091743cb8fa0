namespace NetworkBackend.Consultations;

/// <summary>Sign-off: asking for and collecting the parties' verdicts.</summary>
[Alias("consultation-signing")]
public interface IConsultationSigning : IGrainWithStringKey
{
    /// <summary>
    /// Confirms findings and asks the parties for their verdicts, in one transaction. While a section has other
    /// findings, only the confirmations are recorded, and it returns <c>response.findings_open</c>. Idempotent.
    /// </summary>
    [Alias("request-signatures")]
    Task<Outcome<ResponseView>> RequestSignatures(
        Command command,
        SigningRequest request,
        CancellationToken cancellation
    );

    /// <summary>Records a centre's verdict on the text that was read. For its leaders. Idempotent.</summary>
    [Alias("give-verdict")]
    Task<Outcome<ResponseView>> GiveVerdict(
        Command command,
        OrganisationId centre,
        GivenVerdict verdict,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the response to drafting, with a reason. Verdicts remain, but a signature lapses when a section changes.
    /// </summary>
    [Alias("return-to-drafting")]
    Task<Outcome<ResponseView>> ReturnToDrafting(Command command, string reason, CancellationToken cancellation);

    /// <summary>Returns what a party has to read before it gives its verdict.</summary>
    [Alias("get-changes-since-reading")]
    Task<Outcome<ChangesSinceReading>> GetChangesSinceReading(
        Caller by,
        OrganisationId party,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares the sections that a centre signed with the current ones, to show why its signature lapsed. Empty while
    /// the signature is valid.
    /// </summary>
    [Alias("difference-since-verdict")]
    Task<Outcome<ImmutableArray<SectionDifference>>> ListDifferencesSinceVerdict(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    );
}
