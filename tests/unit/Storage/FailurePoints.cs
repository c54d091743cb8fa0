#if FAILURE_POINTS
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Tests.Storage;

public class FailurePoints
{
    [Theory, InlineData(null), InlineData("")]
    public void are_off_unless_asked_for(string? text) => Assert.Null(FailurePoint.PlannedFailure.Parse(text));

    [
        Theory,
        InlineData("before-commit:kill"),
        InlineData("before-commit:kill:3"),
        InlineData("before-commit:wait:50"),
        InlineData("before-commit:throw")
    ]
    public void have_a_name(string text) => Assert.Equal("before-commit", FailurePoint.PlannedFailure.Parse(text)!.Name);

    [
        Theory,
        InlineData("before-commit"),
        InlineData("before-commit:explode"),
        InlineData("before-commit:wait"),
        InlineData("before-commit:kill:soon")
    ]
    public void are_not_guessed(string text) => Assert.Throws<FormatException>(() => FailurePoint.PlannedFailure.Parse(text));

    [Fact]
    public void throw_what_a_broken_disk_would() =>
        Assert.Throws<IOException>(() => FailurePoint.PlannedFailure.Parse("before-commit:throw")!.TriggerIfDue());

    [Fact]
    public void that_kill_spare_all_visits_but_one() => FailurePoint.PlannedFailure.Parse("before-commit:kill:2")!.TriggerIfDue();
}
#endif
