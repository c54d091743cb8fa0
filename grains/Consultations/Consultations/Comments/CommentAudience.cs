namespace NetworkBackend.Consultations;

/// <summary>What was read about those whom a new comment reaches.</summary>
internal abstract record CommentAudience
{
    /// <param name="Found">The thread that it joins or begins, or why its place does not exist.</param>
    public sealed record OneThread(Outcome<CommentThread> Found) : CommentAudience;

    /// <param name="Replied">The parties that have replied to the current draft.</param>
    public sealed record AllParties(ImmutableArray<OrganisationId> Replied) : CommentAudience;
}
