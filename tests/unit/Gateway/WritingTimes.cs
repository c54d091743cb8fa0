using System.Text.Json;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Tests.Gateway;

public class WritingTimes
{
    [Theory]
    [InlineData("2027-03-20T08:00:00Z", "2027-03-20T08:00:00+00:00")]
    [InlineData("2027-03-20T08:00:00.25Z", "2027-03-20T08:00:00.250000+00:00")]
    [InlineData("2027-03-20T08:00:00.000001Z", "2027-03-20T08:00:00.000001+00:00")]
    [InlineData("2027-03-20T08:00:00.0000001Z", "2027-03-20T08:00:00+00:00")]
    [InlineData("2027-03-20T10:00:00+02:00", "2027-03-20T10:00:00+02:00")]
    public void a_json_time_has_six_decimals_or_none(string time, string written) =>
        Assert.Equal(
            $"\"{written}\"",
            JsonSerializer.Serialize(
                DateTimeOffset.Parse(time, System.Globalization.CultureInfo.InvariantCulture),
                Json.Options
            )
        );
}
