using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class MovingAnActivity(RunningGateway gateway)
{
    [Fact]
    public async Task a_move_shows_the_former_date_and_counts_participants_without_an_answer()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Kaffe"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await organiser.PublishActivity();
        var path = organiser.Path;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
        await visitor.Press("Meld meg på", ("navn", "Ola"), ("kontakt", "912 34 567"));

        await organiser.Open(path);
        await organiser.ChangeActivity("Snøstorm", ("fra", "2099-01-21T18:00"));

        using Visitor stranger = new(gateway.Public.Http.BaseAddress!);
        await stranger.Open($"/aktiviteter/{path.Split('/')[^1]}");
        Assert.All(["Flyttet fra mandag 19. januar 2099 kl. 18.", "Snøstorm"], it => stranger.Shows(it));
        await organiser.Open($"{path}/folk");
        organiser.Shows("1 har ikke svart på endringen ennå.");
        organiser.ShowsNo("Kryss av");
        await visitor.Open(visitor.Path);
        visitor.Shows("Flyttet fra mandag 19. januar 2099 kl. 18.");
        visitor.Shows("Svarer du ikke, er du fortsatt påmeldt.");
        await organiser.Press("Svar ja for personen");
        organiser.ShowsNo("ikke svart på endringen");
    }

    [Fact]
    public async Task a_person_on_the_waiting_list_is_notified_of_a_move_and_promised_no_seat()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("plasser", "1")
        );
        await organiser.PublishActivity();
        var path = organiser.Path;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        foreach (var (name, number) in new[] { ("Ola", "912 34 567"), ("Vera Venter", "400 00 001") })
        {
            await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
            await visitor.Press("Meld meg på", ("navn", name), ("kontakt", number));
        }

        await organiser.Open(path);
        await organiser.ChangeActivity("Snøstorm", ("fra", "2099-01-21T18:00"));

        await organiser.Open($"{path}/folk");
        Assert.Contains("Vera Venter", organiser.Page.QuerySelector("#ring")!.TextContent, StringComparison.Ordinal);
        await visitor.Open(visitor.Path);
        visitor.ShowsNo("Behold plassen");
        await visitor.Press("Jeg vil fortsatt stå på venteliste");
        visitor.Shows("Du står på venteliste");

        await organiser.Open(path);
        await organiser.Press("Avlys");
        await organiser.Press("Avlys aktiviteten", ("grunn", "Mer snø"));
        await organiser.Open($"{path}/folk");
        Assert.Contains("Vera Venter", organiser.Page.QuerySelector("#ring")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_move_or_cancellation_is_a_task_for_the_other_organisers_until_dismissed()
    {
        const string Changed = "En aktivitet dere arrangerer, er endret";
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var owner = await Visitor.SignInAt(gateway, centre);
        using var partner = await Visitor.SignInAt(gateway, other);
        await owner.Open($"/desk/{centre}/aktiviteter/ny");
        await owner.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("spor", new[] { other })
        );
        await owner.PublishActivity();
        var id = owner.CurrentId;
        await partner.Open($"/desk/{other}");
        await partner.Press("Ja, vi er med og arrangerer");

        await owner.Open($"/desk/{centre}/aktiviteter/{id}");
        await owner.Press("Lagre", ("fra", "2099-01-21T18:00"));

        await owner.Open($"/desk/{centre}");
        owner.ShowsNo(Changed);
        await partner.Open($"/desk/{other}");
        Assert.All(
            [Changed, "Begynner onsdag 21. januar 2099 kl. 18. Flyttet fra mandag 19. januar 2099 kl. 18."],
            it => partner.Shows(it)
        );

        // Nobody dismisses a change that they were not shown.
        await owner.Open($"/desk/{centre}/aktiviteter/{id}");
        await owner.Press("Lagre", ("fra", "2099-01-22T18:00"));
        await partner.Press("Greit");
        partner.Shows("22. januar");
        await partner.Press("Greit");
        partner.ShowsNo(Changed);

        // The owner hears of a change by the other centre in the same way.
        await partner.Open($"/desk/{other}/aktiviteter/{id}");
        await partner.Press("Avlys");
        await partner.Press("Avlys aktiviteten", ("grunn", "Mer snø"));
        await owner.Open($"/desk/{centre}");
        const string Cancelled = "En aktivitet dere arrangerer, er avlyst";
        Assert.All([Cancelled, "Avlyst.", "Mer snø"], it => owner.Shows(it));
        await owner.Press("Greit");
        owner.ShowsNo("En aktivitet dere arrangerer");
    }

    [Fact]
    public async Task a_move_shifts_the_sign_up_deadline_and_the_desk_refuses_a_past_deadline()
    {
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("frist", "2020-01-10")
        );
        organiser.Shows("Siste dag for påmelding har vært");
        await organiser.PublishActivity(("frist", "2099-01-10"));
        var path = organiser.Path;

        await organiser.Open(path);
        await organiser.Press("Lagre", ("fra", "2099-01-21T18:00"));
        Assert.Equal("2099-01-12", Typist.ValueOf(organiser, "frist"));

        var activityPath = $"/v1/activities/{path.Split('/')[^1]}";
        await gateway.Operator.Patch(activityPath, new { signUpUntil = "2020-01-10" }, IfMatch.Any).IsStatus(200);
        await organiser.Open(path);
        organiser.Shows("Påmeldingen er stengt");
    }

    [Fact]
    public async Task the_call_button_shows_a_centres_phone_number_with_that_centres_name()
    {
        var other = await gateway.CreateCentre();
        var owner = await gateway.CreateCentre();
        var created = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                "2099-03-03T12:00",
                "2099-03-03T14:00",
                "Fagdag",
                kind: "seminar",
                organisers: [other]
            )
        );
        var id = created.IsStatus(201).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/organisers/{other}/accept", null).IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);

        // Another organiser stands in while the owner has no number.
        foreach (var (centre, telephone) in new[] { (other, "400 00 001"), (owner, "400 00 002") })
        {
            var saved = await gateway.Operator.Patch(
                $"/v1/centres/{centre}",
                new { contact = new { telephone } },
                IfMatch.Any
            );
            await visitor.Open($"/aktiviteter/{id}");

            var button = visitor.Page.QuerySelector(".buttons a[href^='tel:']")!;
            var unbroken = telephone.Replace(' ', '\u00a0');
            Assert.Equal($"Ring {saved.IsStatus(200).Text("name")}: {unbroken}", button.TextContent);
        }
    }

    /// <summary>It may still say no, and nothing else.</summary>
    [Fact]
    public async Task an_invited_centre_can_publish_the_activity_only_after_accepting()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var organiser = await Visitor.SignInAt(gateway, centre);
        using var asked = await Visitor.SignInAt(gateway, other, "leader");
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-02-19T18:00"),
            ("til", "2099-02-19T20:00"),
            ("om", "Vi snakker om håp."),
            ("spor", new[] { other })
        );
        var path = $"/desk/{other}/aktiviteter/{organiser.CurrentId}";

        await asked.Open(path);
        asked.Shows("Vi snakker om håp.");
        asked.ShowsNo("Publiser");
        await asked.Press("Ja, vi er med og arrangerer");
        await asked.Open(path);

        asked.Shows("Publiser");
    }

    [Fact]
    public async Task each_person_in_a_group_gets_a_certificate_without_the_name_being_stored()
    {
        var soon = TypedTime.Soon;
        string Local(int hours) => TypedTime.Of(soon.AddHours(hours));
        var centre = await gateway.CreateCentre();
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Kurs"), ("fra", Local(0)), ("til", Local(2)));
        await organiser.PublishActivity();
        var path = organiser.Path;
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
        await visitor.Press("Meld meg på", ("navn", "Anne"), ("kontakt", "912 34 567"), ("antall", "3"));
        var own = visitor.Path;
        await organiser.Open($"{path}/folk");
        await organiser.Press("Kryss av");
        await organiser.Follow("Last ned beviset");
        Assert.Equal(200, organiser.Status);
        await visitor.Open(own);

        await visitor.Press("Last ned bevis på at du var med", ("deltaker", "Ola"));

        Assert.Equal(200, visitor.Status);
        await visitor.Open(own);
        Assert.Equal("Anne", visitor.Page.QuerySelector("#lagret [name=navn]")!.GetAttribute("value"));
        visitor.ShowsNo("Ola");
    }
}
