using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public class KeepingACertificateWithinReach(FailingCommands gateway)
{
    [Theory, InlineData(4, 3), InlineData(3, 2), InlineData(2, 1), InlineData(1, 1)]
    public async Task a_sick_day_lowers_the_required_days_until_it_is_undone(int required, int afterwards)
    {
        using var day = await StagedDay.Create(gateway, gateway.Clock);
        var course = $"/v1/activities/{await day.AddActivity("Kurs", 18, [-7, 0, 7, 14])}";
        await gateway.Operator.Patch(course, new { certificateAfter = required }, IfMatch.Any).IsStatus(200);

        await day.FollowFromFirstPage("Avlys i dag");
        await day.Staff.Press("Avlys");
        Assert.Equal(afterwards, await ReadRequiredDays(course));

        await day.FollowFromFirstPage("Angre");
        await day.Staff.Press("Angre avlysningen");
        Assert.Equal(required, await ReadRequiredDays(course));
    }

    private async Task<int> ReadRequiredDays(string course)
    {
        var activity = await gateway.Operator.Get(course).IsStatus(200);
        return activity.Json.GetProperty("certificateAfter").GetInt32();
    }
}
