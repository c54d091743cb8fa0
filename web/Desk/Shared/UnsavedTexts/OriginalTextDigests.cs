using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>
/// The stored texts that a form was opened with. If one is erased meanwhile, its words are not kept as unsaved text.
/// </summary>
internal static class OriginalTextDigests
{
    private const string Name = "bygger-pa";

    /// <summary>
    /// A hidden field for texts that share one input, such as the lines of a programme; null if there are none.
    /// </summary>
    public static Field? HiddenDigestField(IEnumerable<string> texts) =>
        string.Join(' ', texts.Distinct().Select(it => Digests.HashInputValues([it]))) is { Length: > 0 } digests
            ? Field.Hidden(Name, digests)
            : null;

    public static ImmutableArray<string> ReadDigests(DeskRequest request, FormOrigin origin) =>
        [
            .. origin.InitialFieldDigests.Where(it => it.IsTextField).Select(it => it.ValueDigest),
            .. request.SubmittedFields[Name].ToString().Split(' '),
        ];
}
