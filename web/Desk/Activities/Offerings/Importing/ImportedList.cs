using System.Globalization;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Web.Desk.Forms;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>A list of offerings at the desk.</summary>
/// <param name="SourceText">The list as text; empty before there is one.</param>
/// <param name="Rows">What was read.</param>
public sealed record ImportedList(string SourceText, ImmutableArray<ImportedRow> Rows)
{
    public static ImportedList None { get; } = new("", []);

    /// <summary>What was not read, and why.</summary>
    public ImmutableArray<string> NotesOnUnreadParts { get; init; } = [];

    /// <summary>
    /// A short digest of the text. Corrections belong to this text only. The prefix keeps blank lines at the beginning
    /// from being trimmed, because they change the numbers of all rows.
    /// </summary>
    public string SourceTextDigest => Digests.HashInputValues([$"list:{SourceText}"]);

    /// <summary>
    /// True if each row that is not left out is an offering already, as after a form that was sent twice.
    /// </summary>
    public bool IsAlreadyImported =>
        Rows.Any(it => it.State == ImportedState.Stored)
        && Rows.All(it => it.State is ImportedState.Stored or ImportedState.LeftOut);

    /// <summary>A digest of each remark that the preview shows, with blanks between them.</summary>
    public string RemarkDigests => string.Join(' ', Rows.SelectMany(DigestsOfRemarks));

    /// <summary>The name of a row's field in the form.</summary>
    public static string InputName(string field, int row) =>
        string.Create(CultureInfo.InvariantCulture, $"{field}-{row}");

    /// <summary>
    /// Returns whether a preview had this text, and all remarks on the rows to be saved. A correction can bring a new
    /// one.
    /// </summary>
    /// <param name="digest">The <see cref="SourceTextDigest"/> of that preview.</param>
    /// <param name="remarks">Its <see cref="RemarkDigests"/>.</param>
    public bool MatchesShownPreview(string digest, string remarks) =>
        digest == SourceTextDigest
        && !Rows.Where(it => it.State == ImportedState.Ready)
            .SelectMany(DigestsOfRemarks)
            .Except(remarks.Split(' '))
            .Any();

    private static IEnumerable<string> DigestsOfRemarks(ImportedRow row) =>
        row.Remarks.Select(it => Digests.HashInputValues([InputName(it.Kind.ToString(), row.Number), .. it.About]));
}
