using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.OpeningHours;

[Collection("gateway")]
[Trait("Size", "rest")]
public class KeepingHoursAtTheDesk(RunningGateway gateway)
{
    [Fact]
    public async Task two_fields_set_the_hours_of_all_weekdays_and_single_days_can_differ()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"), ("fra-5", "12"), ("til-5", "14.30"));
        Assert.Equal($"/desk/{centre}/apningstider?gjort=apningstider-ok", person.Address);
        Assert.Equal(["mon tue wed thu fri 09:00–15:00", "sat 12:00–14:30"], await Times(centre));

        // Friday closes earlier, the other days later, and Saturday not at all.
        await person.Press(
            "Lagre",
            ("til-4", "12:00"),
            ("fra-alle", "09:00"),
            ("til-alle", "16:00"),
            ("fra-5", ""),
            ("til-5", "")
        );
        Assert.Equal(["mon tue wed thu 09:00–16:00", "fri 09:00–12:00"], await Times(centre));
    }

    [Fact]
    public async Task an_end_before_the_start_is_refused_and_the_form_keeps_the_input()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("fra-0", "15:00"), ("til-0", "09:00"), ("forste", "Bare kom"));
        person.Shows("Sluttiden må være etter starttiden");
        Assert.Equal("15:00", person.Page.QuerySelector("[name='fra-0']")!.GetAttribute("value"));
        Assert.Contains(
            "Bare kom",
            person.Page.QuerySelector("[name='forste']")!.TextContent,
            StringComparison.Ordinal
        );
        await gateway.Public.Get($"/v1/centres/{centre}/hours").IsProblem(404, "hours.not_found");
    }

    [Fact]
    public async Task staff_can_add_and_remove_a_closed_period()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        await person.Send(Answer(centre, "2099-12-24", "2100-01-01", "stengt", "Stengt i jula"));
        person.Shows("«Stengt i jula»");

        await person.Press("Ta bort");
        person.ShowsNo("«Stengt i jula»");
    }

    [Fact]
    public async Task saving_the_form_keeps_opening_times_beyond_the_daily_rows()
    {
        var centre = await gateway.CreateCentre();
        await gateway
            .Operator.Send(
                "PUT",
                $"/v1/centres/{centre}/hours",
                Client.Raw(
                    """
                    { "visits": "walk-in", "from": "2026-01-05", "times": [
                      { "days": ["mon", "thu"], "starts": "09:00", "ends": "11:30" }, { "days": ["mon", "fri"], "starts": "12:30", "ends": "15:00" },
                      { "days": ["mon", "sat"], "starts": "18:00", "ends": "24:00" }, { "days": ["sun"], "starts": "16:00", "ends": "08:00", "overnight": true },
                      { "days": ["tue", "wed"], "starts": "20:00", "ends": "02:00", "every": 2 }] }
                    """
                ),
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        var before = await Times(centre);
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");

        await person.Press("Lagre", ("forste", "Bare kom"));
        Assert.Equal(before, await Times(centre));

        await person.Press("Lagre", ("til-4", "14:00"), ("dag", "hverdager"), ("fra-ny", "7"), ("til-ny", "8"));
        Assert.Equal(
            [
                "mon thu 09:00–11:30",
                "fri 12:30–14:00",
                "sat 18:00–00:00",
                "sun 16:00–08:00",
                "mon 12:30–15:00",
                "mon 18:00–00:00",
                "tue wed 20:00–02:00",
                "mon tue wed thu fri 07:00–08:00",
            ],
            await Times(centre)
        );
    }

    [Fact]
    public async Task long_overnight_hours_are_saved_after_a_confirmation()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("dag", "Friday"), ("fra-ny", "16:00"), ("til-ny", "08:00"));
        await person.Press(
            "Lagre",
            ("natt", "on"),
            ("dag", person.Page.QuerySelector("[name=dag] [selected]")!.GetAttribute("value"))
        );
        Assert.Equal(["fri 16:00–08:00"], await Times(centre));
    }

    /// <summary>6 February 2099 is a Friday.</summary>
    [Fact]
    public async Task an_exception_over_closed_days_or_another_exception_is_saved_after_a_confirmation()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/apningstider");
        await person.Press("Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));

        await person.PressEnter(
            ("kl-fra", "12:00"),
            ("kl-til", "16:00"),
            ("dag-fra", "2099-02-06"),
            ("dag-til", "2099-02-08")
        );
        await person.Press("Åpent alle dagene");
        var open = Assert.Single(await Exceptions());
        Assert.Equal(
            (1, true),
            (open.GetProperty("times").GetArrayLength(), open.GetProperty("onClosedDays").GetBoolean())
        );

        await person.Send(Answer(centre, "2099-02-01", "2099-02-28", "stengt", "Vi pusser opp"));
        await person.Press("Nei, det nye gjelder alle dagene");
        Assert.Equal("Vi pusser opp", Assert.Single(await Exceptions()).GetProperty("reason").GetString());

        async Task<JsonElement[]> Exceptions() =>
            [
                .. (await gateway.Public.Get($"/v1/centres/{centre}/hours"))
                    .Json.GetProperty("exceptions")
                    .EnumerateArray(),
            ];
    }

    [Fact]
    public async Task staff_are_prompted_to_confirm_old_opening_hours_with_one_tap()
    {
        var centre = await gateway.CreateCentre();
        var week = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "08:00",
                ends = "15:30",
            },
        };
        await gateway.Operator.Put(
            $"/v1/centres/{centre}/hours",
            new
            {
                visits = "walk-in",
                times = week,
                @checked = "2026-01-02",
            },
            ("If-None-Match", "*")
        );
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Follow("Stemmer tidene?");
        await person.Press("Ja, alt stemmer");
        await person.Open($"/desk/{centre}");
        person.ShowsNo("Stemmer tidene?");
    }

    [Fact]
    public async Task a_help_word_added_at_the_desk_is_found_in_the_shared_list()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        await person.Open($"/desk/{centre}/hjelpeord");
        var forms = person.Page.QuerySelectorAll("[name='nummer']");
        var word = gateway.UniqueName("vaffel");
        await person.Send(
            new(HttpMethod.Post, $"/desk/{centre}/hjelpeord")
            {
                Content = new FormUrlEncodedContent(
                    new Dictionary<string, string>
                    {
                        ["nr"] = word,
                        ["versjon"] = person.Page.QuerySelector("[name='versjon']")!.GetAttribute("value")!,
                        ["nummer"] = $"{forms.Length - 1}",
                        ["ord"] = word,
                        ["til-0"] = centre,
                        ["navn-0"] = "",
                    }
                ),
            }
        );
        Assert.Equal(200, person.Status);
        var found = Assert.Single(
            await gateway
                .Services.GetRequiredService<IGrainFactory>()
                .HelpWordQueries.ListMatches(word, "nn", CancellationToken.None)
        );
        Assert.Equal((centre, centre), (found.Target, found.Title));
    }

    private static HttpRequestMessage Answer(string centre, string from, string until, string answer, string reason) =>
        new(HttpMethod.Post, $"/desk/{centre}/apningstider/unntak")
        {
            Content = new FormUrlEncodedContent(
                new Dictionary<string, string>
                {
                    ["nr"] = from,
                    ["dag-fra"] = from,
                    ["dag-til"] = until,
                    ["svar"] = answer,
                    ["grunn"] = reason,
                }
            ),
        };

    private async Task<string[]> Times(string centre) =>
        [
            .. from time in (await gateway.Public.Get($"/v1/centres/{centre}/hours"))
                .Json.GetProperty("times")
                .EnumerateArray()
            let days = string.Join(' ', time.GetProperty("days").EnumerateArray().Select(it => it.GetString()))
            select $"{days} {time.GetProperty("starts").GetString()}–{time.GetProperty("ends").GetString()}",
        ];
}
