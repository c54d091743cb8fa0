using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Gateway;

public class TurningFailuresIntoProblems
{
    [Fact]
    public void a_full_disk_gives_503_with_retry_after()
    {
        var problem = ExceptionMiddleware.ProblemFor(new StorageException("storage.full", "The disk is full."));
        Assert.Equal((503, "storage.full"), (problem.Status, problem.Code));
        Assert.NotNull(problem.RetryAfterSeconds);
    }

    [Fact]
    public void a_timeout_gives_503() =>
        Assert.Equal(503, ExceptionMiddleware.ProblemFor(new TimeoutException()).Status);

    [Fact]
    public void an_orleans_exception_gives_503() =>
        Assert.Equal(503, ExceptionMiddleware.ProblemFor(new OrleansException("gone")).Status);

    [Fact]
    public void a_body_that_is_too_large_keeps_its_413() =>
        Assert.Equal(
            (413, "body.too_large"),
            Brief(ExceptionMiddleware.ProblemFor(new BadHttpRequestException("", 413)))
        );

    [Fact]
    public void a_bug_gives_500_without_the_exception_message()
    {
        var problem = ExceptionMiddleware.ProblemFor(new InvalidOperationException("secret"));
        Assert.Equal((500, "service.failed"), Brief(problem));
        Assert.DoesNotContain("secret", problem.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void every_refusal_kind_maps_to_a_status_other_than_500(RefusalKind kind) =>
        Assert.NotEqual(500, RefusalProblems.HttpStatusOf(kind));

    [Fact]
    public void a_stale_refusal_carries_the_current_etag() =>
        Assert.Equal(
            "\"9-full\"",
            new Refusal(RefusalKind.Stale, "precondition.failed", "…", 9).ToProblem("full").Current?.Value
        );

    [Fact]
    public void an_invalid_key_gets_an_invalid_token_challenge() =>
        Assert.Contains(
            "invalid_token",
            new Refusal(RefusalKind.Unauthenticated, "auth.invalid_key", "…").ToProblem().Challenge,
            StringComparison.Ordinal
        );

    public static TheoryData<RefusalKind> Kinds() => new(Enum.GetValues<RefusalKind>());

    private static (int Status, string Code) Brief(Problem problem) => (problem.Status, problem.Code);
}
