using System.Text;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Tests.Feeds.Syndication;

namespace NetworkBackend.Tests.Selections;

[Collection("gateway")]
[Trait("Size", "rest")]
public sealed class AskingForASelection(RunningGateway gateway)
{
    [Theory]
    [InlineData("/feeds/all.rss?topic=rus", 400, "belonging, identity, hope")]
    [InlineData("/feeds/all.rss?kind=course", 400, "report, booklet")]
    [InlineData("/v1/agenda?kind=report", 400, "self-help-group")]
    [InlineData("/feeds/responses.rss?tag=rus", 400, "centre, member, network, region, place, radius, topic, kind, q")]
    [InlineData("/feeds/responses.html?tag=rus", 400, "centre, member, network, region, place, radius, topic, kind, q")]
    [InlineData("/feeds/activities.rss?county=Lofoten", 400, "Agder, Akershus")]
    [InlineData("/v1/agenda?online=yes", 400, "true, false")]
    [InlineData("/del?q=xyzzy", 200, "all.rss?placeholder=true&amp;q=xyzzy&amp;withActivities=false")]
    [InlineData("/del?list=joint", 200, "joint.rss?withActivities=false&amp;amp;limit=5")]
    [InlineData("/del?list=joint", 200, "joint.rss</textarea>")]
    [InlineData("/del?list=activities", 200, "Vis utdrag")]
    [InlineData("/feeds/all.rss?withActivities=nei", 400, "must be one of true, false")]
    [InlineData("/feeds/activities.rss?withActivities=false", 400, "withActivities")]
    [InlineData("/feeds/all.rss?placeholder=true&q=xyzzy", 200, "Ingenting her")]
    [InlineData("/feeds/responses.rss?placeholder=true&q=xyzzy&lang=en", 200, "Nothing here")]
    [InlineData("/del?list=activities&anyTime=true&county=oslo", 200, "agenda.ics?county=oslo<")]
    [InlineData("/tilbud?hva=bare-kom", 200, "activities.rss?join=call,walk-in")]
    [InlineData("/tilbud?hva=parorende", 200, "activities.rss?forWhom=relatives")]
    [InlineData("/del?list=consultations", 200, "consultations.rss?placeholder=true")]
    [InlineData("/feeds/consultations.rss?placeholder=true&q=xyzzy", 200, "Ingenting her")]
    [InlineData("/v1/updates?region=Atlantis", 400, "Atlantis")]
    [InlineData("/calendars/agenda.ics?place=xyzzyqwerty", 404, "postcode")]
    [InlineData("/v1/responses?centre=nobody", 404, "/v1/centres")]
    [InlineData("/v1/feeds/all?tag=unused&q=xyzzy", 200, "\"items\":[]")]
    [InlineData("/v1/updates?topic=rus&centre=nobody", 200, "\"items\":[]")]
    [InlineData("/del?place=xyzzyqwerty", 200, "Vi finner ikke «xyzzyqwerty»")]
    [InlineData("/nn/del?list=responses&from=i+fjor&tag=rus&place=", 200, "«Frå og med»: Skriv datoen")]
    [InlineData("/feeds/all.rss?from=2027-01-02&to=2027-01-01", 400, "must be the day of")]
    [InlineData("/calendars/agenda.ics?from=2027-02-01&to=2027-01-01", 400, "must be the day of")]
    [InlineData("/del?place=Os&tag=rus", 200, "/del?list=all&amp;place=Os%2C%20Innlandet&amp;tag=rus#resultat")]
    [InlineData("/del", 200, "name=\"tags\"")]
    [InlineData("/del?tag=arbeid&tags=bolig%2C+rus%2C", 200, "all.rss?tag=arbeid&amp;tag=bolig&amp;tag=rus")]
    [InlineData("/del?tag=mat%2C+drikke", 200, "all.rss?tag=mat%2C%20drikke")]
    [InlineData("/del?list=activities&from=2026-01-01", 200, "Lista begynner alltid")]
    [InlineData("/del?list=responses&from=2026-01-01", 200, "href=\"/del?list=activities\"")]
    public async Task an_invalid_selection_gets_an_error_explaining_the_valid_values(
        string address,
        int status,
        string expected
    ) => Assert.Contains(expected, await Text(address, status), StringComparison.Ordinal);

    [
        Theory,
        InlineData("/feeds/all.rss?topic=rus"),
        InlineData("/v1/agenda?place=xyzzyqwerty"),
        InlineData("/feeds/centres/nobody.rss")
    ]
    [InlineData("/feeds/all.rss?from=2027-01-02&to=2027-01-01")]
    public async Task a_webhook_with_an_invalid_selection_gets_422(string selection) =>
        await gateway
            .Operator.Post("/v1/webhooks", new { url = "http://127.0.0.1:1024/", selection })
            .IsProblem(422, "webhook.selection_invalid");

    [Fact]
    public async Task the_agenda_calendar_shows_group_titles_and_is_linked_only_from_the_sharing_page()
    {
        var centre = await gateway.CreateCentre();
        await FollowingASelection.CreateOffering(gateway.Operator, centre, "angst");

        var calendar = (await Text($"/calendars/agenda.ics?centre={centre}&tag=Angst")).Replace(
            "\r\n ",
            "",
            StringComparison.Ordinal
        );
        Assert.Matches($"SUMMARY.*:Angstringen\r\nDESCRIPTION.*:{centre}.*/tilbud/{centre}-off-", calendar);
        Assert.Matches(
            @"(?s)viser hva gruppene heter.*/calendars/agenda\.ics\?tag=angst",
            await Text("/del?list=activities&tag=angst")
        );
        Assert.DoesNotMatch("(?i)<link>[^<]*angst", await Text($"/feeds/activities.rss?centre={centre}&tag=angst"));
        foreach (
            var page in new[]
            {
                "/tilbud",
                "/aktiviteter",
                "/nyheter",
                "/horingssvar",
                $"/sentre/{centre}",
                "/feeds/activities.html",
                "/feeds.html",
            }
        )
        {
            var html = await Text(page);
            Assert.DoesNotContain("agenda.ics", html, StringComparison.Ordinal);
            Assert.Matches("(?s)application/rss.*href=\"/del", html);
        }
    }

    [Fact]
    public async Task deleted_entries_in_a_tag_feed_do_not_reveal_a_removed_tag()
    {
        var (staff, centre) = (gateway.Operator, await gateway.CreateCentre());
        var corrected = await FollowingASelection.Publish(staff, centre, "Kari");
        var withdrawn = await FollowingASelection.Publish(staff, centre, "Kari");
        await staff.Patch($"/v1/updates/{corrected}", new { tags = Array.Empty<string>() }, IfMatch.Any).IsStatus(200);
        await FollowingASelection.Withdraw(staff, withdrawn);

        var feedPath = $"/feeds/all.atom?centre={centre}";
        foreach (var id in new[] { corrected, withdrawn })
        {
            Assert.Matches($"deleted-entry [^>]*{id}", await Text($"{feedPath}&tag=Kari"));
            Assert.Matches($"deleted-entry [^>]*{id}", await Text($"{feedPath}&tag=Ola"));
        }

        Assert.DoesNotContain("deleted-entry", await Text($"{feedPath}&tag=rus"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_agenda_feed_is_valid_atom()
    {
        var centre = await gateway.CreateCentre();
        await FollowingASelection.CreateOffering(gateway.Operator, centre, "tur");
        var path = $"feeds/activities.atom?centre={centre}";
        var feed = await gateway.Public.Get($"/{path}");
        Assert.Empty(
            FeedRules.BrokenByAtom(feed.Body, $"{gateway.Public.Http.BaseAddress}{path}", feed.Header("Content-Type"))
        );
    }

    [Fact]
    public async Task the_cursor_of_a_whole_feed_is_refused_in_a_selection()
    {
        var centre = await gateway.CreateCentre();
        string[] lists = [$"/feeds/all.json?centre={centre}", $"/v1/feeds/all?centre={centre}"];

        await Assert.AllAsync(lists, list =>
            gateway.Public.Get($"{list}&cursor={Cursor.Encode(list, "2")}").IsProblem(400, "cursor.invalid")
        );
    }

    [Fact]
    public async Task the_doors_endpoint_is_paginated_and_lists_every_selected_centre_once()
    {
        string[] centres = [await gateway.CreateCentre(), await gateway.CreateCentre(), await gateway.CreateCentre()];
        var first = await gateway.Public.Get($"/v1/doors?centre={string.Join(',', centres)}&limit=2");
        var second = await gateway.Public.Get(first.Text("next"));
        Assert.Equal(
            centres.Order(),
            first.Items.Concat(second.Items).Select(it => it.GetProperty("centre").GetString()).Order()
        );
        Assert.Null(second.Text("next"));
    }

    private async Task<string> Text(string address, int status = 200) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address)).IsStatus(status).Body);
}
