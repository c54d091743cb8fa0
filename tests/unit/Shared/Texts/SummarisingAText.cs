using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Texts;

public sealed class SummarisingAText
{
    [Theory]
    [InlineData("## Program\n\n- Kaffe\n- Quiz\n\nAlle kan komme.", "Program. Kaffe. Quiz. Alle kan komme.")]
    [InlineData("## Kommer du?\nTa med:\n\n- noe\n  varmt", "Kommer du? Ta med: noe varmt")]
    public void the_summary_separates_headings_and_list_items(string body, string summary) =>
        Assert.Equal(summary, StoredTextFactory.ToSearchable("Tittel", body).Summary);
}
