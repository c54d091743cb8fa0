using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Tests.Versions;

/// <summary>The writer has chosen one side, and has also edited the text that showed both.</summary>
public class ChoosingOneSideOfAConflict
{
    [Theory]
    [InlineData("Hei!\n\nPer kom.\n\nEn kom.\n\nHa det.", "Hei!\n\nEn kom.\n\nHa det.")]
    [InlineData("Per kom.\n\nEn kom.\n\nHa det.", "En kom.\n\nHa det.")]
    [InlineData("Hei.\n\nEn kom.\n\nPer kom.", "Hei.\n\nEn kom.")]
    [InlineData("Hei.\n\nPer kom. \n\nEn gjest kom.", "Hei.\n\nEn gjest kom.")]
    [InlineData("Hei.\nPer kom.\n\nHa det.", "Hei.\n\nHa det.")]
    public void a_rejected_paragraph_is_removed_and_other_edits_stay(string edited, string expected) =>
        Assert.Equal(expected, RemoveRejected(edited));

    [Theory]
    [InlineData("Hei.\n\nEn kom.\n\nHa det.")]
    [InlineData("Hei.\n\nNoen kom tidlig.\n\nEn kom.\n\n\nHa det.")]
    public void a_text_without_the_rejected_paragraph_stays_as_it_is(string edited) =>
        Assert.Equal(edited, RemoveRejected(edited));

    private static string RemoveRejected(string edited) =>
        RejectedParagraphs.RemoveFrom(
            edited,
            chosen: "Hei.\n\nEn kom.\n\nHa det.",
            rejected: "Hei.\n\nPer kom.\n\nHa det."
        );
}
