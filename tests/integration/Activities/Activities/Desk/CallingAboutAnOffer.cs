using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>A course in twenty days has two seats. Anne and Bjørn have them, until they cancel.</summary>
[Trait("Size", "rest")]
public sealed class CallingAboutAnOffer(AgeingSessions gateway) : IClassFixture<AgeingSessions>, IAsyncLifetime
{
    private const string Phone = "923 45 678";

    private readonly Queue<string> _seated = [];
    private MailedCentre _centre = null!;
    private string _id = "";
    private DateTimeOffset _starts;

    private string ApiPath => $"/v1/activities/{_id}";

    private string DeskPath => $"/desk/{_centre.Id}/aktiviteter/{_id}";

    private int CallMailCount => _centre.Subjects.Count(it => it.Contains("ledig plass", StringComparison.Ordinal));

    public async Task InitializeAsync()
    {
        _centre = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        _starts = new(gateway.Clock.Now.UtcDateTime.Date.AddDays(20).AddHours(10), TimeSpan.Zero);
        var course = ExampleItems.Activity(_centre.Id, _starts, _starts.AddHours(2), seats: 2);
        _id = (await _centre.Key.Post("/v1/activities", course).IsStatus(201)).Text("id");
        await _centre.Key.Post($"{ApiPath}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await _centre.Key.Post($"{ApiPath}/open", null, IfMatch.Any).IsStatus(200);
        _seated.Enqueue(await RegisterByProgram("Anne"));
        _seated.Enqueue(await RegisterByProgram("Bjørn"));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task an_offer_without_an_address_waits_for_the_call_and_staff_are_reminded_once()
    {
        using var vera = await gateway.SignUp(ApiPath, "Vera", Phone);
        await FreeSeat();
        Assert.Equal([_starts], await ReadOfferDeadlines());
        Assert.Equal(1, CallMailCount);
        Assert.Contains("Ring nå. Plassen er holdt av til", _centre.MailText, StringComparison.Ordinal);
        await vera.Open(vera.Path);
        Assert.Contains(
            $" {_starts.Day}. ",
            vera.Page.QuerySelector(".deadline")!.TextContent,
            StringComparison.Ordinal
        );

        await PassHours(47);
        Assert.Equal(1, CallMailCount);
        await PassHours(2);
        Assert.Equal(2, CallMailCount);
        await PassHours(49);
        Assert.Equal(2, CallMailCount);

        using var staff = await OpenList();
        await staff.Press("Har takket ja");
        Assert.Null(staff.Page.QuerySelector("#ring"));
        await vera.Open(vera.Path);
        vera.Shows("Du har plass");
    }

    [Fact]
    public async Task the_reminder_is_new_also_to_staff_who_have_seen_the_task()
    {
        using var vera = await gateway.SignUp(ApiPath, "Vera", Phone);
        await FreeSeat();
        await PassHours(47);
        using var staff = await Visitor.SignInAt(gateway, _centre.Id);
        await staff.Open($"/desk/{_centre.Id}/meg");
        await staff.Press("Lagre", ("epost", $"ola@{_centre.Id}.example"), ("epostvalg", "AtOnce"));
        await staff.Open($"/desk/{_centre.Id}");
        staff.Shows("Ring nå. Plassen er holdt av til");
        await _centre.WaitForMail();
        var mailedBefore = CallMailCount;

        await PassHours(2);

        Assert.Equal(mailedBefore + 2, CallMailCount);
    }

    [Theory, InlineData("Har takket nei"), InlineData("Får dere ikke svar? Meld av")]
    public async Task an_older_page_does_not_cancel_somebody_who_has_accepted_since(string link)
    {
        using var vera = await gateway.SignUp(ApiPath, "Vera", Phone);
        await FreeSeat();
        using var staff = await OpenList();
        await staff.Follow(link);
        await vera.Open(vera.Path);
        await vera.Press("Ja, jeg vil ha plassen");

        await staff.Press("Meld av");

        staff.Shows("i mellomtiden");
        await vera.Open(vera.Path);
        vera.Shows("Du har plass");
    }

    [Fact]
    public async Task a_second_offer_is_emailed_to_staff_and_an_answer_is_not()
    {
        using var staff = await OpenList();
        await staff.Press("Legg til", ("navn", "Vera"), ("kontakt", Phone));
        await staff.Press("Legg til", ("navn", "Omar"), ("kontakt", "934 56 789"));
        await FreeSeat();
        await FreeSeat();
        await staff.Open(staff.Path);

        await staff.Follow("Har takket nei");
        await staff.Press("Meld av");
        await _centre.WaitForMail();

        Assert.Equal([_starts], await ReadOfferDeadlines());
        Assert.Equal(2, CallMailCount);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task an_emailed_offer_waits_only_if_the_email_was_refused(bool isRefused)
    {
        var address = gateway.Mailbox("vera");
        if (isRefused)
        {
            gateway.MailRecorder.Refused[address] = MailFault.Refused;
        }

        await _centre.SendAndWaitForMail(it =>
            it.Post(
                $"{ApiPath}/registrations",
                new
                {
                    name = "Vera",
                    email = address,
                    phone = Phone,
                }
            )
        );
        await FreeSeat();

        await PassHours(49);

        DateTimeOffset[] expected = isRefused ? [_starts] : [];
        Assert.Equal(expected, await ReadOfferDeadlines());
    }

    [Fact]
    public async Task an_address_that_is_added_late_gets_the_whole_time_to_answer()
    {
        using var vera = await gateway.SignUp(ApiPath, "Vera", Phone);
        await FreeSeat();
        await PassHours(47);

        await vera.Press("Lagre det jeg har rettet", ("epost", gateway.Mailbox("vera")));
        await _centre.WaitForMail();

        Assert.Equal(
            gateway.Clock.Now.AddHours(48),
            Assert.Single(await ReadOfferDeadlines()),
            TimeSpan.FromSeconds(1)
        );
    }

    [Fact]
    public async Task a_corrected_address_gets_the_whole_time_to_answer_also_without_a_number()
    {
        var mistyped = gateway.Mailbox("vrea");
        gateway.MailRecorder.Refused[mistyped] = MailFault.Refused;
        using var vera = await gateway.SignUp(ApiPath, "Vera", mistyped);
        await FreeSeat();
        await PassHours(47);

        await vera.Press("Lagre det jeg har rettet", ("epost", gateway.Mailbox("vera")));
        await _centre.WaitForMail();

        var deadline = Assert.Single(await ReadOfferDeadlines());
        Assert.Equal(gateway.Clock.Now.AddHours(48), deadline, TimeSpan.FromSeconds(1));
    }

    [Theory, InlineData(true, Phone), InlineData(true, ""), InlineData(false, "")]
    public async Task an_offer_waits_only_with_a_number_whoever_has_registered_the_person(bool isProgram, string phone)
    {
        using var staff = await OpenList();
        if (isProgram)
        {
            await _centre.Key.Post($"{ApiPath}/registrations", new { name = "Vera", phone }).IsStatus(201);
        }
        else
        {
            await staff.Press("Legg til", ("navn", "Vera"), ("kontakt", phone));
        }

        await FreeSeat();
        await staff.Open(staff.Path);
        staff.Shows("Personen har ikke fått beskjed.");
        Assert.Equal(1, CallMailCount);

        await PassHours(49);

        DateTimeOffset[] expected = phone == Phone ? [_starts] : [];
        Assert.Equal(expected, await ReadOfferDeadlines());
    }

    [Fact]
    public async Task a_call_is_ticked_off_during_an_outage_and_the_email_still_leaves_afterwards()
    {
        var address = gateway.Mailbox("vera");
        using var vera = await gateway.SignUp(ApiPath, "Vera", address);
        await _centre.WaitForMail();
        gateway.MailRecorder.Refused[address] = MailFault.Message;
        var cancellation = new { to = "cancelled", reason = "Sykdom" };
        await _centre.SendAndWaitForMail(it => it.Post($"{ApiPath}/shape", cancellation, IfMatch.Any));
        await PassHours(1);
        using var staff = await OpenList();
        staff.Shows("har ikke kommet fram ennå");
        Assert.True(await HasUndeliveredMailTask());

        await staff.Press("Har fått beskjed");

        staff.Shows("Vera har fått beskjed.");
        Assert.False(await HasUndeliveredMailTask());
        await staff.Press("Angre");
        Assert.True(await HasUndeliveredMailTask());
        await staff.Press("Har fått beskjed");
        await PassHours(2);
        Assert.False(await HasUndeliveredMailTask());
        gateway.MailRecorder.Refused.TryRemove(address, out _);
        await PassHours(12);
        var last = gateway.MailRecorder.Sent.Last(it => it.RecipientAddress == address);
        Assert.StartsWith("Avlyst", last.Subject, StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_call_comes_first_and_the_list_has_the_numbers_of_the_activitys_page()
    {
        using var staff = await OpenList();
        await staff.Press("Legg til", ("navn", "Vera"), ("kontakt", Phone));
        await staff.Press("Legg til", ("navn", "Omar"), ("antall", "2"));
        await FreeSeat();

        await staff.Open(staff.Path);

        Assert.Equal(
            [
                "Ring Vera om en ledig plass",
                "2 av 2 er tatt",
                "Tilbudt plass (1)",
                "Har plass (1)",
                "På venteliste (2)",
                "Kommer ikke likevel (1)",
            ],
            staff.Page.QuerySelectorAll("main h2").Select(it => it.TextContent)
        );
        await staff.Open(DeskPath);
        staff.Shows("2 av 2 er tatt");
        staff.Shows("1 har plass og 1 er tilbudt plass · 2 på venteliste");
    }

    [Fact]
    public async Task a_call_settles_an_undelivered_email_until_the_next_change()
    {
        var address = gateway.Mailbox("vera");
        gateway.MailRecorder.Refused[address] = MailFault.Refused;
        using var vera = await gateway.SignUp(ApiPath, "Vera", address);
        await PassHours(1);
        using var staff = await OpenList();
        using var olderPage = await OpenList();
        Assert.True(await HasUndeliveredMailTask());

        await staff.Press("Har fått beskjed");
        await staff.Press("Angre");
        Assert.True(await HasUndeliveredMailTask());
        await staff.Press("Har fått beskjed");
        await staff.Open(staff.Path);
        Assert.Null(staff.Page.QuerySelector("#ring"));
        Assert.False(await HasUndeliveredMailTask());

        var cancellation = new { to = "cancelled", reason = "Sykdom" };
        await _centre.SendAndWaitForMail(it => it.Post($"{ApiPath}/shape", cancellation, IfMatch.Any));
        await PassHours(1);
        await olderPage.Press("Har fått beskjed");
        olderPage.Shows("Aktiviteten er endret igjen");
        olderPage.Shows($"E-posten til {address} kom ikke fram");
        Assert.True(await HasUndeliveredMailTask());
    }

    [Fact]
    public async Task a_call_settles_no_message_that_was_sent_after_the_list_was_opened()
    {
        var address = gateway.Mailbox("vera");
        gateway.MailRecorder.Refused[address] = MailFault.Refused;
        await FreeSeat();
        using var vera = await gateway.SignUp(ApiPath, "Vera", address);
        await PassHours(1);
        using var caller = await OpenList();
        await PassHours(1);
        using var colleague = await OpenList();
        await colleague.Press("Send til alle", ("beskjed", "Ta med varme klær."), ("lesere", "Current"));
        await PassHours(1);

        await caller.Press("Har fått beskjed");

        caller.Shows("Vera har gått glipp av en e-post til");
        Assert.Equal("Ta med varme klær.", caller.Page.QuerySelector("#ring blockquote")?.TextContent);
        Assert.True(await HasUndeliveredMailTask());
        await caller.Press("Har fått beskjed");
        Assert.False(await HasUndeliveredMailTask());
    }

    [Fact]
    public async Task staff_are_asked_to_call_only_people_who_gave_a_number()
    {
        await FreeSeat();
        using var vera = await gateway.SignUp(ApiPath, "Vera", Phone);
        var cancellation = new { to = "cancelled", reason = "Sykdom" };
        await _centre.Key.Post($"{ApiPath}/shape", cancellation, IfMatch.Any).IsStatus(200);

        using var staff = await OpenList();

        Assert.Collection(
            staff.Page.QuerySelectorAll(".to-tell li").Select(it => it.TextContent),
            bjorn => Assert.Contains("Har ikke telefon", bjorn, StringComparison.Ordinal),
            other => Assert.Contains("Ring", other, StringComparison.Ordinal)
        );
    }

    private async Task<bool> HasUndeliveredMailTask()
    {
        var tasks = await _centre.Key.Get($"/v1/centres/{_centre.Id}/waiting").IsStatus(200);
        return tasks.Items.Any(it => it.GetProperty("type").GetString() == "activity.unheard");
    }

    private async Task<string> RegisterByProgram(string name)
    {
        var registered = await _centre
            .Key.Post($"{ApiPath}/registrations", new { mode = "physical", name })
            .IsStatus(201);
        return registered.Text("id");
    }

    private Task<Reply> FreeSeat() =>
        _centre.SendAndWaitForMail(it =>
            it.Post($"{ApiPath}/registrations/{_seated.Dequeue()}/cancel", null, IfMatch.Any)
        );

    private async Task PassHours(int hours)
    {
        gateway.Clock.Now += TimeSpan.FromHours(hours);
        var activity = gateway.Services.GetRequiredService<IGrainFactory>().Activity(new ActivityId(_id));
        await activity.AsReference<IHasDeadlines>().RunDueWork(CancellationToken.None);
        await _centre.WaitForMail();
    }

    private async Task<IEnumerable<DateTimeOffset>> ReadOfferDeadlines()
    {
        var offers = await _centre.Key.Get($"{ApiPath}/registrations?state=offered").IsStatus(200);
        return offers.Items.Select(it => it.GetProperty("offerExpires").GetDateTimeOffset());
    }

    private async Task<Visitor> OpenList()
    {
        var staff = await Visitor.SignInAt(gateway, _centre.Id);
        await staff.Open($"{DeskPath}/folk");
        return staff;
    }
}
