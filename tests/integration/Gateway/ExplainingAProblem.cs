using System.Text;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class ExplainingAProblem(RunningGateway gateway)
{
    [Fact]
    public void every_problem_code_has_an_explanation_of_15_to_400_characters() =>
        Assert.All(Explanations.All.Errors.Values, it => Assert.InRange(it.Text.Length, 15, 400));

    [Fact]
    public async Task every_problem_code_has_a_page_linked_from_the_index()
    {
        var list = Encoding.UTF8.GetString((await gateway.Public.Get("/problems")).Body);
        foreach (var (code, explanation) in Explanations.All.Errors)
        {
            var page = await gateway.Public.Get($"/problems/{code}");
            Assert.Equal(200, page.Status);
            Assert.Contains($"{explanation.Status} ", Encoding.UTF8.GetString(page.Body), StringComparison.Ordinal);
            Assert.Contains($"\"/problems/{code}\"", list, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("/problems/Nothing")]
    [InlineData("/problems/a.b.c")]
    [InlineData("/problems/no.such_rule")]
    public async Task the_page_of_an_unknown_problem_code_gets_404(string path) =>
        await gateway.Public.Get(path).IsProblem(404, "route.not_found");
}
