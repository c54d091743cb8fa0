using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Desk;

[Collection("desk")]
public class MovingAnActivity(RunningGateway gateway)
{
    [Fact]
    public async Task says_when_it_was_and_who_has_not_answered()
    {
        var centre = await gateway.Centre();
        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Kaffe"), ("fra", "2099-01-19T18:00"), ("til", "2099-01-19T20:00"));
        await organiser.PublishActivity();
        var path = organiser.Address.Split('?')[0];
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
        await visitor.Press("Meld meg på", ("navn", "Ola"), ("kontakt", "912 34 567"));

        await organiser.Open(path);
        await organiser.ChangeActivity("Snøstorm", ("fra", "2099-01-21T18:00"));

        using Visitor stranger = new(gateway.Public.Http.BaseAddress!);
        await stranger.Open($"/aktiviteter/{path.Split('/')[^1]}");
        Assert.All(["Flyttet fra mandag 19. januar 2099 kl. 18.", "Snøstorm"], it =>
            Assert.Contains(it, stranger.Text, StringComparison.Ordinal)
        );
        await organiser.Open($"{path}/folk");
        Assert.Contains("1 har ikke svart på endringen ennå.", organiser.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Kryss av", organiser.Text, StringComparison.Ordinal);
        await visitor.Open(visitor.Address.Split('?')[0]);
        Assert.Contains("Flyttet fra mandag 19. januar 2099 kl. 18.", visitor.Text, StringComparison.Ordinal);
        Assert.Contains("Svarer du ikke, er du fortsatt påmeldt.", visitor.Text, StringComparison.Ordinal);
        await organiser.Press("Svar ja for personen");
        Assert.DoesNotContain("ikke svart på endringen", organiser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task reaches_somebody_who_waits_and_promises_them_no_seat()
    {
        var centre = await gateway.Centre();
        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("plasser", "1")
        );
        await organiser.PublishActivity();
        var path = organiser.Address.Split('?')[0];
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        foreach (var (name, number) in new[] { ("Ola", "912 34 567"), ("Vera Venter", "400 00 001") })
        {
            await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
            await visitor.Press("Meld meg på", ("navn", name), ("kontakt", number));
        }

        await organiser.Open(path);
        await organiser.ChangeActivity("Snøstorm", ("fra", "2099-01-21T18:00"));

        await organiser.Open($"{path}/folk");
        Assert.Contains("Vera Venter", organiser.Page.QuerySelector("#beskjed")!.TextContent, StringComparison.Ordinal);
        await visitor.Open(visitor.Address.Split('?')[0]);
        Assert.DoesNotContain("Behold plassen", visitor.Text, StringComparison.Ordinal);
        await visitor.Press("Jeg vil fortsatt stå på venteliste");
        Assert.Contains("Du står på venteliste.", visitor.Text, StringComparison.Ordinal);

        await organiser.Open(path);
        await organiser.Press("Avlys");
        await organiser.Press("Avlys aktiviteten", ("grunn", "Mer snø"));
        await organiser.Open($"{path}/folk");
        Assert.Contains("Vera Venter", organiser.Page.QuerySelector("#beskjed")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task is_a_task_for_the_other_organisers_until_they_have_seen_it()
    {
        const string Changed = "En aktivitet dere arrangerer, er endret";
        var (centre, other) = (await gateway.Centre(), await gateway.Centre());
        using var owner = await Visitor.For(gateway, centre);
        using var partner = await Visitor.For(gateway, other);
        await owner.Open($"/desk/{centre}/aktiviteter/ny");
        await owner.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("spor", new[] { other })
        );
        await owner.PublishActivity();
        var id = owner.Address.Split('?')[0].Split('/')[^1];
        await partner.Open($"/desk/{other}");
        await partner.Press("Ja, vi er med og arrangerer");

        await owner.Open($"/desk/{centre}/aktiviteter/{id}/endre");
        await owner.Press("Lagre", ("fra", "2099-01-21T18:00"));

        await owner.Open($"/desk/{centre}");
        Assert.DoesNotContain(Changed, owner.Text, StringComparison.Ordinal);
        await partner.Open($"/desk/{other}");
        Assert.All(
            [Changed, "Begynner onsdag 21. januar 2099 kl. 18. Flyttet fra mandag 19. januar 2099 kl. 18."],
            it => Assert.Contains(it, partner.Text, StringComparison.Ordinal)
        );

        // Nobody dismisses a change that they were not shown.
        await owner.Open($"/desk/{centre}/aktiviteter/{id}/endre");
        await owner.Press("Lagre", ("fra", "2099-01-22T18:00"));
        await partner.Press("Greit");
        Assert.Contains("22. januar", partner.Text, StringComparison.Ordinal);
        await partner.Press("Greit");
        Assert.DoesNotContain(Changed, partner.Text, StringComparison.Ordinal);

        // The owner hears of a change by the other centre in the same way.
        await partner.Open($"/desk/{other}/aktiviteter/{id}/endre");
        await partner.Press("Avlys");
        await partner.Press("Avlys aktiviteten", ("grunn", "Mer snø"));
        await owner.Open($"/desk/{centre}");
        Assert.All([Changed, "Avlyst.", "Mer snø"], it => Assert.Contains(it, owner.Text, StringComparison.Ordinal));
        await owner.Press("Greit");
        Assert.DoesNotContain(Changed, owner.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task takes_the_last_day_for_signing_up_along_and_the_desk_refuses_a_past_one()
    {
        var centre = await gateway.Centre();
        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("fra", "2099-01-19T18:00"),
            ("til", "2099-01-19T20:00"),
            ("frist", "2020-01-10")
        );
        Assert.Contains("Siste dag for påmelding har vært", organiser.Text, StringComparison.Ordinal);
        await organiser.PublishActivity(("frist", "2099-01-10"));
        var path = organiser.Address.Split('?')[0];

        await organiser.Open(path);
        await organiser.Press("Lagre", ("fra", "2099-01-21T18:00"));
        Assert.Equal("2099-01-12", Typist.ValueOf(organiser, "frist"));

        var activity = $"/v1/activities/{path.Split('/')[^1]}";
        (await gateway.Operator.Patch(activity, new { signUpUntil = "2020-01-10" }, ("If-Match", "*"))).IsStatus(200);
        await organiser.Open(path);
        Assert.Contains("Påmeldingen er stengt", organiser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task leaves_visitors_the_number_of_its_owner_under_that_name()
    {
        var other = await gateway.Centre();
        var owner = await gateway.Centre();
        var created = await gateway.Operator.Post(
            "/v1/activities",
            new
            {
                owner,
                organisers = new[] { other },
                kind = "seminar",
                title = "Fagdag",
                format = "physical",
                starts = "2099-03-03T12:00",
                ends = "2099-03-03T14:00",
                pools = new { physical = new { } },
            }
        );
        var id = created.IsStatus(201).Text("id");
        (await gateway.Operator.Post($"/v1/activities/{id}/organisers/{other}/accept", null)).IsStatus(200);
        (await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, ("If-Match", "*"))).IsStatus(200);
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);

        // Another organiser stands in while the owner has no number.
        foreach (var (centre, telephone) in new[] { (other, "400 00 001"), (owner, "400 00 002") })
        {
            var saved = await gateway.Operator.Patch(
                $"/v1/centres/{centre}",
                new { contact = new { telephone } },
                ("If-Match", "*")
            );
            await visitor.Open($"/aktiviteter/{id}");

            var button = visitor.Page.QuerySelector(".buttons a[href^='tel:']")!;
            Assert.Equal($"Ring {saved.IsStatus(200).Text("name")}: {telephone}", button.TextContent);
        }
    }

    /// <summary>It may still say no, and nothing else.</summary>
    [Fact]
    public async Task is_for_those_who_organise_it()
    {
        var (centre, other) = (await gateway.Centre(), await gateway.Centre());
        using var organiser = await Visitor.For(gateway, centre);
        using var asked = await Visitor.For(gateway, other, "leader");
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Samling"),
            ("fra", "2099-02-19T18:00"),
            ("til", "2099-02-19T20:00"),
            ("om", "Vi snakker om håp."),
            ("spor", new[] { other })
        );
        var path = $"/desk/{other}/aktiviteter/{organiser.Address.Split('?')[0].Split('/')[^1]}";

        await asked.Open(path);
        Assert.Contains("Vi snakker om håp.", asked.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Publiser", asked.Text, StringComparison.Ordinal);
        await asked.Press("Ja, vi er med og arrangerer");
        await asked.Open(path);

        Assert.Contains("Publiser", asked.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task gives_each_of_a_group_a_certificate_without_storing_their_names()
    {
        var soon = TypedTime.Soon;
        string Local(int hours) => TypedTime.Of(soon.AddHours(hours));
        var centre = await gateway.Centre();
        using var organiser = await Visitor.For(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press("Lagre", ("tittel", "Kurs"), ("fra", Local(0)), ("til", Local(2)));
        await organiser.PublishActivity();
        var path = organiser.Address.Split('?')[0];
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{path.Split('/')[^1]}");
        await visitor.Press("Meld meg på", ("navn", "Anne"), ("kontakt", "912 34 567"), ("antall", "3"));
        var own = visitor.Address.Split('?')[0];
        await organiser.Open($"{path}/folk");
        await organiser.Press("Kryss av");
        await organiser.Follow("Last ned beviset");
        Assert.Equal(200, organiser.Status);
        await visitor.Open(own);

        await visitor.Press("Last ned bevis på at du var med", ("deltaker", "Ola"));

        Assert.Equal(200, visitor.Status);
        await visitor.Open(own);
        Assert.Equal("Anne", visitor.Page.QuerySelector("#lagret [name=navn]")!.GetAttribute("value"));
        Assert.DoesNotContain("Ola", visitor.Text, StringComparison.Ordinal);
    }
}
