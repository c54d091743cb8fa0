using NetworkBackend.Consultations;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>An amendment with readable differences, and its place in the letter.</summary>
/// <param name="Offset">Where it first changes or collides with the section's current text.</param>
public sealed record PlacedAmendment(AmendmentShown AmendmentWithDifferences, int Offset)
{
    /// <param name="amendment">Its differences must still be those of the Markdown.</param>
    internal static int FindOffset(AmendmentShown amendment)
    {
        if (amendment.Collision is { } collision)
        {
            return collision.From;
        }

        var runs = amendment.IfAccepted.Any(it => it.Kind != RunKind.Kept) ? amendment.IfAccepted : amendment.Runs;
        var offset = runs is [{ Kind: RunKind.Kept } kept, ..] ? kept.Text.Length : 0;
        return runs.FirstOrDefault(it => it.Kind != RunKind.Kept) switch
        {
            // A new paragraph stands under the one that it follows, and a removed one under itself.
            { Kind: RunKind.Added, Text: [.., '\n', '\n'] } => offset - 1,
            { Kind: RunKind.Removed, Text: var removed } => offset + removed.Length - removed.TrimStart('\n').Length,
            _ => offset,
        };
    }
}
