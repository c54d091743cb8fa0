namespace NetworkBackend.Tests.Journals;

public class RetryingAnOutdatedWrite
{
    private static readonly Refusal conflict = new(RefusalKind.Conflict, "test.conflict", "Somebody else was first.");

    private int _attempts;

    [Theory]
    [InlineData(0, 1, true)]
    [InlineData(4, 5, true)]
    [InlineData(5, 5, false)]
    public async Task a_write_gets_at_most_five_attempts(int conflicts, int attempts, bool succeeds)
    {
        var outcome = await Retry(() =>
            Result(_attempts <= conflicts ? conflict : null).ToAttemptOutdatedOnConflict(conflict)
        );
        Assert.Equal((attempts, succeeds), (_attempts, outcome.Succeeded));
    }

    [Fact]
    public async Task another_refusal_is_returned_at_once()
    {
        var outcome = await Retry(() => Result(CommonRefusals.NotAnEditor).ToAttemptOutdatedOnConflict(conflict));
        Assert.Equal((1, CommonRefusals.NotAnEditor), (_attempts, outcome.Refusal));
    }

    [Fact]
    public async Task a_success_is_not_repeated_although_it_changed_the_state()
    {
        await Retry(() => new(Result(refusal: null), IsOutdated: true));
        Assert.Equal(1, _attempts);
    }

    private static Outcome<string> Result(Refusal? refusal) => refusal is null ? "written" : refusal;

    private Task<Outcome<string>> Retry(Func<WriteAttempt<string>> write) =>
        OptimisticWrite.RetryWhileOutdated(() =>
        {
            _attempts++;
            return Task.FromResult(write());
        });
}
