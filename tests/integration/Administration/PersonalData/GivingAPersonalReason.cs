using NetworkBackend.Tests.Desk;
using static NetworkBackend.Tests.PersonalData.PublicTextRoutes;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>A program sends a reason again, with or without saying that it is public.</summary>
[Collection("desk")]
public sealed class GivingAPersonalReason(RunningGateway gateway) : IAsyncLifetime
{
    private const string Illness = "Avlyst fordi Pål Håland er innlagt.";
    private const string General = "Ta kontakt hvis du lurer på noe.";

    private static readonly Wording unflagged = new(Illness);
    private static readonly Wording flagged = new(Illness, IsPublic: true);

    private PublicTextRoutes _routes = null!;

    private Client Sender => _routes.Program;

    public async Task InitializeAsync() => _routes = await Create(gateway);

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData(Illness, null, Illness)]
    [InlineData("Avlyst fordi Pa\u030Al Ha\u030Aland er innlagt. ", null, Illness)]
    [InlineData(Illness, false, General)]
    [InlineData("Lokalet er opptatt", null, General)]
    public async Task an_activity_keeps_only_a_reason_that_is_sent_back(string reason, bool? isPublic, string expected)
    {
        var activity = await _routes.CreateActivity();
        await Cancel(activity, flagged);

        await Cancel(activity, new(reason, isPublic));

        var shown = await gateway.Public.Get(activity);
        Assert.Equal(("cancelled", expected), (shown.Text("state"), shown.Text("reason")));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task an_activity_has_the_general_sentence_in_its_language(bool isCancelledByClosing)
    {
        var activity = await _routes.CreateActivity(language: "en");
        var choices = new[] { new { item = activity.Split('/')[^1], goesAhead = false } };

        await (isCancelledByClosing ? Close(new { date = Day, choices }, unflagged) : Cancel(activity, unflagged));

        var shown = await gateway.Public.Get(activity);
        Assert.Equal("Please get in touch if you have any questions.", shown.Text("reason"));
    }

    [Fact]
    public async Task a_sender_can_repeat_publish_and_take_back_a_cancellation_whose_reason_was_replaced()
    {
        var offering = PathOfOffering(await SendCancelledDay(unflagged).IsStatus(201));

        var repeated = await SendCancelledDay(unflagged).IsStatus(200);
        Assert.Equal(("unchanged", General), (repeated.Text("result"), repeated.Text("generalReason")));
        Assert.Equal([General], await ReadReasons(offering));

        await SendCancelledDay(flagged).IsStatus(200);
        Assert.Equal([Illness], await ReadReasons(offering));

        await _routes.SendOffering(externalId: 1, exceptions: []).IsStatus(200);
        Assert.Empty(await ReadReasons(offering));
    }

    /// <summary>The first request stores what an earlier release stored without the flag.</summary>
    [Fact]
    public async Task a_nightly_request_without_the_flag_keeps_its_reason_and_what_staff_have_undone()
    {
        var offering = PathOfOffering(await SendCancelledDay(flagged).IsStatus(201));

        Assert.Equal("unchanged", (await SendCancelledDay(unflagged).IsStatus(200)).Text("result"));
        Assert.Equal([Illness], await ReadReasons(offering));

        await gateway.Operator.Delete($"{offering}/dates/{Day}", IfMatch.Any).IsStatus(200);
        Assert.Equal("unchanged", (await SendCancelledDay(unflagged).IsStatus(200)).Text("result"));
        Assert.Empty(await ReadReasons(offering));
    }

    [Fact]
    public async Task a_reason_that_staff_approved_stays_on_its_day_but_does_not_spread_to_another()
    {
        using var staff = await Visitor.SignInAt(gateway, _routes.Centre);
        await staff.Open($"/desk/{_routes.Centre}/apningstider");
        await staff.Press("Stengt", ("dag-fra", Day), ("dag-til", Day), ("grunn", Illness));
        await staff.Press(staff.Page.QuerySelector("button.quiet[name]")!.TextContent.Trim());
        var stored = (await Sender.Get(_routes.Hours)).Json.GetProperty("exceptions")[0];
        object[] exceptions = [stored, new { date = "2099-03-11", reason = Illness }];

        await Sender.Patch(_routes.Hours, new { exceptions }, IfMatch.Any).IsStatus(200);
        var closed = await Close(new { date = Day }, unflagged);

        Assert.Equal(Illness, closed.Text("reason"));
        Assert.Equal([Illness, General], await ReadReasons(_routes.Hours));
    }

    private Task<Reply> Cancel(string activity, Wording wording) =>
        Sender.Post($"{activity}/shape", WithReason(new { to = "cancelled" }, wording), IfMatch.Any).IsStatus(200);

    private Task<Reply> Close(object closing, Wording wording) =>
        Sender.Post($"{_routes.Hours}/close", WithReason(closing, wording)).IsStatus(200);

    private Task<Reply> SendCancelledDay(Wording wording) => _routes.SendOffering(externalId: 1, CancelledDay(wording));

    private async Task<List<string?>> ReadReasons(string path)
    {
        var exceptions = (await gateway.Public.Get(path).IsStatus(200)).Json.GetProperty("exceptions");
        return [.. exceptions.EnumerateArray().Select(it => it.GetProperty("reason").GetString())];
    }
}
