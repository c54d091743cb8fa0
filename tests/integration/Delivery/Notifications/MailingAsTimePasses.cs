using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications;

/// <summary>Reminders of a centre's own steps, and answers that come after an activity has begun.</summary>
/// <remarks>It has its own server, because each round of e-mail reads the tasks of every centre on it.</remarks>
[Trait("Size", "rest")]
public sealed class MailingAsTimePasses(AgeingSessions gateway) : IClassFixture<AgeingSessions>, IAsyncLifetime
{
    private const string Draft = "Utkast til en sak. Publiser det, eller slett det";
    private const string Reminder = "Dette er en automatisk påminnelse";

    private MailedCentre _fyret = null!;
    private MailedCentre _brua = null!;

    public async Task InitializeAsync()
    {
        _fyret = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        _brua = await MailedCentre.CreateWithoutSignIn(gateway, "Brua");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task staff_are_reminded_once_of_a_draft_that_has_been_untouched_for_three_days()
    {
        var draft = await _fyret.SendAndWaitForMail(it => RunningGateway.Draft(it, _fyret.Id));
        await _brua.SendAndWaitForMail(it => RunningGateway.Draft(it, _brua.Id));
        await PassDays(2);
        await _fyret.SendAndWaitForMail(it =>
            it.Patch(draft.Header("Location")!, new { tags = (string[])["tur"] }, IfMatch.Any)
        );
        using var staff = await Visitor.SignInAt(gateway, _fyret.Id);
        staff.Shows(Draft);
        await PassDays(2);
        _fyret.AssertMailed([]);

        await PassDays(1);
        await PassDays(4);

        _fyret.AssertMailed([Draft]);
        Assert.Contains(Reminder, _fyret.MailText, StringComparison.Ordinal);
        _brua.AssertMailed([]);
    }

    [Fact]
    public async Task a_draft_with_an_unread_answer_is_mailed_as_news_and_later_as_a_reminder()
    {
        var draft = await _fyret.SendAndWaitForMail(it => RunningGateway.Draft(it, _fyret.Id, "Ny lov", [_brua.Id]));
        var path = draft.Header("Location")!;
        await PassDays(4);
        await _brua.SendAndWaitForMail(it => it.Post($"{path}/consents/{_brua.Id}", new { answer = "accept" }));
        await _fyret.SendAndWaitForMail(it => it.Patch(path, new { tags = (string[])["tur"] }, IfMatch.Any));
        _fyret.AssertMailed([Draft]);
        Assert.DoesNotContain(Reminder, _fyret.MailText, StringComparison.Ordinal);

        await PassDays(3);

        _fyret.AssertMailed([Draft, Draft]);
        Assert.Contains(Reminder, _fyret.MailText, StringComparison.Ordinal);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_scheduled_update_that_could_not_be_published_is_mailed_at_once(bool hasUnreadAnswer)
    {
        var network = await gateway.CreateNetwork();
        var membershipPath = $"/v1/networks/{network}/members/{_fyret.Id}";
        await gateway.Operator.Post($"/v1/networks/{network}/invitations", new { member = _fyret.Id }).IsStatus(201);
        await _fyret.SendAndWaitForMail(it => it.Post($"{membershipPath}/accept", new { }));
        var body = ExampleItems.Update(
            _fyret.Id,
            networks: [network],
            inviteCentres: hasUnreadAnswer ? [_brua.Id] : []
        );
        var draft = await _fyret.SendAndWaitForMail(it => it.Post("/v1/updates", body));
        var path = draft.Header("Location")!;
        if (hasUnreadAnswer)
        {
            await _brua.SendAndWaitForMail(it => it.Post($"{path}/consents/{_brua.Id}", new { answer = "accept" }));
        }

        var publishAt = gateway.Clock.Now.AddSeconds(2);
        await _fyret.SendAndWaitForMail(it => it.Put($"{path}/schedule", new { publishAt }, IfMatch.Any));
        await _fyret.SendAndWaitForMail(it => it.Post($"{membershipPath}/leave", null));

        gateway.Clock.Now = publishAt.AddMinutes(1);

        await Waiting.Until(async () =>
        {
            await _fyret.WaitForMail();
            return _fyret.MailText.Contains(Reminder, StringComparison.Ordinal);
        });
        _fyret.AssertMailed(hasUnreadAnswer ? [Draft, Draft] : [Draft]);
    }

    [Fact]
    public async Task a_lead_is_reminded_of_its_untouched_texts_a_week_before_their_deadline()
    {
        var deadline = $"{DayIn(20)}T12:00";
        await _fyret.DraftResponse([_brua], deadline);
        await _fyret.SendAndWaitForMail(it =>
            it.Post("/v1/consultations", ExampleItems.Consultation(_fyret.Id, deadline: deadline))
        );
        await PassDays(12);
        _fyret.AssertMailed([]);

        await PassDays(2);
        await PassDays(2);

        _fyret.AssertMailed(["Når teksten er klar, spør de andre om de står bak den (og 1 oppgave til)"]);
        Assert.Matches($"Vil dere svare på denne høringen\\?\n.+\n.+\n{Reminder}", _fyret.MailText);
    }

    [Fact]
    public async Task a_no_after_the_start_reaches_the_owner_and_leaves_the_desk_after_two_weeks()
    {
        var activity = await ConfirmedWithBrua();
        await PassDays(3);

        await _brua.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_brua.Id}/leave", null));

        Assert.Contains("Dere har fått nei til aktiviteten deres – fra Brua", _fyret.Subjects);
        await PassDays(15);
        using var staff = await Visitor.SignInAt(gateway, _fyret.Id);
        staff.ShowsNo("Dere har fått nei");
    }

    [Fact]
    public async Task a_no_shortly_before_the_start_stays_at_the_desk_after_the_start()
    {
        var activity = await ConfirmedWithBrua();
        await _brua.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_brua.Id}/leave", null));

        await PassDays(3);

        using var staff = await Visitor.SignInAt(gateway, _fyret.Id);
        staff.Shows("Dere har fått nei");
    }

    [Fact]
    public async Task cancelling_a_postponed_activity_after_its_former_date_reaches_the_co_organiser()
    {
        var activity = await ConfirmedWithBrua();
        await _fyret.SendAndWaitForMail(it =>
            it.Post($"{activity}/shape", new { to = "postponed", reason = "Snø" }, IfMatch.Any)
        );
        await PassDays(3);

        await _fyret.SendAndWaitForMail(it =>
            it.Post($"{activity}/shape", new { to = "cancelled", reason = "Snø" }, IfMatch.Any)
        );

        _brua.AssertMailed([
            "Vil dere være med og arrangere? – fra Fyret",
            "En aktivitet dere arrangerer, er endret – fra Fyret",
            "En aktivitet dere arrangerer, er avlyst – fra Fyret",
        ]);
    }

    private async Task<string> ConfirmedWithBrua()
    {
        var activity = await _fyret.ProposeActivity([_brua.Id], DayIn(1));
        await _brua.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_brua.Id}/accept", null));
        await _fyret.SendAndWaitForMail(it => it.Post($"{activity}/confirm", null, IfMatch.Any));
        return activity;
    }

    private string DayIn(int days) => $"{gateway.Clock.Now.AddDays(days):yyyy-MM-dd}";

    private Task PassDays(int days)
    {
        gateway.Clock.Now += TimeSpan.FromDays(days);
        return _fyret.WaitForMail();
    }
}
