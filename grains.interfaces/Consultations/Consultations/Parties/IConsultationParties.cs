namespace NetworkBackend.Consultations;

/// <summary>The organisations that take part in a response, lead it and speak for it.</summary>
[Alias("consultation-parties")]
public interface IConsultationParties : IGrainWithStringKey
{
    /// <summary>Adds all the parties or none, until the submission. For the lead. Idempotent.</summary>
    [Alias("add-parties")]
    Task<Outcome<ResponseView>> AddParties(Command command, NewParties request, CancellationToken cancellation);

    /// <summary>
    /// Ends a party's verdict and access. For its own leaders, and for the lead until the party has answered or written
    /// anything. The quorum stays the same.
    /// </summary>
    [Alias("remove-party")]
    Task<Refusal?> RemoveParty(Command command, OrganisationId party, CancellationToken cancellation);

    /// <summary>Makes a participating centre the lead. For the lead and the operator.</summary>
    [Alias("hand-over-lead")]
    Task<Outcome<ResponseView>> HandOverLead(Command command, OrganisationId lead, CancellationToken cancellation);

    /// <summary>Passes the lead from a closed centre to its successor, if that takes part. Idempotent.</summary>
    [Alias("inherit-lead")]
    Task InheritLead(OrganisationId closed, OrganisationId successor, CancellationToken cancellation);

    /// <summary>Says which parties speak at an oral hearing. For the lead. Idempotent.</summary>
    [Alias("choose-speakers")]
    Task<Outcome<ResponseView>> ChooseSpeakers(
        Command command,
        ImmutableArray<OrganisationId> speakers,
        CancellationToken cancellation
    );

    /// <summary>
    /// Notes that a party has seen the oldest <paramref name="count"/> changes of the parties that were new to it.
    /// </summary>
    [Alias("acknowledge-party-changes")]
    Task<Outcome<ResponseView>> AcknowledgePartyChanges(
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    );

    /// <summary>
    /// Says who leads the response to a public hearing, until it is submitted. For staff of every centre. A refusal
    /// does not say whether there is a response.
    /// </summary>
    [Alias("get-lead")]
    Task<Outcome<ResponseLead>> GetLead(Caller by, CancellationToken cancellation);

    /// <summary>Returns the parties that the caller can take off with <see cref="RemoveParty"/>.</summary>
    [Alias("removable-parties")]
    Task<ImmutableArray<OrganisationId>> ListRemovableParties(Caller by, CancellationToken cancellation);

    /// <summary>Returns the next steps that the response requires from a participating organisation.</summary>
    [Alias("list-next-steps-for-party")]
    Task<Outcome<ResponseSteps>> ListNextStepsForParty(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    );
}
