namespace NetworkBackend.Consultations;

/// <summary>
/// The organisations that have written a section, an amendment or a comment. Only the event log knows them.
/// </summary>
/// <param name="ResponseWhenRead">The stored response, as it was before they were read.</param>
internal sealed record ResponseAuthors(ImmutableArray<OrganisationId> Organisations, JointResponse ResponseWhenRead)
{
    public static async Task<ResponseAuthors> Read(
        IReadModel readModel,
        ConsultationId id,
        JointResponse storedResponse,
        CancellationToken cancellation
    )
    {
        var authors = await readModel.Query(
            $"""
            SELECT DISTINCT j.organisation AS organisation FROM journal j
            WHERE j.position IN (
                SELECT seq FROM response_section WHERE consultation = {id.Value}
                UNION ALL SELECT seq FROM response_amendment WHERE consultation = {id.Value}
                UNION ALL SELECT seq FROM response_comment WHERE consultation = {id.Value})
            """,
            row => row.IdOrNull<OrganisationId>("organisation"),
            cancellation
        );
        return new([.. authors.OfType<OrganisationId>()], storedResponse);
    }

    /// <summary>False if anything was written since they were read.</summary>
    public bool AreCurrentFor(JointResponse response) =>
        CountContributions(response) == CountContributions(ResponseWhenRead);

    private static int CountContributions(JointResponse response) =>
        response.CommentCount + response.Amendments.Count + response.Sections.Sum(it => it.Version);
}
