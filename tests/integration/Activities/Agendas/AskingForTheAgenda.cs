namespace NetworkBackend.Tests.Agendas;

/// <summary>A partner reads <c>/v1/agenda</c>.</summary>
[Collection("gateway")]
public class AskingForTheAgenda(RunningGateway gateway)
{
    [Fact]
    public async Task an_occurrence_has_title_state_reason_place_and_a_working_page_link()
    {
        var centre = await gateway.CreateCentre();
        var offering = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    venue = "Storstua",
                    publish = true,
                    texts = new[]
                    {
                        new
                        {
                            language = "nb",
                            title = "Kafé",
                            body = "",
                        },
                        new
                        {
                            language = "nn",
                            title = "Kaffistove",
                            body = "",
                        },
                    },
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "thu" },
                            starts = "11:00",
                            ends = "13:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");

        var page = await gateway
            .Public.Get($"/v1/agenda?from=2099-12-31&to=2099-12-31&centre={centre}&place=hamr&lang=nn")
            .IsStatus(200);

        Assert.Equal(("Hamar", true), (page.Text("place"), page.Json.GetProperty("guessed").GetBoolean()));
        var date = Assert.Single(page.Items);
        Assert.Equal(
            [
                $"{offering}-20991231",
                "Kaffistove",
                "ring-first",
                "eve",
                "Mange held stengt denne dagen.",
                "walk-in",
                offering,
            ],
            new[] { "id", "title", "state", "cause", "reason", "join", "offering" }.Select(it =>
                date.GetProperty(it).GetString()
            )
        );
        Assert.Equal("Storstua", date.GetProperty("place").GetProperty("venue").GetString());
        await gateway.Public.Get(date.GetProperty("page").GetString()!, ("Accept", "text/html")).IsStatus(200);
    }

    [Theory]
    [InlineData("/v1/agenda?from=9999-12-31", 422, "agenda.days")]
    [InlineData("/v1/agenda?from=0001-01-01", 422, "agenda.days")]
    [InlineData("/v1/agenda?from=2027-01-02&to=2027-01-01", 422, "agenda.days")]
    [InlineData("/v1/agenda?from=2027-01-01&to=2028-06-01", 422, "agenda.days")]
    [InlineData("/v1/agenda?place=xyzzyqwerty", 404, "agenda.no_such_place")]
    [InlineData("/v1/agenda?centre=ingen-slik", 404, "agenda.no_such_centre")]
    [InlineData("/v1/offerings/dates?from=9999-12-31", 422, "offerings.days")]
    [InlineData("/v1/offerings/dates?from=9997-12-31&to=9999-12-31", 422, "offerings.days")]
    public async Task an_invalid_date_range_gets_422_and_an_unknown_place_or_centre_404(
        string address,
        int status,
        string code
    ) => await gateway.Public.Get(address).IsProblem(status, code);

    [Theory]
    [InlineData("0002-01-01")]
    [InlineData("9997-12-31")]
    public async Task the_earliest_and_latest_supported_dates_get_200(string day) =>
        await gateway.Public.Get($"/v1/agenda?from={day}&limit=1").IsStatus(200);

    [Fact]
    public async Task a_paused_offering_leaves_the_agenda_immediately()
    {
        var centre = await gateway.CreateCentre();
        var offering = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    texts = ExampleItems.InBokmal("Kafé", ""),
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "tue" },
                            starts = "11:00",
                            ends = "13:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
        var address = $"/v1/agenda?from=2099-03-02&centre={centre}";
        Assert.Single((await gateway.Public.Get(address)).Items);

        await gateway.Operator.Post($"/v1/offerings/{offering}/pause", new { }).IsStatus(200);

        Assert.Empty((await gateway.Public.Get(address)).Items);
    }
}
