using Xunit.Sdk;

namespace NetworkBackend.Tests.Deadlines;

[Trait("Size", "rest")]
public class PreparingForAnInstant
{
    [Fact]
    public async Task the_timing_helper_retries_if_the_instant_comes_before_the_preparation_ends()
    {
        List<DateTimeOffset> instants = [];

        await Soon.Run(1, async soon =>
        {
            instants.Add(soon.At);
            if (instants.Count == 1)
            {
                await soon.WaitUntilDue();
            }

            soon.MarkPrepared();
        });

        Assert.True(instants.Count > 1 && instants[^1] > instants[0]);
    }

    [Fact]
    public async Task the_timing_helper_does_not_retry_a_failure_before_the_instant()
    {
        var failures = 0;

        await Assert.ThrowsAsync<FailException>(() => Soon.Run(3600, soon =>
            {
                _ = soon.At;
                failures++;
                throw FailException.ForFailure("the product is wrong");
            }));

        Assert.Equal(1, failures);
    }

    [Fact]
    public async Task the_timing_helper_does_not_retry_a_failure_after_the_preparation()
    {
        var failures = 0;

        await Assert.ThrowsAsync<FailException>(() => Soon.Run(1, async soon =>
            {
                _ = soon.At;
                soon.MarkPrepared();
                await soon.WaitUntilDue();
                failures++;
                Assert.Fail("the product is wrong");
            }));

        Assert.Equal(1, failures);
    }
}
