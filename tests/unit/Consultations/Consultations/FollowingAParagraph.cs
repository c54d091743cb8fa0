using NetworkBackend.Consultations;

namespace NetworkBackend.Tests.Consultations;

public class FollowingAParagraph
{
    /// <summary>An arrow marks the paragraph, and a bar stands for an empty line.</summary>
    [Theory]
    [InlineData("Hei.|→Gi oss to år.", "→Gi oss tre år.|Hei.")]
    [InlineData("→Gi oss to år. Det haster veldig.", "Hei 😀.|→Gi oss to år.|Det haster veldig.")]
    [InlineData("Hei.|Gi oss to år.|→Det haster veldig.", "Hei.|→Gi oss to år. Det haster veldig.")]
    [InlineData("## Krav|→1. Bolig\n2. Arbeid", "## Krav|→1. Arbeid")]
    [InlineData("## En|Vi er enige.|## To|→Vi er enige.", "Hei.|## En|Vi er enige.|## To|→Vi er enige.|Takk.")]
    [InlineData("Hei.|→Gi oss to år.|Takk.", "Hei.|Bussen går sjelden.|Takk.")]
    [InlineData("→Gi oss to år.", "")]
    public void a_paragraph_is_found_after_an_edit_unless_it_is_gone(string before, string after)
    {
        var shifts = ParagraphShift.Between(TextOf(before), TextOf(after));

        Assert.Equal(StartIn(after), ParagraphShift.Follow(StartIn(before)!.Value, shifts));
    }

    private static string TextOf(string marked) =>
        marked.Replace("→", "", StringComparison.Ordinal).Replace("|", "\n\n", StringComparison.Ordinal);

    private static int? StartIn(string marked) => marked.Split('→') is [var start, _] ? TextOf(start).Length : null;
}
