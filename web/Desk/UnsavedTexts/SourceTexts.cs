using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>The stored texts that a form was opened with. If one is erased meanwhile, its words are not kept as unsaved text.</summary>
internal static class SourceTexts
{
    private const string Name = "bygger-pa";

    /// <summary>A hidden field for texts that share one input, such as the lines of a programme; null if there are none.</summary>
    public static Field? FieldOf(IEnumerable<string> texts) =>
        string.Join(' ', texts.Distinct().Select(it => Digests.OfInput([it]))) is { Length: > 0 } digests
            ? Field.Hidden(Name, digests)
            : null;

    public static ImmutableArray<string> DigestsIn(DeskRequest request, FormOrigin origin) =>
        [.. origin.Fields.Where(it => it.IsText).Select(it => it.Digest), .. request.Form[Name].ToString().Split(' ')];
}
