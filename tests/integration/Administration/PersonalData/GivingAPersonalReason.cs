using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>A program cancels something, and its public reason names who is ill.</summary>
[Collection("desk")]
public sealed class GivingAPersonalReason(RunningGateway gateway) : IAsyncLifetime
{
    private const string Illness = "Avlyst fordi Pål Håland er innlagt.";
    private const string General = "Ta kontakt hvis du lurer på noe.";
    private const string Day = "2099-03-04";

    private static readonly string[] week = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    private static readonly object[] daily =
    [
        new
        {
            days = week,
            starts = "12:00",
            ends = "14:00",
        },
    ];

    private string _centre = "";
    private Client _program = null!;

    private string Hours => $"/v1/centres/{_centre}/hours";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _program = await gateway.IssueKeyFor(_centre, "editor");
        await _program.Put(Hours, new { visits = "walk-in", times = daily }, ("If-None-Match", "*")).IsStatus(201);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData(Illness, General)]
    [InlineData("Kari er syk", General)]
    [InlineData("Pa\u030Al Ha\u030Aland er innlagt.", General)]
    [InlineData("Gjelder fødselsnummer 15076500565", General)]
    [InlineData("Avlyst på grunn av sykdom", "Avlyst på grunn av sykdom")]
    [InlineData("Ring Kari på 912 34 567", "Ring Kari på 912 34 567")]
    public async Task an_activity_is_cancelled_with_a_reason_that_may_be_public(string reason, string expected)
    {
        var activity = $"/v1/activities/{(await SendActivity("18:00", reason: null).IsStatus(201)).Text("id")}";

        await _program.Post($"{activity}/shape", new { to = "cancelled", reason }, IfMatch.Any).IsStatus(200);

        var shown = await gateway.Public.Get(activity);
        Assert.Equal(("cancelled", expected), (shown.Text("state"), shown.Text("reason")));
    }

    [Fact]
    public async Task an_activity_that_moves_gets_the_general_reason_by_either_route()
    {
        var activity = $"/v1/activities/{(await SendActivity("18:00", reason: null).IsStatus(201)).Text("id")}";

        await SendActivity("17:00", Illness).IsStatus(200);
        Assert.Equal(General, (await gateway.Public.Get(activity)).Text("reason"));

        await _program.Patch(activity, new { starts = $"{Day}T16:00", reason = Illness }, IfMatch.Any).IsStatus(200);
        Assert.Equal(General, (await gateway.Public.Get(activity)).Text("reason"));
    }

    [Fact]
    public async Task a_date_of_an_offering_is_cancelled_with_the_general_reason()
    {
        var offering = $"/v1/offerings/{(await SendOffering().IsStatus(201)).Text("id")}";

        await _program.Put($"{offering}/dates/{Day}", new { reason = Illness }, IfMatch.Any).IsStatus(200);

        Assert.Equal([General], await ReadReasons(offering));
    }

    [Fact]
    public async Task a_sender_can_repeat_and_take_back_a_cancellation_whose_reason_was_replaced()
    {
        var cancelled = new { date = Day, reason = Illness };
        var offering = $"/v1/offerings/{(await SendOffering(cancelled).IsStatus(201)).Text("id")}";
        Assert.Equal([General], await ReadReasons(offering));

        Assert.Equal("unchanged", (await SendOffering(cancelled).IsStatus(200)).Text("result"));
        await SendOffering().IsStatus(200);

        Assert.Empty(await ReadReasons(offering));
    }

    [Fact]
    public async Task a_calendars_reason_stays_also_when_a_program_sends_it_back()
    {
        var id = (await SendOffering().IsStatus(201)).Text("id");
        var offering = gateway.Services.GetRequiredService<IGrainFactory>().Offering(new OfferingId(id));
        Caller editor = new(Person: null, new OrganisationId(_centre), Role.Editor, Scopes: [], Key: null);
        var date = DateOnly.Parse(Day, CultureInfo.InvariantCulture);
        WeeklyException cancellation = new(date, Until: null, Times: [], Reason: Illness);
        await offering.ChangeDate(Command.Internal(editor, $"calendar:{id}"), cancellation, CancellationToken.None);

        await SendOffering(new { date = Day, reason = Illness }).IsStatus(200);

        Assert.Equal([Illness], await ReadReasons($"/v1/offerings/{id}"));
    }

    [Fact]
    public async Task a_repeated_closing_closes_the_house_with_the_general_reason()
    {
        var closing = new { date = Day, reason = Illness };

        await _program.Post($"{Hours}/close", closing).IsStatus(200);
        await _program.Post($"{Hours}/close", closing).IsStatus(200);

        Assert.Equal([General], await ReadReasons(Hours));
    }

    [Fact]
    public async Task opening_hours_keep_a_reason_that_staff_approved_but_not_a_new_one()
    {
        using var staff = await Visitor.SignInAt(gateway, _centre);
        await staff.Open($"/desk/{_centre}/apningstider");
        await staff.Press("Stengt", ("dag-fra", Day), ("dag-til", Day), ("grunn", Illness));
        await staff.Press(staff.Page.QuerySelector("button.quiet[name]")!.TextContent.Trim());
        var stored = (await _program.Get(Hours)).Json.GetProperty("exceptions")[0];
        object[] exceptions = [stored, new { date = "2099-03-11", reason = "Kari er syk" }];

        await _program.Patch(Hours, new { exceptions }, IfMatch.Any).IsStatus(200);

        Assert.Equal([Illness, General], await ReadReasons(Hours));
    }

    private Task<Reply> SendActivity(string starts, string? reason) =>
        _program.Put(
            $"/v1/external-activities/{_centre}/1",
            new
            {
                title = "Spillkveld",
                place = "Hamar",
                starts = $"{Day}T{starts}",
                ends = $"{Day}T20:00",
                reason = reason ?? "",
            }
        );

    private Task<Reply> SendOffering(params object[] exceptions) =>
        _program.Put(
            $"/v1/external-offerings/{_centre}/2",
            new
            {
                texts = ExampleItems.InBokmal("Kafé", "Kaffe og prat."),
                town = "Hamar",
                times = daily,
                exceptions,
            }
        );

    private async Task<List<string?>> ReadReasons(string path)
    {
        var exceptions = (await gateway.Public.Get(path).IsStatus(200)).Json.GetProperty("exceptions");
        return [.. exceptions.EnumerateArray().Select(it => it.GetProperty("reason").GetString())];
    }
}
