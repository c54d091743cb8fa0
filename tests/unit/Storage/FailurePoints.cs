#if FAILURE_POINTS

namespace NetworkBackend.Tests.Storage;

public class FailurePoints
{
    [Theory, InlineData(null), InlineData("")]
    public void failure_points_are_off_without_a_setting(string? text) =>
        Assert.Null(FailurePoint.PlannedFailure.Parse(text));

    [
        Theory,
        InlineData("before-commit:kill"),
        InlineData("before-commit:kill:3"),
        InlineData("before-commit:wait:50"),
        InlineData("before-commit:throw")
    ]
    public void the_name_of_a_failure_point_is_parsed_from_the_setting(string text) =>
        Assert.Equal("before-commit", FailurePoint.PlannedFailure.Parse(text)!.Name);

    [
        Theory,
        InlineData("before-commit"),
        InlineData("before-commit:explode"),
        InlineData("before-commit:wait"),
        InlineData("before-commit:kill:soon")
    ]
    public void a_malformed_failure_point_setting_throws(string text) =>
        Assert.Throws<FormatException>(() => FailurePoint.PlannedFailure.Parse(text));

    [Fact]
    public void a_throw_failure_point_throws_an_io_exception() =>
        Assert.Throws<IOException>(() => FailurePoint.PlannedFailure.Parse("before-commit:throw")!.TriggerIfDue());

    [Fact]
    public void a_kill_point_set_for_the_second_visit_spares_the_first() =>
        FailurePoint.PlannedFailure.Parse("before-commit:kill:2")!.TriggerIfDue();
}
#endif
