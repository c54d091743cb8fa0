using System.Text.RegularExpressions;
using NetworkBackend.Html;
using NetworkBackend.Html.Reading;
using NetworkBackend.Versions;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>Shows changes of a text as people read it.</summary>
internal static partial class ReadableChanges
{
    extension(IVersionQueries queries)
    {
        /// <summary>Returns the changes without the marks of Markdown. If only these changed, they stay.</summary>
        public Task<ImmutableArray<DifferenceRun>> ToReadableChanges(
            ImmutableArray<DifferenceRun> changes,
            CancellationToken cancellation
        ) =>
            queries.CompareAsPlainText(
                TextWithoutRuns(RunKind.Added, changes),
                TextWithoutRuns(RunKind.Removed, changes),
                cancellation
            );

        /// <summary>The same for two texts.</summary>
        public Task<ImmutableArray<DifferenceRun>> CompareAsPlainText(
            string before,
            string after,
            CancellationToken cancellation
        ) =>
            (ToPlainText(before), ToPlainText(after)) is var (was, current) && was != current
                ? queries.Compare(was, current, cancellation)
                : queries.Compare(before, after, cancellation);
    }

    /// <summary>
    /// The plain text. A row of a table is one line, because a changed figure means nothing without its row.
    /// </summary>
    public static string ToPlainText(string markdown) =>
        PlainTextRenderer.Render(TableCellBoundaryPattern().Replace(HtmlSanitizer.RenderMarkdown(markdown), " | "));

    private static string TextWithoutRuns(RunKind kind, ImmutableArray<DifferenceRun> changes) =>
        string.Concat(changes.Where(it => it.Kind != kind).Select(it => it.Text));

    [GeneratedRegex(@"</t[dh]>\s*<t[dh]\b[^>]*>")]
    private static partial Regex TableCellBoundaryPattern();
}
