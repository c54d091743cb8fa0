using System.Globalization;
using System.Text.Json.Nodes;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Gateway.Conventions;

namespace NetworkBackend.Tests.Activities;

/// <summary>An open activity in May 2036 with one participant. Each evening is from 18 to 20.</summary>
[Collection("site")]
public class ReschedulingWithAPatch(RunningGateway gateway)
{
    private const string Reason = "Kurslederen er bortreist";

    private string _path = "";
    private string _registration = "";

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_course_gets_another_evening_with_one_notice(bool sendsTimes)
    {
        await Open(6, 13, 20);
        var programme = Programme(6, 13, 20, 27);
        object body = sendsTimes
            ? new
            {
                starts = At(6, 18),
                ends = At(27, 20),
                programme,
                reason = Reason,
            }
            : new { programme, reason = Reason };

        var changed = await Patch(body).IsStatus(200);

        Assert.Equal("6 18–27 20: 6 18, 13 18, 20 18, 27 18", DescribeSchedule(changed));
        Assert.Equal(1, await CountNotices());
        Assert.False(await IsAskedToChoose());
    }

    [Fact]
    public async Task times_format_programme_and_texts_change_together_and_a_repetition_notifies_nobody()
    {
        await Open(6);
        var body = new
        {
            starts = At(7, 18),
            ends = At(7, 20),
            format = "digital",
            programme = Programme(7),
            summary = "Vi møtes på nett.",
            reason = Reason,
            reasonIsPublic = true,
        };

        var changed = await Patch(body).IsStatus(200);
        var repeated = await Patch(body).IsStatus(200);

        Assert.Equal("7 18–7 20: 7 18", DescribeSchedule(changed));
        Assert.Equal(
            ("digital", body.summary, Reason),
            (changed.Text("format"), changed.Text("summary"), changed.Text("reason"))
        );
        Assert.Equal(changed.Tag, repeated.Tag);
        Assert.Equal(1, await CountNotices());
        Assert.True(await IsAskedToChoose());
    }

    [Theory]
    [InlineData("""{ "starts": "2036-05-09T17:00" }""", "9 17–9 19: 9 17")]
    [InlineData("""{ "ends": "2036-05-06T21:00" }""", "6 18–6 21: 6 18")]
    [InlineData("""{ "starts": "2036-05-06T17:00", "ends": "2036-05-06T20:00" }""", "6 17–6 20: 6 18")]
    [InlineData("""{ "starts": "2036-05-08T18:00", "ends": "2036-05-08T21:00" }""", "8 18–8 21: 8 18")]
    public async Task the_omitted_parts_of_one_evening_follow_only_as_far_as_needed(string patch, string expected)
    {
        await Open(6);
        var body = JsonNode.Parse(patch)!;
        body["reason"] = Reason;

        Assert.Equal(expected, DescribeSchedule(await Patch(body).IsStatus(200)));
    }

    [Fact]
    public async Task a_new_start_of_a_course_leaves_its_other_evenings()
    {
        await Open(6, 13);

        var changed = await Patch(new { starts = At(6, 17), reason = Reason }).IsStatus(200);

        Assert.Equal("6 17–13 20: 6 18, 13 18", DescribeSchedule(changed));
    }

    [Theory]
    [InlineData("""{ "starts": "2036-05-07T18:00" }""", "activity.no_reason")]
    [InlineData("""{ "format": "digital" }""", "activity.no_reason")]
    [InlineData("""{ "reason": "Snø" }""", "activity.reason_without_change")]
    [InlineData("""{ "starts": "2020-05-07T18:00", "reason": "Snø" }""", "shape.needs_date")]
    [InlineData("""{ "period": "2036-06", "programme": [], "reason": "Snø" }""", "activity.time_is_public")]
    [InlineData("""{ "ends": "2036-05-06T19:00", "reason": "Snø" }""", "activity.session_outside")]
    [InlineData("""{ "format": "digital", "url": "ingen", "reason": "Snø" }""", "activity.url")]
    [InlineData(
        """{ "starts": "2036-05-07T18:00", "pools": { "physical": { "capacity": 1 } }, "reason": "Snø" }""",
        "seats.fewer"
    )]
    public async Task a_refused_patch_saves_nothing(string patch, string code)
    {
        await Open(6);
        await gateway.Operator.Post($"{_path}/registrations", new { name = "Per" }).IsStatus(201);
        var before = await gateway.Operator.Get(_path);
        var body = JsonNode.Parse(patch)!;
        body["summary"] = "Ny tekst.";

        Assert.Equal(code, (await Patch(body)).Code);
        Assert.Equal(before.Tag, (await gateway.Operator.Get(_path)).Tag);
    }

    [Theory, InlineData("starts", 5, 18), InlineData("starts", 1, 18), InlineData("ends", 27, 20)]
    public async Task another_first_or_last_date_of_a_course_needs_its_programme(string field, int day, int hour)
    {
        await Open(6, 13, 20);
        JsonObject body = new() { [field] = At(day, hour), ["reason"] = Reason };

        await Patch(body).IsProblem(422, "activity.dates_follow_programme");
    }

    [Fact]
    public async Task the_reason_that_is_sent_back_explains_no_new_change()
    {
        await Open(6);
        var move = new
        {
            starts = At(7, 18),
            reason = Reason,
            reasonIsPublic = true,
        };
        var moved = await Patch(move).IsStatus(200);
        var body = JsonNode.Parse(moved.Body)!;
        body["format"] = "digital";

        await gateway.Operator.Write("PATCH", _path, body).IsProblem(422, "activity.no_reason");
        body["reason"] = "Lokalet er stengt";
        var changed = await gateway.Operator.Write("PATCH", _path, body).IsStatus(200);

        Assert.Equal("digital", changed.Text("format"));
    }

    [Fact]
    public async Task a_reason_that_is_sent_back_as_not_public_does_not_silently_stay()
    {
        await Open(6);
        var move = new
        {
            starts = At(7, 18),
            reason = Reason,
            reasonIsPublic = true,
        };
        var moved = await Patch(move).IsStatus(200);
        var body = JsonNode.Parse(moved.Body)!;
        body["reasonIsPublic"] = false;

        await gateway.Operator.Write("PATCH", _path, body).IsProblem(422, "activity.reason_without_change");
        body["format"] = "digital";
        var changed = await gateway.Operator.Write("PATCH", _path, body).IsStatus(200);

        Assert.Equal("Ta kontakt hvis du lurer på noe.", changed.Text("reason"));
    }

    [Fact]
    public async Task a_cancelled_activity_stays_cancelled_and_keeps_its_reason()
    {
        await Open(6);
        await gateway
            .Operator.Post($"{_path}/shape", ExampleItems.Shape("cancelled", "Sykdom"), IfMatch.Any)
            .IsStatus(200);

        await Patch(new { starts = At(7, 18), reason = Reason }).IsProblem(409, "activity.is_halted");
        await Patch(new { format = "digital", reason = Reason }).IsProblem(409, "activity.is_halted");
        await Patch(new { format = "physical", reason = Reason }).IsProblem(422, "activity.reason_without_change");
        var changed = await Patch(
                new
                {
                    starts = At(6, 18),
                    format = "physical",
                    summary = "Ny tekst.",
                }
            )
            .IsStatus(200);

        Assert.Equal(("cancelled", "Sykdom"), (changed.Text("state"), changed.Text("reason")));
    }

    [Fact]
    public async Task reserved_seats_can_be_sent_back_and_survive_a_new_format()
    {
        await Open(6);
        var centre = (await gateway.Operator.Get(_path)).Text("owner");
        var physical = new { capacity = 5, shares = new[] { new { centre, seats = 2 } } };
        var reserved = await Patch(new { pools = new { physical, sharesUntil = At(1, 12) } }).IsStatus(200);
        await gateway.Operator.Write("PATCH", _path, JsonNode.Parse(reserved.Body)).IsStatus(200);

        var pools = new { physical = new { capacity = 6 } };
        var changed = await Patch(
                new
                {
                    format = "hybrid",
                    pools,
                    reason = Reason,
                }
            )
            .IsStatus(200);

        var seats = JsonNode.Parse(changed.Body)!["pools"]!["physical"]!;
        Assert.Equal((6, 2), ((int)seats["capacity"]!, (int)seats["shares"]![0]!["seats"]!));
    }

    private static string At(int day, int hour) => $"2036-05-{day:00}T{hour}:00";

    private static object[] Programme(params int[] days) =>
        [
            .. days.Select(day => new
            {
                starts = At(day, 18),
                ends = At(day, 20),
                title = "Kurskveld",
            }),
        ];

    /// <summary>The day and hour of the start, of the end, and of each session's start.</summary>
    private static string DescribeSchedule(Reply reply)
    {
        var activity = JsonNode.Parse(reply.Body)!;
        var sessions = activity["programme"]!.AsArray().Select(it => Format(it!["starts"]));
        return $"{Format(activity["starts"])}–{Format(activity["ends"])}: {string.Join(", ", sessions)}";

        static string Format(JsonNode? time) =>
            Oslo.ToLocalTime((DateTimeOffset)time!).ToString("d HH", CultureInfo.InvariantCulture);
    }

    private async Task Open(params int[] days)
    {
        var activity = ExampleItems.Activity(
            await gateway.CreateCentre(),
            At(days[0], 18),
            At(days[^1], 20),
            seats: 5,
            place: "Hamar",
            programme: Programme(days)
        );
        var created = await gateway.Operator.Post("/v1/activities", activity).IsStatus(201);
        _path = created.Header("Location")!;
        await gateway.Operator.Post($"{_path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{_path}/open", null, IfMatch.Any).IsStatus(200);
        var registered = await gateway.Operator.Post($"{_path}/registrations", new { name = "Kari" }).IsStatus(201);
        _registration = registered.Header("Location")!;
    }

    private Task<Reply> Patch(object body) => gateway.Operator.Patch(_path, body, IfMatch.Any);

    private async Task<int> CountNotices() => (await gateway.Operator.Get($"{_registration}/notices")).Items.Count();

    private async Task<bool> IsAskedToChoose() =>
        JsonNode.Parse((await gateway.Operator.Get(_registration)).Body)!["chooseUntil"] is not null;
}
