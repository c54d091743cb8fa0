namespace NetworkBackend.Tests.Activities;

/// <summary>The form's key can sign people up, but cannot see the participants.</summary>
[Collection("site")]
public class RegisteringFromACentresOwnForm(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly object person = new { name = "Per Prøve", externalId = "17" };

    private string _centre = null!;
    private Client _staff = null!;
    private Client _form = null!;

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _staff = await gateway.IssueKeyFor(_centre, "editor");
        _form = await gateway.IssueKeyFor(_centre, "editor", "registrations.write");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory, InlineData(10, "sign-up"), InlineData(10, "referral"), InlineData(-3, "sign-up")]
    public async Task closed_sign_up_refuses_the_form_but_not_keys_that_see_participants(int days, string access)
    {
        var activity = await Publish(days, new { access });
        if (days < 0)
        {
            await _staff.Post($"{activity}/hold", null, IfMatch.Any).IsStatus(200);
        }

        await _form.Post($"{activity}/registrations", person).IsProblem(409, "registration.not_open");
        var list = await _form.Post($"{activity}/registrations/list", new { registrations = new[] { person } });
        Assert.Equal("registration.not_open", list.Json.GetProperty("items")[0].GetProperty("code").GetString());

        var reader = await gateway.IssueKeyFor(_centre, "editor", "registrations.write", "registrations.read");
        await reader.Post($"{activity}/registrations", person).IsStatus(201);
        await _staff.Post($"{activity}/registrations", new { name = "Liv Prøve" }).IsStatus(201);
    }

    [Fact]
    public async Task after_the_deadline_the_form_adds_nobody_but_corrects_cancels_and_erases()
    {
        var activity = await Publish(10, new { access = "sign-up" });
        var registrationsPath = $"{activity}/registrations";
        await _staff.Post($"{activity}/open", null, IfMatch.Any).IsStatus(200);
        var made = await _form.Post(registrationsPath, person).IsStatus(201);
        var itemPath = $"{registrationsPath}/{made.Text("id")}";
        await _staff.Patch(activity, new { signUpUntil = DateIn(-2) }, IfMatch.Any).IsStatus(200);

        await _form.Post(registrationsPath, new { name = "Liv Prøve" }).IsProblem(409, "registration.not_open");
        await _form.Patch(itemPath, new { party = 2 }).IsProblem(409, "registration.not_open");
        var larger = new
        {
            name = "Per Prøve",
            externalId = "17",
            party = 2,
        };
        await _form.Post(registrationsPath, larger).IsProblem(409, "registration.not_open");

        await _staff.Post(registrationsPath, new { name = "Liv Prøve" }).IsStatus(201);
        await _form.Patch(itemPath, new { note = "Tolk" }).IsStatus(200);
        await _form.Post($"{itemPath}/cancel", null).IsStatus(200);
        await _form.Delete(itemPath).IsStatus(204);
    }

    [Fact]
    public async Task the_form_adds_people_while_the_site_links_to_it()
    {
        var activity = await Publish(10, new { signUpUrl = "https://senteret.example/pamelding" });
        await _staff.Post($"{activity}/open", null, IfMatch.Any).IsStatus(200);

        await _form.Post($"{activity}/registrations", person).IsStatus(201);
    }

    [Fact]
    public async Task a_repeated_registration_gets_its_first_answer_after_sign_up_has_closed()
    {
        var activity = await Publish(10, new { access = "sign-up" });
        var registrationsPath = $"{activity}/registrations";
        await _staff.Post($"{activity}/open", null, IfMatch.Any).IsStatus(200);
        var first = await _form.Post(registrationsPath, person, ("Idempotency-Key", "first")).IsStatus(201);
        await _staff.Post($"{activity}/shape", new { to = "postponed", reason = "Sykdom" }, IfMatch.Any).IsStatus(200);

        var retried = await _form.Post(registrationsPath, person, ("Idempotency-Key", "first")).IsStatus(201);
        var resent = await _form.Post(registrationsPath, person).IsStatus(200);

        Assert.All([retried, resent], it => Assert.Equal(first.Text("id"), it.Text("id")));
    }

    private static string DateIn(int days) => $"{TestClock.Now.AddDays(days):yyyy-MM-dd}";

    private async Task<string> Publish(int days, object fields)
    {
        var body = ExampleItems.Activity(_centre, $"{DateIn(days)}T10:00", $"{DateIn(days)}T12:00", place: "Hamar");
        var proposed = await _staff.Post("/v1/activities", body).IsStatus(201);
        var activity = proposed.Header("Location")!;
        await _staff.Patch(activity, fields, IfMatch.Any).IsStatus(200);
        await _staff.Post($"{activity}/confirm", null, IfMatch.Any).IsStatus(200);
        return activity;
    }
}
