using NetworkBackend.Files;
using NetworkBackend.Html;

namespace NetworkBackend.Updates;

/// <summary>Compares the links in the texts of posts by their addresses. Pure.</summary>
internal static class PostLinks
{
    public static IEnumerable<string> AddressesIn(ImmutableArray<UpdateText> texts) =>
        texts.SelectMany(it => WrittenLink.FindIn(it.Body)).Select(AddressOf);

    /// <summary>
    /// The files to which a text no longer links. An export attaches the linked documents, under their own names.
    /// </summary>
    public static ImmutableArray<AttachedFile> FindUnlinked(
        ImmutableArray<AttachedFile> files,
        ImmutableArray<UpdateText> before,
        ImmutableArray<UpdateText> current
    )
    {
        var lostNames = FileNamesIn(before).Except(FileNamesIn(current));
        return files.RemoveAll(it => !lostNames.Contains(it.Name));
    }

    /// <summary>The text without its links to some addresses. Their words stay.</summary>
    public static string Unlink(string text, HashSet<string> addresses)
    {
        foreach (var link in WrittenLink.FindIn(text).Where(it => addresses.Contains(AddressOf(it))).Reverse())
        {
            var (start, end, words) = SplitAround(link, text);

            // The words of a link can be its address.
            text = text[..start] + Unlink(words, addresses) + text[end..];
        }

        return text;
    }

    private static (int Start, int End, string Words) SplitAround(WrittenLink link, string text)
    {
        if (link.From < link.AddressFrom)
        {
            var isImage = text.ElementAtOrDefault(link.From - 1) == '!';
            return (isImage ? link.From - 1 : link.From, link.To, text[(link.From + 1)..text.IndexOf(']', link.From)]);
        }

        var isInAngleBrackets =
            text.ElementAtOrDefault(link.From - 1) == '<' && text.ElementAtOrDefault(link.To) == '>';
        return isInAngleBrackets
            ? (link.From - 1, link.To + 1, "")
            : (link.From, link.From + link.Address.TrimEnd('\'').Length, "");
    }

    /// <summary>Without the escapes of Markdown, and the quotation mark that ends an attribute.</summary>
    private static string AddressOf(WrittenLink link) =>
        link.DecodedAddress.Replace("\\", "", StringComparison.Ordinal).TrimEnd('\'');

    private static IEnumerable<string> FileNamesIn(ImmutableArray<UpdateText> texts) =>
        AddressesIn(texts).Select(it => it.Split('?', '#')[0].Split('/')[^1]);
}
