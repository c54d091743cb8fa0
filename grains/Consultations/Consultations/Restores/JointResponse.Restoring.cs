namespace NetworkBackend.Consultations;

/// <summary>What a restore does to a response.</summary>
internal sealed partial record JointResponse
{
    /// <summary>Removes a section from those that the party's verdict covers.</summary>
    /// <remarks>
    /// The verdict that replaced the signature is lost, so the party is asked again, as after a change of the section.
    /// </remarks>
    public Decision<ConsultationEvent> LapseSignature(OrganisationId party, int section)
    {
        var verdict = Verdicts.Single(it => it.Centre == party);
        return RecordVerdict(verdict with { Read = verdict.Read.RemoveAll(it => it.Number == section) });
    }
}
