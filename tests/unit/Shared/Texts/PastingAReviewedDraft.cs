using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

/// <summary>The clipboards imitate the markup of Word, on a computer and in a browser.</summary>
public class PastingAReviewedDraft
{
    private const string Item = "<p style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>a)&nbsp;</span>";

    [Theory]
    [InlineData("<p>Gi <span class=msoDel><del>15</del></span><span class=msoIns><ins>20</ins></span> kr", "Gi 20 kr")]
    [InlineData("<p>Vi vil <del cite='mailto:Kari'>ikke </del>ha det", "Vi vil ha det")]
    [InlineData("<p>Vi vil <ins cite='mailto:Kari'>ikke </ins>ha det", "Vi vil ikke ha det")]
    [InlineData("<p>Ja<span class=msoIns><ins><span class=msoDel><del>, kanskje</del></span></ins></span>", "Ja")]
    [InlineData(
        "<p><span class='TextRun TrackChangeTextDeletion'>Nei</span><span class=TrackChangeTextInsertion>Ja</span>",
        "Ja"
    )]
    [InlineData($"{Item}<span class=msoDel>tvang</span></p>{Item}bolig</p>", "a) bolig")]
    [InlineData("<h1><span style='mso-list:Ignore'>2</span><span class=msoDel>Tvang</span></h1><p>Takk", "Takk")]
    [InlineData(
        "<table><tr><th>År<th>Kr<tr style='mso-table-deleted:Kari'><td>2026<td>1<tr><td>2027<td>2</table>",
        "| År | Kr |\n|---|---|\n| 2027 | 2 |"
    )]
    [InlineData(
        "<p><a style='mso-comment-reference:K_1'>Nei</a><a class=msocomanchor>[K1]</a>"
            + "<span style='mso-special-character:comment'>&nbsp;</span>.</p>"
            + "<div style='mso-element:\ncomment-list'><hr><p>Tør vi?</p><p>Ja da.</p></div>",
        "Nei."
    )]
    [InlineData("<p>Nei<a href='applewebdata://1#_msocom_1'>[K1]</a></p><div class=msocomtxt><p>Tør vi?</div>", "Nei")]
    public void tracked_changes_are_accepted_and_comments_are_removed(string html, string expected)
    {
        Assert.Equal(expected, ClipboardText.ToMarkdown(html));
        Assert.Contains(ConversionLoss.ReviewMarks, ClipboardText.Convert(html, allowsFootnotes: false).Losses);
    }

    [Theory]
    [InlineData("<p><s>Mandag</s> tirsdag", "~~Mandag~~ tirsdag")]
    [InlineData("<p><del datetime='2026-11-02'>Mandag</del> tirsdag", "~~Mandag~~ tirsdag")]
    [InlineData("<p class=MsoCommentText>Vi <span class=MsoCommentReference>mener</span> det", "Vi mener det")]
    [InlineData("<div style='mso-element:footnote-list'><p>Se side 4.</div>", "Se side 4.")]
    public void a_text_without_review_marks_is_kept_and_not_flagged(string html, string expected)
    {
        Assert.Equal(expected, ClipboardText.ToMarkdown(html));
        Assert.Empty(ClipboardText.Convert(html, allowsFootnotes: false).Losses);
    }
}
