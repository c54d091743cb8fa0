using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Notifications;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>Vera has signed up on the site for a trip in twenty days, with a note.</summary>
[Collection("passing months")]
[Trait("Size", "rest")]
public sealed class ChangingOnesNeeds(AgeingSessions gateway) : IAsyncLifetime
{
    private const string Allergy = "Alvorlig nøtteallergi";
    private const string Save = "Lagre det jeg har rettet";
    private const string MarkAsRead = "Jeg har lest det";

    private MailedCentre _centre = null!;
    private Visitor _vera = null!;
    private string _id = "";

    private string ApiPath => $"/v1/activities/{_id}";

    private int MailCount => _centre.Subjects.Count(it => it.Contains("nye opplysninger", StringComparison.Ordinal));

    public async Task InitializeAsync()
    {
        _centre = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        DateTimeOffset starts = new(gateway.Clock.Now.UtcDateTime.Date.AddDays(20).AddHours(10), TimeSpan.Zero);
        var trip = ExampleItems.Activity(_centre.Id, starts, starts.AddHours(2), seats: 5);
        _id = (await _centre.Key.Post("/v1/activities", trip).IsStatus(201)).Text("id");
        await _centre.Key.Post($"{ApiPath}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await _centre.Key.Post($"{ApiPath}/open", null, IfMatch.Any).IsStatus(200);
        _vera = await gateway.SignUp(ApiPath, "Vera", "923 45 678", "Går med stokk");
    }

    public Task DisposeAsync()
    {
        _vera.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task a_changed_note_is_a_task_until_staff_have_read_the_latest_one()
    {
        await _vera.Press(Save, ("merknad", "Vegetar"));
        await _centre.WaitForMail();
        using var staff = await OpenList();
        gateway.Clock.Now += TimeSpan.FromMinutes(20);
        await _vera.Press(Save, ("merknad", Allergy));
        await _centre.WaitForMail();

        await staff.Press(MarkAsRead);

        staff.Shows("endret igjen");
        Assert.Equal(Allergy, staff.Page.QuerySelector("#nye-opplysninger p")!.TextContent);
        Assert.True(await HasTask(_centre.Key));
        await staff.Press(MarkAsRead);
        Assert.Null(staff.Page.QuerySelector("#nye-opplysninger"));
        Assert.False(await HasTask(_centre.Key));
        Assert.Equal(2, MailCount);
        Assert.DoesNotMatch("Vera|allergi", _centre.MailText);
    }

    [Fact]
    public async Task a_new_name_and_a_note_by_staff_are_no_task()
    {
        await _vera.Press(Save, ("navn", "Vera Vik"));
        var itemPath = $"{ApiPath}/registrations/{await ReadFirstRegistrationId()}";
        await _centre.Key.Patch(itemPath, new { note = Allergy }).IsStatus(200);

        Assert.False(await HasTask(_centre.Key));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task an_allergy_from_a_centres_own_form_is_a_task_that_its_key_does_not_see(bool isResent)
    {
        var form = await gateway.IssueKeyFor(_centre.Id, "editor", "registrations.write", "notices.read");
        var path = $"{ApiPath}/registrations";
        var made = await form.Post(path, new { name = "Omar", externalId = "17" }).IsStatus(201);
        Assert.False(await HasTask(_centre.Key));

        var changed = isResent
            ? form.Post(
                path,
                new
                {
                    name = "Omar",
                    externalId = "17",
                    food = Allergy,
                }
            )
            : form.Patch($"{path}/{made.Text("id")}", new { food = Allergy });
        await changed.IsStatus(200);

        Assert.True(await HasTask(_centre.Key));
        Assert.False(await HasTask(form));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task the_task_ends_when_the_sign_up_or_the_activity_is_cancelled(bool isActivity)
    {
        await _vera.Press(Save, ("merknad", ""));
        Assert.True(await HasTask(_centre.Key));

        var cancelled = isActivity
            ? _centre.Key.Post($"{ApiPath}/shape", new { to = "cancelled", reason = "Sykdom" }, IfMatch.Any)
            : _centre.Key.Post($"{ApiPath}/registrations/{await ReadFirstRegistrationId()}/cancel", null);
        await cancelled.IsStatus(200);

        Assert.False(await HasTask(_centre.Key));
    }

    private async Task<string> ReadFirstRegistrationId()
    {
        var list = await _centre.Key.Get($"{ApiPath}/registrations").IsStatus(200);
        return list.Items.First().GetProperty("id").GetString()!;
    }

    private async Task<bool> HasTask(Client key)
    {
        var tasks = await key.Get($"/v1/centres/{_centre.Id}/waiting").IsStatus(200);
        return tasks.Items.Any(it => it.GetProperty("type").GetString() == "activity.needs_changed");
    }

    private async Task<Visitor> OpenList()
    {
        var staff = await Visitor.SignInAt(gateway, _centre.Id);
        await staff.Open($"/desk/{_centre.Id}/aktiviteter/{_id}/folk");
        return staff;
    }
}
