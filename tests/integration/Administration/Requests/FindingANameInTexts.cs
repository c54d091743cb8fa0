using AngleSharp.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Requests;

/// <summary>A leader searches at the desk for somebody whom texts mention.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class FindingANameInTexts(RunningGateway gateway)
{
    private const string Name = "Torunn Vikesland";

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task a_corrected_update_is_found_as_an_internal_earlier_version_until_that_is_erased()
    {
        var centre = await gateway.CreateCentre();
        var update = await Publish(centre, $"Da <b> kom, sang {Name} for oss.");
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        var hit = Assert.Single(await Search(leader, centre));
        Assert.Equal(($"/desk/{centre}/saker/{update}?treff=ja", "Offentlig"), (LinkOf(hit), StateOf(hit)));
        Assert.Equal(["Torunn", "Vikesland"], hit.QuerySelectorAll("mark").Select(it => it.TextContent));
        Assert.Contains("for oss.", hit.TextContent, StringComparison.Ordinal);
        Assert.Null(hit.QuerySelector("b"));
        Assert.DoesNotContain("Vikesland", $"{leader.Address} {leader.Page.Title}", StringComparison.OrdinalIgnoreCase);

        var corrected = new { texts = ExampleItems.InBokmal("Nytt", "En gjest sang.") };
        await gateway.Operator.Patch($"/v1/updates/{update}", corrected, IfMatch.Any).IsStatus(200);
        hit = Assert.Single(await Search(leader, centre));
        Assert.Contains("Tidligere versjon", hit.TextContent, StringComparison.Ordinal);
        Assert.Equal("Internt", StateOf(hit));

        await leader.Open(LinkOf(hit));
        await leader.Press("Slett alle for godt");
        Assert.Empty(await Search(leader, centre));
    }

    [Fact]
    public async Task drafts_and_deleted_drafts_are_found_as_not_public()
    {
        var centre = await gateway.CreateCentre();
        await Publish(centre, Name, publish: false);
        var deleted = await Publish(centre, Name, publish: false);
        await Grains.Update(new(deleted)).DeleteDraft(ByEditorOf(centre), default).Succeeds();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hits = await Search(leader, centre);

        Assert.Equal(["Internt", "Internt"], hits.Select(StateOf));
        foreach (var link in hits.Select(LinkOf))
        {
            await leader.Open(link);
            leader.Shows(Name);
        }
    }

    [Fact]
    public async Task a_text_with_eight_separate_mentions_shows_all_eight()
    {
        var centre = await gateway.CreateCentre();
        var pause = string.Concat(Enumerable.Repeat(" Så tok vi en pause.", 10));
        var paragraphs = Enumerable.Range(1, 8).Select(number => $"{Name} sang vers {number}.{pause}");
        await Publish(centre, string.Join("\n\n", paragraphs));
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hit = Assert.Single(await Search(leader, centre));

        Assert.Equal(8, hit.QuerySelectorAll("blockquote").Length);
    }

    [Theory]
    [InlineData("Jose Berg", "José Berg kom.")]
    [InlineData("José Berg", "Jose Berg kom.")]
    [InlineData("Bo", "Det var Bos idé.")]
    [InlineData("Per", "Vi takker Pers familie.")]
    [InlineData("Anne-Lise", "Anne Lise kom.")]
    [InlineData("91234567", "Ring 912 34 567.")]
    [InlineData("torunn@example.org", "Skriv til Torunn@example.org.")]
    [InlineData("Vikesland", "[Les mer](https://example.org/torunn-vikesland)")]
    public async Task news_is_found_by_the_same_rules_as_other_texts(string typed, string body)
    {
        var centre = await gateway.CreateCentre();
        await Publish(centre, body, publish: false);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        Assert.Single(await Search(leader, centre, typed));
    }

    [Fact]
    public async Task minutes_and_group_work_link_to_forms_that_have_the_name()
    {
        var centre = await gateway.CreateCentre();
        var activity = await ActivityWithMinutes(centre);
        await Write(centre, activity, PartId.OfQuestion(1), $"{Name} ville ha lengre pauser.");
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hits = await Search(leader, centre);

        Assert.Equal(["Gruppearbeid", "Referat"], hits.Select(it => it.QuerySelector(".by")!.TextContent));
        Assert.All(hits, it => Assert.Equal("Internt", StateOf(it)));
        foreach (var link in hits.Select(LinkOf))
        {
            await leader.Open(link);
            Assert.Contains(leader.Page.QuerySelectorAll("textarea"), it =>
                it.TextContent.Contains(Name, StringComparison.Ordinal)
            );
            Assert.NotNull(leader.Page.QuerySelector("[name=slett-gammelt]"));
        }
    }

    [Fact]
    public async Task an_invited_centre_finds_minutes_only_after_it_has_become_an_organiser()
    {
        var owner = await gateway.CreateCentre();
        var invited = await gateway.CreateCentre();
        var activity = await ActivityWithMinutes(owner, invited);
        await Publish(owner, Name);
        using var leader = await Visitor.SignInAt(gateway, invited, "leader");
        Assert.Empty(await Search(leader, invited));

        await gateway.Operator.Post($"/v1/activities/{activity}/organisers/{invited}/accept", null).IsStatus(200);

        Assert.Contains("Referat", Assert.Single(await Search(leader, invited)).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_page_is_erased_by_following_its_hit()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/sider/ny");
        await leader.Press("Publiser", ("tittel-side", $"{Name} forteller"), ("tekst-side", "Tre år."));

        await leader.Open(LinkOf(Assert.Single(await Search(leader, centre))));
        await leader.Press("Publiser", ("tittel-side", "En gjest forteller"));
        var earlier = Assert.Single(await Search(leader, centre));
        Assert.Equal("Internt", StateOf(earlier));
        await leader.Open(LinkOf(earlier));
        await leader.Press("Publiser", ("slett-gammelt", "ja"));

        Assert.Empty(await Search(leader, centre));
    }

    [Fact]
    public async Task the_place_of_an_activity_is_found_although_it_is_in_the_event_log()
    {
        var centre = await gateway.CreateCentre();
        var proposal = ExampleItems.Activity(
            centre,
            "2099-11-01T18:00",
            "2099-11-01T20:00",
            seats: 5,
            place: $"Hos {Name}"
        );
        await gateway.Operator.Post("/v1/activities", proposal).IsStatus(201);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        await leader.Open(LinkOf(Assert.Single(await Search(leader, centre))));

        Assert.NotNull(leader.Page.QuerySelector($"input[value='Hos {Name}']"));
    }

    [Fact]
    public async Task each_hit_opens_the_folds_around_the_name_and_the_box_that_erases()
    {
        var centre = await gateway.CreateCentre();
        await Publish(centre, Name);
        var activityPath = $"/v1/activities/{await ActivityWithMinutes(centre)}";
        await gateway.Operator.Post($"{activityPath}/confirm", null, IfMatch.Any).IsStatus(200);
        var cancellation = ExampleItems.Shape("cancelled", $"{Name} er bortreist");
        await gateway.Operator.Post($"{activityPath}/shape", cancellation, IfMatch.Any).IsStatus(200);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/senteret");
        await leader.Press("Lagre", ("om", $"Spør etter {Name}."));

        var links = (await Search(leader, centre)).Select(LinkOf).Distinct().ToArray();

        Assert.Equal(4, links.Length);
        foreach (var link in links)
        {
            await leader.Open(link);
            var inputs = leader.Page.QuerySelectorAll("input:not([type=hidden]), textarea");
            var visible = inputs.Where(it => it.Closest("details:not([open])") is null).ToArray();
            Assert.Contains(visible, it => it.OuterHtml.Contains(Name, StringComparison.Ordinal));
            Assert.Contains(visible, it => it.GetAttribute("name") == "slett-gammelt");
        }
    }

    [Fact]
    public async Task a_name_in_an_imported_address_leads_to_erasing_the_whole_update()
    {
        var centre = await gateway.CreateCentre();
        const string Link = "https://example.org/torunn-vikesland-fant-hap/";
        ImportedNews news = new(
            new(centre),
            new("src-mmmmmmmmmmmm"),
            new("nb", "Håp", "En gjest forteller."),
            Link,
            Published: null,
            IsHeld: false
        );
        await Grains.Update(new("upd-namedaddress")).ImportPost(ByEditorOf(centre), news, default).Succeeds();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hit = Assert.Single(await Search(leader, centre));
        await leader.Open(LinkOf(hit));
        await leader.Press("Lagre endringen", ("slett-gammelt", "on"));

        Assert.Empty(await Search(leader, centre));
    }

    [Fact]
    public async Task the_reason_for_a_past_day_is_erased_by_following_its_hit_and_the_day_stays()
    {
        var centre = await gateway.CreateCentre();
        var day = DateOnly.FromDateTime(TestClock.Now.UtcDateTime).AddDays(-5);
        var week = WeeklyTimes.None with
        {
            Exceptions = [new(day, Until: null, Times: [], Reason: $"{Name} er borte") { ReasonIsPublic = true }],
        };
        var hours = Grains.Hours(new(centre));
        await hours
            .SaveHours(ByEditorOf(centre), new(week, NetworkBackend.OpeningHours.Visits.WalkIn), default)
            .Succeeds();
        var created = await gateway.Operator.Post("/v1/offerings", ExampleItems.Of("offerings", centre)).IsStatus(201);
        var offering = Grains.Offering(new(created.Text("id")));
        var facts = (await offering.Get(Caller.Public, default)).Value!.Facts;
        await offering
            .Edit(ByEditorOf(centre), facts with { Times = week }, OfferingEditOptions.None, default)
            .Succeeds();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hits = await Search(leader, centre);
        Assert.Equal(2, hits.Length);
        foreach (var link in hits.Select(LinkOf))
        {
            await leader.Open(link);
            Assert.NotNull(leader.Page.QuerySelector("details[open] [name=slett-grunn]"));
            await leader.Press("Slett grunnen");
        }

        Assert.Empty(await Search(leader, centre));
        Assert.Single((await hours.Get(default)).Value!.Hours.Week.Exceptions);
        Assert.Single((await offering.Get(Caller.Public, default)).Value!.Facts.Times.Exceptions);
    }

    [Theory, InlineData(null), InlineData("Nå er det greit.")]
    public async Task a_later_answer_erases_the_words_of_the_earlier_one(string? laterWords)
    {
        var invited = await gateway.CreateCentre();
        var draft = ExampleItems.Update(await gateway.CreateCentre(), inviteCentres: [invited]);
        var id = (await gateway.Operator.Post("/v1/updates", draft).IsStatus(201)).Text("id");
        var update = Grains.Update(new(id));
        InvitationAnswer no = new(new(invited), ConsentAnswer.Decline) { Comment = $"Spør {Name} først." };
        await update.AnswerInvitation(ByEditorOf(invited), no, default).Succeeds();

        var yes = no with { Answer = ConsentAnswer.Accept, Comment = laterWords };
        var command = ByEditorOf(invited);
        await update.AnswerInvitation(command, yes, default).Succeeds();
        await update.AnswerInvitation(command, yes, default).Succeeds();

        var stored = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query(
                $"SELECT body FROM content WHERE stream = {$"update/u:{id}"} AND body NOT IN ('', 'Tekst.')",
                row => row.Text("body"),
                default
            );
        Assert.Equal(laterWords, stored.SingleOrDefault());
    }

    [Fact]
    public async Task the_stored_data_names_no_centre_that_declined_to_organise()
    {
        var centre = await gateway.CreateCentre();
        var declining = await gateway.CreateCentre();
        var id = await ActivityWithMinutes(centre, declining);
        foreach (var step in new[] { $"organisers/{declining}/leave", "confirm", "open" })
        {
            await gateway.Operator.Post($"/v1/activities/{id}/{step}", null, IfMatch.Any).IsStatus(200);
        }

        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Open($"/desk/{centre}/aktiviteter/{id}/folk");
        await leader.Press("Legg til", ("navn", Name));
        await Search(leader, centre);
        await leader.Press("Vis alt");

        leader.Shows((await gateway.Public.Get($"/v1/centres/{centre}")).Text("name"));
        leader.ShowsNo((await gateway.Public.Get($"/v1/centres/{declining}")).Text("name"));
    }

    [Theory, InlineData("accept", 1), InlineData("decline", 0)]
    public async Task another_centres_update_is_found_only_by_its_co_publishers(string answer, int count)
    {
        var owner = await gateway.CreateCentre();
        var centre = await gateway.CreateCentre();
        var update = ExampleItems.Update(owner, body: Name, inviteCentres: [centre], publish: true);
        var id = (await gateway.Operator.Post("/v1/updates", update).IsStatus(201)).Text("id");
        await gateway.Operator.Post($"/v1/updates/{id}/consents/{centre}", new { answer }, IfMatch.Any).IsStatus(200);
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");

        var hits = await Search(leader, centre);

        Assert.Equal(count, hits.Length);
        Assert.All(hits, it => Assert.Matches($"(?s)Be .*{owner} om å slette dette.*Offentlig", it.TextContent));
    }

    private static async Task<IElement[]> Search(Visitor leader, string centre, string typed = Name)
    {
        await leader.Open($"/desk/{centre}/innsyn");
        await leader.Press("Søk", ("sok", typed));
        return [.. leader.Page.QuerySelector("#tekster")!.QuerySelectorAll("li")];
    }

    private static string LinkOf(IElement hit) => hit.QuerySelector("a")!.GetAttribute("href")!;

    private static string StateOf(IElement hit) => hit.QuerySelector(".state")!.TextContent;

    private async Task<string> Publish(string centre, string body, bool publish = true)
    {
        var update = ExampleItems.Update(centre, body: body, publish: publish);
        return (await gateway.Operator.Post("/v1/updates", update).IsStatus(201)).Text("id");
    }

    private async Task<ActivityId> ActivityWithMinutes(string centre, params string[] invited)
    {
        var proposal = ExampleItems.Activity(
            centre,
            "2099-11-01T18:00",
            "2099-11-01T20:00",
            seats: 5,
            organisers: invited
        );
        ActivityId id = new((await gateway.Operator.Post("/v1/activities", proposal).IsStatus(201)).Text("id"));
        await Write(centre, id, PartId.Minutes, $"Til stede: {Name} og Geir.");
        return id;
    }

    private Task Write(string centre, ActivityId activity, PartId part, string text) =>
        Grains
            .Minutes(activity)
            .WritePart(ByEditorOf(centre), part, basedOn: 0, new("Tittel", text), default)
            .Succeeds();

    private static Command ByEditorOf(string centre) =>
        new(TestCaller.Editor(new(centre)), Guid.NewGuid().ToString(), "");
}
