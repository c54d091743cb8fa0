using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

/// <summary>
/// The ETag of a submission. That of a fixed file has the file's hash, because a new file is no new revision.
/// </summary>
internal static partial class SubmissionTag
{
    public static EntityTag EntityTagOf(SubmissionView submission) =>
        submission switch
        {
            { IsFixedFile: true } => EntityTag.Of(submission.Revision, $"file-{submission.Hash}"),
            { IsFull: true } => EntityTag.Of(submission.Revision, "full"),
            _ => EntityTag.Of(submission.Revision),
        };

    /// <summary>The fixed file that an <c>If-Match</c> header names; null if it names none.</summary>
    public static FileHash? FileHashFromIfMatch(string ifMatch)
    {
        var hash = FileHashPattern().Match(ifMatch);
        return hash.Success ? new FileHash(hash.Value) : null;
    }

    [GeneratedRegex("(?<=-file-)[0-9a-f]{64}")]
    private static partial Regex FileHashPattern();
}
