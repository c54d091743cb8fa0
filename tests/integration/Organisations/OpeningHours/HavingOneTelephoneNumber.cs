using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

[Collection("gateway")]
[Trait("Size", "rest")]
public class HavingOneTelephoneNumber(RunningGateway gateway)
{
    private const string First = "61 11 11 11",
        Second = "62 22 22 22",
        Third = "63 33 33 33";

    private static readonly (string, string) create = ("If-None-Match", "*");

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task changing_the_phone_number_on_the_centre_or_the_hours_updates_both()
    {
        var centre = await NewCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var written = await editor
            .Put(HoursOf(centre), new { visits = "walk-in", telephone = Second }, create)
            .IsStatus(201);
        Assert.Equal((Second, Second), await Numbers(centre));

        // The centre's message about this change makes no new version.
        Assert.True(await Grains.Centre(new(centre)).DispatchOutbox(CancellationToken.None));
        await editor.Put(HoursOf(centre), new { visits = "ring-first" }, ("If-Match", written.Tag!)).IsStatus(200);
        Assert.Equal((Second, Second), await Numbers(centre));

        var read = await gateway.Public.Get(HoursOf(centre));
        await PutCentre(centre, Third, IfMatch.Any);
        Assert.Equal((Third, Third), await Numbers(centre));
        await editor.Put(HoursOf(centre), read.Json, ("If-Match", read.Tag!)).IsProblem(412, "precondition.failed");
        Assert.Equal((Third, Third), await Numbers(centre));
    }

    [Fact]
    public async Task a_refused_or_replayed_hours_request_leaves_the_phone_number_unchanged()
    {
        var centre = await NewCentre();
        var key = ("Idempotency-Key", gateway.UniqueName("key"));
        await gateway
            .Operator.Put(HoursOf(centre), new { visits = "walk-in", telephone = First }, create)
            .IsStatus(201);
        await gateway
            .Operator.Put(
                HoursOf(centre),
                new
                {
                    visits = "walk-in",
                    telephone = Second,
                    @checked = "2099-01-01",
                },
                IfMatch.Any
            )
            .IsStatus(422);
        await gateway
            .Operator.Put(HoursOf(centre), new { visits = "walk-in", telephone = new string('9', 41) }, IfMatch.Any)
            .IsStatus(400);
        Assert.Equal((First, First), await Numbers(centre));

        await gateway
            .Operator.Put(HoursOf(centre), new { visits = "ring-first", telephone = First }, IfMatch.Any, key)
            .IsStatus(200);
        await PutCentre(centre, Third, IfMatch.Any);
        await gateway
            .Operator.Put(HoursOf(centre), new { visits = "ring-first", telephone = First }, IfMatch.Any, key)
            .IsStatus(200);
        Assert.Equal((Third, Third), await Numbers(centre));
    }

    [Fact]
    public async Task the_api_accepts_back_a_free_text_phone_number_stored_by_the_desk()
    {
        var centre = await NewCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/apningstider");
        await kari.Press("Lagre", ("telefon", $"{First} eller {Second}"));
        var read = await gateway.Public.Get(HoursOf(centre));
        Assert.Equal(read.Tag, (await gateway.Operator.Put(HoursOf(centre), read.Json, IfMatch.Any)).IsStatus(200).Tag);
        await PutCentre(centre, First, IfMatch.Any);
    }

    [Theory]
    [InlineData(First)]
    [InlineData(Second)]
    public async Task two_different_stored_phone_numbers_stay_until_staff_choose_one(string right)
    {
        var centre = await CentreWithTwo();
        await gateway
            .Operator.Put(HoursOf(centre), (await gateway.Public.Get(HoursOf(centre))).Json, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Put(HoursOf(centre), new { visits = "ring-first" }, IfMatch.Any).IsStatus(200);
        await PutCentre(centre, First, IfMatch.Any);
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/senteret");
        await kari.Press("Lagre", ("om", "Vi baker."));
        Assert.Equal((First, Second), await Numbers(centre));

        await new Notifications.Desk.TaskFollower(gateway).Follow(centre, "hours.contact", "Hvilket telefonnummer");
        await kari.Open($"/desk/{centre}");
        await kari.Follow("To telefonnummer");
        await kari.Press(right);

        Assert.Equal((right, right), await Numbers(centre));
        kari.ShowsNo("Hvilket telefonnummer");
    }

    [Fact]
    public async Task the_contact_page_shows_the_phone_number_from_the_hours_and_no_conflicting_hours_text()
    {
        var centre = await CentreWithTwo();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open("/kontakt");
        var card = kari.Page.QuerySelector($"h3 a[href$='/{centre}']")!.Closest("li")!.TextContent;
        Assert.Contains(Second, card, StringComparison.Ordinal);
        Assert.DoesNotContain("Stengt på mandager", card, StringComparison.Ordinal);

        await kari.Open($"/desk/{centre}/senteret");
        await kari.Press("Lagre", ("telefon", First));
        Assert.Equal((First, First), await Numbers(centre));
    }

    /// <summary>The profile's event and its outbox message are all that was written.</summary>
    [Fact]
    public async Task a_changed_phone_number_reaches_the_opening_hours_after_a_crash()
    {
        var centre = await CentreWithTwo();
        var profile = (await Grains.Centre(new(centre)).Get(CancellationToken.None)).Value!.Profile;
        await Append<Centre, CentreEvent>(
            new CentreDefinition(),
            centre,
            new() { Profile = profile },
            1,
            new CentreChanged(profile with { Contact = new(Third) })
        );

        Assert.True(await Grains.Teller($"centre/o:{centre}").DispatchOutbox(CancellationToken.None));

        Assert.Equal((Third, Third), await Numbers(centre));
    }

    /// <summary>The profile had the typed number already, so no outbox message would correct the hours.</summary>
    [Fact]
    public async Task retrying_an_interrupted_centre_edit_copies_the_phone_number_to_the_hours_once()
    {
        var centre = await CentreWithTwo();
        var grain = Grains.Centre(new(centre));
        var profile = (await grain.Get(default)).Value!.Profile with { Summary = "Vi baker." };
        Command command = new(Caller.System, gateway.UniqueName("edit"), "");
        await grain.SaveProfile(command, profile, default).Succeeds();
        Assert.Equal((First, Second), await Numbers(centre));

        await grain.EditProfileAndContact(command, profile, pictureAlt: null, erasesEarlier: false, default).Succeeds();
        Assert.Equal((First, First), await Numbers(centre));

        await PutCentre(centre, Third, IfMatch.Any);
        await grain.EditProfileAndContact(command, profile, pictureAlt: null, erasesEarlier: false, default).Succeeds();
        Assert.Equal((Third, Third), await Numbers(centre));
    }

    private static string HoursOf(string centre) => $"/v1/centres/{centre}/hours";

    private async Task<string> NewCentre()
    {
        var centre = gateway.UniqueName("senter");
        await PutCentre(centre, First, create);
        return centre;
    }

    /// <summary>A centre whose hours have a number of their own, as earlier releases stored it.</summary>
    private async Task<string> CentreWithTwo()
    {
        var centre = await NewCentre();
        CentreHours hours = new(
            new([new WeeklyTime([DayOfWeek.Monday], new(9, 0), new(15, 0))], []),
            Visits.WalkIn,
            Telephone: Second
        );
        await Append<CentreOpeningHours, HoursEvent>(
            new HoursDefinition(),
            centre,
            CentreOpeningHours.None,
            0,
            new HoursWritten(hours)
        );
        return centre;
    }

    private async Task PutCentre(string centre, string telephone, (string, string) precondition)
    {
        var body = new
        {
            kind = "local",
            name = centre,
            contact = new { telephone, openingHours = "Stengt på mandager" },
        };
        await gateway
            .Operator.Put($"/v1/centres/{centre}", body, precondition)
            .IsStatus(precondition == create ? 201 : 200);
    }

    private async Task<(string? InCentre, string? InHours)> Numbers(string centre) =>
        (
            (await gateway.Public.Get($"/v1/centres/{centre}"))
                .Json.GetProperty("contact")
                .GetProperty("telephone")
                .GetString(),
            (await gateway.Public.Get(HoursOf(centre))).Text("telephone")
        );

    /// <summary>Appends an event without its grain.</summary>
    private async Task Append<TState, TEvent>(
        IAggregateDefinition<TState, TEvent> definition,
        string centre,
        TState before,
        long version,
        TEvent change
    )
        where TEvent : class
    {
        var (after, now) = (definition.With(before, change), TestClock.Now);
        NewEvent written = new(
            EventJson<TEvent>.NameOf(change),
            EventJson<TEvent>.Write(change),
            definition.ReadModelRows(new(centre, change, before, after, version + 1, now))
        );
        Assert.IsType<AppendResult.Appended>(
            await gateway
                .Services.GetRequiredService<IEventStore>()
                .Append(
                    new(
                        $"{definition.GrainTypeName}/o:{centre}",
                        version,
                        [written],
                        [],
                        [],
                        definition.OutboxMessageFor(before, after),
                        null,
                        Caller.System,
                        now
                    ),
                    CancellationToken.None
                )
        );
    }
}
