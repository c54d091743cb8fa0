using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class HelpingAtTheDoor(RunningGateway gateway)
{
    /// <summary>An activity with a participant, and its organiser, who looks at the list.</summary>
    private async Task<(Visitor Organiser, string Activity)> Open(bool isSoon)
    {
        var starts = isSoon ? TypedTime.Soon : new(2099, 1, 19, 17, 0, 0, TimeSpan.Zero);
        string Local(int hours) => TypedTime.Of(starts.AddHours(hours));
        var centre = await gateway.CreateCentre();
        var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/ny");
        await organiser.Press(
            "Lagre",
            ("tittel", "Kaffe"),
            ("sted", "Hamar"),
            ("plasser", "9"),
            ("fra", Local(0)),
            ("til", Local(2))
        );
        await organiser.PublishActivity();
        var path = organiser.Path;
        using Visitor participant = new(gateway.Public.Http.BaseAddress!);
        await participant.Open($"/pamelding/{path.Split('/')[^1]}");
        await participant.Press(
            "Meld meg på",
            ("navn", "Åse Berg"),
            ("kontakt", "912 34 567"),
            ("merknad", "Rullestol")
        );
        await organiser.Open($"{path}/folk");
        return (organiser, path.Split('/')[^1]);
    }

    private static string LinkIn(Visitor organiser) =>
        new Uri(organiser.Page.QuerySelector("#dor input[readonly]")!.GetAttribute("value")!).AbsolutePath;

    private async Task<Visitor> Volunteer(string link)
    {
        Visitor volunteer = new(gateway.Public.Http.BaseAddress!);
        await volunteer.Open(link);
        return volunteer;
    }

    [Fact]
    public async Task the_check_in_link_shows_only_names_and_attendance()
    {
        var (organiser, activity) = await Open(isSoon: true);
        using var disposed = organiser;
        await organiser.Press("Lag en lenke");
        using var one = await Volunteer(LinkIn(organiser));
        using var two = await Volunteer(LinkIn(organiser));

        // Chats open links to show what is there.
        Assert.DoesNotContain("Åse", one.Page.Source.Text, StringComparison.Ordinal);
        Assert.Equal("strict-origin", one.Headers.GetValues("Referrer-Policy").Single());
        await one.Press("Åpne lista");
        one.Shows("0 av 1 har møtt");
        Assert.All(["912 34 567", "91234567", "Rullestol"], it =>
            Assert.DoesNotContain(it, one.Page.Source.Text, StringComparison.Ordinal)
        );
        Assert.DoesNotContain(one.Page.QuerySelectorAll("a"), it =>
            it.GetAttribute("href")!.StartsWith("/desk", StringComparison.Ordinal)
        );
        await one.Press("Kryss av");
        await two.Press("Åpne lista");
        two.Shows("1 av 1 har møtt");
        await two.Press("Angre");
        two.Shows("0 av 1 har møtt");

        var log = (await gateway.Operator.Get($"/v1/audit?stream=activity/{activity}&limit=2")).Items.Select(it =>
            it.GetProperty("sentence").GetString()!
        );
        Assert.All(log, it =>
            Assert.Matches("^Somebody who is not named .* with the link for the door that per-[a-z0-9]+ made\\.$", it)
        );
    }

    [Fact]
    public async Task a_tick_that_the_script_sends_is_answered_with_one_row()
    {
        var (organiser, _) = await Open(isSoon: true);
        using var disposed = organiser;
        await organiser.Press("Legg til og kryss av", ("navn", "Ola"), ("antall", "2"));
        await organiser.Press("Lag en lenke");
        using var volunteer = await Volunteer(LinkIn(organiser));
        await volunteer.Press("Åpne lista");

        foreach (var visitor in new[] { organiser, volunteer })
        {
            var form = visitor.Page.QuerySelector("[data-name='åse berg'] form[data-retry]")!;
            form.SetAttribute("action", $"{visitor.Path}?rad=ja");
            await visitor.Press("Kryss av");

            Assert.Null(visitor.Page.QuerySelector("main"));
            Assert.Matches(
                "(?s)Åse Berg.*Har møtt.*Angre",
                Assert.Single(visitor.Page.QuerySelectorAll("li")).TextContent
            );
        }

        Assert.Equal("3 av 3 har møtt", volunteer.Page.QuerySelector("[data-count]")!.TextContent.TrimEnd('.'));
    }

    [Fact]
    public async Task a_check_in_link_stops_working_when_replaced_revoked_or_its_creator_leaves()
    {
        var (organiser, _) = await Open(isSoon: false);
        using var disposed = organiser;
        await organiser.Press("Lag en lenke");
        var first = LinkIn(organiser);
        using var volunteer = await Volunteer(first);
        volunteer.Shows("Lista kommer her");

        await organiser.Press("Lag en ny, så den gamle ikke virker");
        var second = LinkIn(organiser);
        await Expect(volunteer, (first, 404), (second, 200));
        await organiser.Press("Trekk tilbake lenken");
        await organiser.Press("Lag en lenke");
        var third = LinkIn(organiser);
        await Expect(volunteer, (second, 404), (third, 200));

        var centre = organiser.CurrentOrganisation;
        var maker = (await gateway.Operator.Get($"/v1/centres/{centre}/staff"))
            .Items.Single()
            .GetProperty("person")
            .GetString();
        await gateway.Operator.Delete($"/v1/centres/{centre}/staff/{maker}").IsStatus(204);
        await Expect(volunteer, (third, 404));
        await gateway.Operator.Put($"/v1/centres/{centre}/staff/{maker}", new { role = "editor" }).IsStatus(200);
        await Expect(volunteer, (third, 404));
    }

    [Fact]
    public async Task creating_a_check_in_link_needs_a_key_that_may_read_registrations()
    {
        var (organiser, activity) = await Open(isSoon: false);
        using var disposed = organiser;
        var centre = organiser.CurrentOrganisation;
        var path = $"/v1/activities/{activity}/door-link";
        await (await gateway.IssueKeyFor(centre, "editor", "activities.write"))
            .Post(path, null)
            .IsProblem(403, "registration.names_out_of_scope");
        var key = await gateway.IssueKeyFor(centre, "editor", "activities.write", "registrations.read");
        var link = (await key.Post(path, null)).IsStatus(201).Text("link");
        using var volunteer = await Volunteer(link);
        Assert.Equal(200, volunteer.Status);

        await gateway.Operator.Delete($"/v1/keys/key-{key.Key!.Split('_')[1]}").IsStatus(204);
        await Expect(volunteer, (link, 404));
    }

    private static async Task Expect(Visitor volunteer, params (string Link, int Status)[] all)
    {
        foreach (var (link, status) in all)
        {
            await volunteer.Open(link);
            Assert.Equal(status, volunteer.Status);
        }
    }
}
