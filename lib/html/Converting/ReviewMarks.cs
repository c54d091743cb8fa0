using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Word's comments and tracked changes on the clipboard. A plain <c>del</c> is not one of them: web pages and the
/// desk's editor use it for text that readers are meant to see struck out.
/// </summary>
internal static partial class ReviewMarks
{
    /// <summary>
    /// The styles MsoCommentText and MsoCommentReference do not count, because authors' own text can have them.
    /// </summary>
    private const string Comments = ".msocomanchor, .msocomtxt, .msocomoff, a[href*='#_msocom_']";

    private const string Deletions = ".msoDel, del[cite^='mailto:'], .TrackChangeTextDeletion";
    private const string Insertions = ".msoIns, ins[cite^='mailto:'], .TrackChangeTextInsertion";

    public static bool ExistIn(IElement body) =>
        FindCommentsAndDeletions(body).Length > 0 || body.QuerySelector(Insertions) is not null;

    /// <summary>Leaves the text as it is when all changes are accepted, and all comments deleted.</summary>
    public static void AcceptChangesAndRemoveComments(IElement body)
    {
        var footnoteMarks = PastedFootnotes.FindMarks(body).Where(it => it.TextContent.Length > 0).ToList();
        HashSet<IElement?> shortened = [];
        foreach (var mark in FindCommentsAndDeletions(body))
        {
            shortened.Add(mark.Closest("p, h1, h2, h3, h4, h5, h6"));
            if (mark.LocalName == "tr")
            {
                mark.SetAttribute("hidden", ""); // cells that span rows still count it
            }
            else
            {
                mark.Remove();
            }
        }

        PastedFootnotes.RemoveNotesOf(
            footnoteMarks.Where(it => it.Closest("body") is null || it.TextContent.Length == 0),
            body
        );

        foreach (var paragraph in shortened.OfType<IElement>().Where(HasOnlyItsLabel))
        {
            paragraph.Remove();
        }
    }

    private static IElement[] FindCommentsAndDeletions(IElement body) =>
        [
            .. body.QuerySelectorAll($"{Comments}, {Deletions}"),
            .. body.QuerySelectorAll("[style]")
                .Where(it => CommentOrDeletedRowPattern().IsMatch(it.GetAttribute("style")!)),
        ];

    /// <summary>The number of a deleted item or heading can stand outside the deletion.</summary>
    private static bool HasOnlyItsLabel(IElement paragraph) =>
        paragraph.TextContent.Trim() == ClipboardStyle.FindListLabel(paragraph)?.TextContent.Trim();

    [GeneratedRegex(@"mso-(?:element|special-character):\s*comment|mso-table-deleted:", RegexOptions.IgnoreCase)]
    private static partial Regex CommentOrDeletedRowPattern();
}
