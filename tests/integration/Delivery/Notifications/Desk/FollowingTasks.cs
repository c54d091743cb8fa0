using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications.Desk;

[Collection("passing months")]
[Trait("Size", "rest")]
public class FollowingTasks(AgeingSessions gateway)
{
    private static readonly string longText = string.Concat(Enumerable.Repeat("Vi gikk en lang tur i skogen. ", 30));

    private readonly TaskFollower _follower = new(gateway);

    [Fact]
    public async Task the_tasks_of_updates_open_at_their_subjects()
    {
        var owner = await gateway.CreateCentre();
        var partner = await gateway.CreateCentre();
        var critic = await gateway.CreateCentre();
        await Create("/v1/updates", ExampleItems.Update(owner, body: "Snart ferdig."));
        await _follower.Follow(owner, TaskTypes.Draft, "Snart ferdig.");
        var request = ExampleItems.Update(owner, body: longText, inviteCentres: [partner, critic], publish: true);
        var update = await Create("/v1/updates", request);
        await _follower.Follow(partner, TaskTypes.Consent, "Vi gikk");
        await Answer(update, partner, "accept", longText[..490]);
        await Answer(update, critic, "decline", "Ta bort bildet.");
        await _follower.Follow(owner, TaskTypes.Answered, "Ta bort bildet.", role: "reader");
        await _follower.Follow(owner, TaskTypes.Answered, "Ta bort bildet.");

        await Patch(update, new { texts = ExampleItems.InBokmal("Nytt", $"Rettet. {longText}") });
        await _follower.Follow(partner, TaskTypes.Corrected, "Rettet.");
        await Patch(update, new { texts = ExampleItems.InBokmal("Nytt", $"Omskrevet. {longText}"), newContent = true });
        await _follower.Follow(partner, TaskTypes.Changed, "Omskrevet.");
        await Post($"{update}/consents/{partner}", new { answer = "accept" });
        await Post($"{update}/redactions", new { revision = 1, reason = "Et navn" });
        await _follower.Follow(partner, TaskTypes.Erasure, "er slettet");
        await Post($"{update}/consents/{critic}", new { answer = "accept" });
        await Post($"{update}/consents/{critic}/remove", null);
        await _follower.Follow(critic, TaskTypes.CoPublisherRemoved, "har fjernet navnet deres");
        await Post($"{update}/withdraw", new { reason = "Feil bilde" });
        await _follower.Follow(partner, TaskTypes.Withdrawal, "Feil bilde");

        var mirrored = $"/v1/external-updates/{owner}/1";
        var post = await gateway.Operator.Put(
            mirrored,
            new { texts = ExampleItems.InBokmal("Tur", "Vi gikk med Kari.") }
        );
        var edited = $"/v1/updates/{post.Text("id")}";
        await gateway.Operator.Put($"{edited}/texts/en", new { title = "A walk", body = "We walked." }, IfMatch.Any);
        await gateway.Operator.Put(mirrored, new { texts = ExampleItems.InBokmal("Tur", "Vi gikk med Kari!") });
        await _follower.Follow(owner, TaskTypes.TranslationOutdated, "A walk");
        await Patch(edited, new { discardTranslations = true });
        await gateway.Operator.Put(mirrored, new { texts = ExampleItems.InBokmal("Tur", "Vi gikk med Kari.") });
        await Patch(edited, new { texts = ExampleItems.InBokmal("Fin tur", "Vi gikk med Kari.") });
        await gateway.Operator.Put(mirrored, new { texts = ExampleItems.InBokmal("Tur", "Vi gikk.") });
        await _follower.Follow(owner, TaskTypes.OriginalChanged, "Kari");
        await Create("/v1/updates", ExampleItems.Update(owner, body: "Vi gikk med Kari."));
        await Post($"{edited}/redactions", new { revision = 1, reason = "Et navn" });
        await _follower.Follow(owner, TaskTypes.SimilarUpdates, "samme tekst eller bilde");

        _follower.AssertAllFollowed("update");
    }

    [Fact]
    public async Task the_tasks_of_a_report_open_at_the_centres_own_recommendation()
    {
        var owner = await gateway.CreateCentre();
        var service = await gateway.CreateMember();
        var report = await Create(
            "/v1/updates",
            ExampleItems.Update(owner, material: new { kind = "report" }, publish: true)
        );
        object[] items = [new { text = longText, name = "Klinikken" }, new { text = "Hold åpent lenger.", service }];
        await gateway.Operator.Put($"{report}/recommendations", new { items }, ("If-None-Match", "*")).IsStatus(201);
        await _follower.Follow(service, TaskTypes.Recommendation, "Hold åpent lenger.");
        var answer = new
        {
            answer = "will-do",
            text = "Fra høsten.",
            again = DayIn(2),
        };
        await gateway.Operator.Put($"{report}/recommendations/2/answer", answer, IfMatch.Any).IsStatus(200);
        gateway.Clock.Now += TimeSpan.FromDays(3);
        await _follower.Follow(owner, TaskTypes.LookAgain, "Hold åpent lenger.");

        _follower.AssertAllFollowed("recommendations");
    }

    [Fact]
    public async Task the_tasks_of_networks_open_at_their_subjects()
    {
        var coordinator = await gateway.CreateCentre();
        var member = await gateway.CreateCentre();
        var id = await gateway.CreateNetwork();
        var networkPath = $"/v1/networks/{id}";
        await Post($"{networkPath}/invitations", new { member = coordinator, role = "coordinator" });
        await _follower.Follow(coordinator, TaskTypes.Membership, id);
        await Post($"{networkPath}/members/{coordinator}/accept", new { });
        await Patch(networkPath, new { purpose = longText });
        await Post($"{networkPath}/applications", new { member });
        await _follower.Follow(coordinator, TaskTypes.Application, member);
        await Post($"{networkPath}/members/{member}/accept", new { });
        var hearing = await Create("/v1/consultations", ExampleItems.Consultation(member, network: id));
        await Post($"{hearing}/open", null);
        await Post($"{networkPath}{hearing["/v1".Length..]}/remove", new { reason = "Feil region" });
        await _follower.Follow(member, TaskTypes.NetworkRemoved, "Feil region");

        _follower.AssertAllFollowed("membership", "network");
    }

    [Fact]
    public async Task the_tasks_of_a_centres_own_pages_open_at_their_questions()
    {
        var centre = await gateway.CreateCentre();
        var hoursPath = $"/v1/centres/{centre}/hours";
        object[] times =
        [
            new
            {
                days = (string[])["mon", "tue", "wed", "thu", "fri"],
                starts = "09:00",
                ends = "15:00",
            },
        ];
        var week = new
        {
            times,
            visits = "walk-in",
            address = "Storgata 12, Bø",
        };
        await gateway.Operator.Put(hoursPath, week, ("If-None-Match", "*")).IsStatus(201);
        await Create("/v1/offerings", ExampleItems.Of("offerings", centre));
        gateway.Clock.Now = new(gateway.Clock.Now.Year + 1, 12, 15, 12, 0, 0, TimeSpan.Zero);

        await _follower.Follow(centre, TaskTypes.HoursInSeason, "jul");
        await _follower.Follow(centre, TaskTypes.HoursUnchecked, "Stemmer");
        await _follower.Follow(centre, TaskTypes.OfferingUnchecked, "Stemmer");
        await _follower.Follow(centre, TaskTypes.PlaceAmbiguous, "dresse");
        await Patch(hoursPath, new { address = "Storgata 12" });
        await _follower.Follow(centre, TaskTypes.PlaceUnknown, "dresse");

        _follower.AssertAllFollowed("centre", "offering");
    }

    [Fact]
    public async Task the_tasks_of_activities_open_at_their_subjects()
    {
        var owner = await gateway.CreateCentre();
        var partner = await gateway.CreateCentre();
        var activity = await CreateActivity(owner, seats: 1, organisers: [partner]);
        await _follower.Follow(partner, TaskTypes.Invitation, "Fagdag");
        await Post($"{activity}/organisers/{partner}/accept", null);
        await Post($"{activity}/open", null);
        var booked = await Create($"{activity}/registrations", new { name = "Åse", phone = "912 00 001" });
        using var waiting = await gateway.SignUp(activity, "Liv", "912 00 002");
        await Post($"{booked}/cancel", null);
        await _follower.Follow(owner, TaskTypes.Call, "Liv");

        using var twice = await gateway.SignUp(activity, "Liv Lie", "912 00 002");
        await _follower.Follow(owner, TaskTypes.Duplicate, "Liv Lie");
        await waiting.Press("Lagre det jeg har rettet", ("merknad", "Tåler ikke nøtter"));
        await _follower.Follow(owner, TaskTypes.NeedsChanged, "Tåler ikke nøtter");
        var address = gateway.Mailbox("per");
        gateway.MailRecorder.Refused[address] = MailFault.Refused;
        using var mistyped = await gateway.SignUp(activity, "Per", address);
        await Post($"{activity}/shape", ExampleItems.Shape("cancelled", "Sykdom"));
        await _follower.Follow(partner, TaskTypes.Reshaped, "Sykdom");
        await _follower.Follow(owner, TaskTypes.Untold, "Liv");
        await gateway.Services.GetRequiredService<IGrainFactory>().Mailer.Start(default);
        gateway.Clock.Now += TimeSpan.FromHours(1);
        await _follower.Follow(owner, TaskTypes.Unheard, "Per");
        await Post($"{activity}/organisers/{partner}/remove", null);
        await _follower.Follow(partner, TaskTypes.OrganiserRemoved, "Fagdag");

        var past = await Create("/v1/activities", ExampleItems.Activity(owner, format: "digital", period: "2020-01"));
        await Post($"{past}/confirm", null);
        await Post($"{past}/hold", null);
        var minutes = new { title = "Referat", text = "Til stede: Torunn Vikesland." };
        await gateway.Operator.Put($"{past}/minutes", minutes, ("If-None-Match", "*")).IsStatus(201);
        await gateway.Operator.Post($"{past}/report", null, IfMatch.Any).IsStatus(409);
        await _follower.Follow(owner, TaskTypes.ReportFindings, "Torunn Vikesland");

        _follower.AssertAllFollowed("activity");
    }

    [Fact]
    public async Task the_tasks_about_places_and_partners_open_at_their_subjects()
    {
        var owner = await gateway.CreateCentre();
        var host = await gateway.CreateCentre();
        var partner = await gateway.CreateMember();
        var activity = await CreateActivity(owner);
        await _follower.Follow(owner, TaskTypes.Unclear, "Fagdag");
        object[] partners = [new { id = partner, role = "speaker" }];
        await Patch(activity, new { partners });
        await _follower.Follow(partner, TaskTypes.NamedPartner, "Fagdag");
        var hosted = await CreateActivity(owner, location: new { kind = "house", centre = host });
        await _follower.Follow(host, TaskTypes.NamedHost, "Fagdag");
        using var staff = await Visitor.SignInAt(gateway, host);
        await staff.Press("Det er i orden");
        object[] exceptions =
        [
            new
            {
                date = DayIn(9),
                until = DayIn(11),
                reason = "Oppussing",
            },
        ];
        await gateway
            .Operator.Put($"/v1/centres/{host}/hours", new { visits = "walk-in", exceptions }, ("If-None-Match", "*"))
            .IsStatus(201);
        await _follower.Follow(owner, TaskTypes.RingFirst, "stengt");
        await Post($"{hosted}/shape", new { to = "cancelled", reason = "Oppussing" });
        await _follower.Follow(host, TaskTypes.HouseNotNeeded, "Fagdag");

        _follower.AssertAllFollowed("agenda");
    }

    [Theory, InlineData("#network-removed-x"), InlineData("/kilder#src-1")]
    public async Task a_sign_in_returns_to_the_anchor_of_a_task(string place)
    {
        var centre = await gateway.CreateCentre();
        using var staff = await gateway.Visit($"/logg-inn?kode={await Visitor.IssueLink(gateway, centre, "editor")}");

        await staff.Press("Logg inn", ("til", $"/desk/{centre}{place}"));

        Assert.Equal($"/desk/{centre}{place}", staff.Path + staff.Fragment);
    }

    private async Task Answer(string update, string centre, string answer, string comment)
    {
        var editor = await gateway.IssueKeyFor(centre, "editor");
        await editor.Post($"{update}/consents/{centre}", new { answer, comment }).IsStatus(200);
    }

    private string DayIn(int days) => TypedTime.Of(gateway.Clock.Now.AddDays(days))[..10];

    private async Task<string> CreateActivity(
        string owner,
        int? seats = null,
        string[]? organisers = null,
        object? location = null
    )
    {
        var request = ExampleItems.Activity(
            owner,
            $"{DayIn(10)}T12:00",
            $"{DayIn(10)}T14:00",
            "Fagdag",
            seats: seats,
            summary: longText,
            location: location,
            organisers: organisers
        );
        var editor = await gateway.IssueKeyFor(owner, "editor");
        var created = await editor.Post("/v1/activities", request).IsStatus(201);
        var activityPath = $"/v1/activities/{created.Text("id")}";
        await Post($"{activityPath}/confirm", new { announce = false });
        return activityPath;
    }

    /// <summary>Returns the path of the new item.</summary>
    private async Task<string> Create(string collection, object body)
    {
        var created = await gateway.Operator.Post(collection, body).IsStatus(201);
        return $"{collection}/{created.Text("id")}";
    }

    private async Task Post(string path, object? body)
    {
        var reply = await gateway.Operator.Post(path, body, IfMatch.Any);
        Assert.True(reply.Status is 200 or 201 or 204, $"{path}: {System.Text.Encoding.UTF8.GetString(reply.Body)}");
    }

    private async Task Patch(string path, object body) =>
        await gateway.Operator.Patch(path, body, IfMatch.Any).IsStatus(200);
}
