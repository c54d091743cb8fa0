using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Tests.Gateway;

public class ReadingAPrecondition
{
    [Theory]
    [InlineData("\"7\"", null, 7L, false)]
    [InlineData("*", null, null, true)]
    [InlineData(null, "*", 0L, false)]
    [InlineData("\"1\", \"6-full\"", null, 6L, false)]
    [InlineData("\"6-full\",\"1\", W/\"9\"", null, 9L, false)]
    [InlineData("\"a,b\"", null, -1L, false)]
    public void if_match_and_if_none_match_give_the_expected_version_or_existence(
        string? match,
        string? noneMatch,
        long? expected,
        bool mustExist
    ) => Assert.Equal(new(expected, mustExist, null), Of(PreconditionRule.MatchOrCreate, match, noneMatch));

    [Theory]
    [InlineData(nameof(PreconditionRule.Match), null, null, "precondition.required")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), null, null, "precondition.required")]
    [InlineData(nameof(PreconditionRule.Match), null, "*", "precondition.invalid")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), "7", null, "precondition.invalid")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), null, "\"7\"", "precondition.invalid")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), "*, \"7\"", null, "precondition.invalid")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), "\"7\" 8", null, "precondition.invalid")]
    [InlineData(nameof(PreconditionRule.MatchOrCreate), "\"7\"", "*", "precondition.invalid")]
    public void a_missing_or_malformed_precondition_is_refused(
        string rule,
        string? match,
        string? noneMatch,
        string code
    ) => Assert.Equal(code, Of(Enum.Parse<PreconditionRule>(rule), match, noneMatch).Problem?.Code);

    [Fact]
    public void an_optional_precondition_can_be_omitted() =>
        Assert.Equal(default, Of(PreconditionRule.Optional, null, null));

    private static Precondition Of(PreconditionRule rule, string? match, string? noneMatch)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.IfMatch = match;
        request.Headers.IfNoneMatch = noneMatch;
        return Precondition.Of(request, rule);
    }
}
