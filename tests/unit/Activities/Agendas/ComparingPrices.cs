using NetworkBackend.Agendas;

namespace NetworkBackend.Tests.Agendas;

public class ComparingPrices
{
    [Theory]
    [InlineData("150 kr", "900 kr", true)]
    [InlineData(null, "50 kr", true)]
    [InlineData("Gratis", "kr 50,-", true)]
    [InlineData("900 kr", "1 500 kr", true)]
    [InlineData("900 kr", "1.500,00", true)]
    [InlineData("150 kr, 50 kr for medlemmer", "150 kr, 100 kr for medlemmer", true)]
    [InlineData("150 kr", "150 kr, 400 kr med overnatting", true)]
    [InlineData("100 kr, Vipps 54321", "400 kr per gang i 8 uker, Vipps 54321", true)]
    [InlineData("Gratis", "Gratis for alle under 30 år", false)]
    [InlineData("200 kr", "200 kr, betales innen 1. februar 2027", false)]
    [InlineData("1 500 kr", "900 kr", false)]
    [InlineData("150 kr", "Kr 150,00 per person", false)]
    [InlineData("150 kr", "150 kr. Vipps til 12345", false)]
    [InlineData("150 kr", "150 kr, 50 kr for medlemmer", false)]
    [InlineData("150 kr", null, false)]
    [InlineData(null, "Gratis", false)]
    public void only_a_higher_amount_is_a_higher_price(string? before, string? after, bool isHigher) =>
        Assert.Equal(isHigher, PriceComparison.IsHigher(before, after));
}
