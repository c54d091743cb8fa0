using NetworkBackend.Web.Materials;

namespace NetworkBackend.Tests.Materials;

public class WritingLengths
{
    [Theory]
    [InlineData("12:30", 750, "12:30")]
    [InlineData("12.30", 750, "12:30")]
    [InlineData("12", 720, "12:00")]
    [InlineData("12 min", 720, "12:00")]
    [InlineData("1:02:03", 3723, "1:02:03")]
    public void a_typed_duration_is_parsed_to_seconds_and_shown_as_a_clock_time(
        string typed,
        int seconds,
        string shown
    ) => Assert.Equal((seconds, shown), (MaterialWords.ParseDuration(typed), MaterialWords.FormatDuration(seconds)));

    [Theory]
    [InlineData("")]
    [InlineData("en time")]
    [InlineData("0:00")]
    [InlineData("1:2:3:4")]
    public void an_unreadable_duration_gives_no_length(string typed) => Assert.Null(MaterialWords.ParseDuration(typed));
}
