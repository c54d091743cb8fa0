using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Tests.Texts;

public class NamingAPlace
{
    private const string Text = "Å 🙂 e\u0301";

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0, 7)]
    [InlineData(2, 4)]
    [InlineData(7, 7)]
    [InlineData(6, 7)]
    public void a_replacement_range_is_counted_in_utf16_code_units(int from, int to) =>
        Assert.Null(new Replacement(from, to, "ny").CheckAppliesTo(Text));

    [Theory]
    [InlineData(-1, 0)]
    [InlineData(0, 8)]
    [InlineData(5, 4)]
    [InlineData(8, 8)]
    [InlineData(int.MinValue, int.MaxValue)]
    public void a_replacement_range_outside_the_text_is_refused(int from, int to)
    {
        var refusal = new Replacement(from, to, "ny").CheckAppliesTo(Text);
        Assert.Equal("text.range", refusal?.Code);
        Assert.EndsWith("from 0 to 7.", refusal!.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, 3)]
    [InlineData(0, 3)]
    [InlineData(3, 7)]
    public void a_replacement_range_inside_a_surrogate_pair_is_refused(int from, int to) =>
        Assert.Equal("text.inside_character", new Replacement(from, to, "ny").CheckAppliesTo(Text)?.Code);

    [Fact]
    public void a_replacement_with_a_lone_surrogate_is_refused() =>
        Assert.Equal("text.unwritable", new Replacement(0, 0, "\ud83d").CheckAppliesTo(Text)?.Code);
}
