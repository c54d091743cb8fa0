using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>Changes from a list or a calendar that apply only when staff tick them.</summary>
[Collection("site")]
public sealed class WaitingForStaff(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly WantedOffering group = new()
    {
        Title = "Kor",
        Price = "40 kr",
        Place = new("Hamar", Venue: null, "Storgata 1", Location: null),
        Times = [new([.. Enum.GetValues<DayOfWeek>()], new(11, 0), new(12, 0))],
        OnHolidays = true,
    };

    private readonly OfferingId _offering = new($"off-{Guid.NewGuid():N}");
    private readonly ActivityId _activity = new($"act-{Guid.NewGuid():N}");
    private OrganisationId _centre;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    private Reconciliation Calendar => new(_centre, ProgrammeSender.Calendar);

    private Reconciliation List => new(_centre, ProgrammeSender.List);

    private static DateOnly Day => ProgrammeRecords.Today.AddDays(5);

    public async Task InitializeAsync() => _centre = new(await gateway.CreateCentre());

    public Task DisposeAsync() => new ProgrammeRecords(gateway, _centre.Value).EndOfferings();

    [Fact]
    public async Task a_list_changes_only_ticked_fields_and_tells_an_edit_by_staff_from_its_own_change()
    {
        await Send(List, group);
        await gateway.Operator.Patch($"/v1/offerings/{_offering}", new { price = "0 kr" }, IfMatch.Any).IsStatus(200);
        var changed = group with { Title = "Sang", Times = [new([DayOfWeek.Monday], new(9, 0), new(10, 0))] };

        var comparison = await Grains.Offering(_offering).PreviewReconciliation(Caller.System, List, changed, default);
        var result = await Send(List with { Ticked = [ProgrammeField.Title] }, changed);

        Assert.Equal(
            [(ProgrammeField.Title, true), (ProgrammeField.Times, true), (ProgrammeField.Price, false)],
            comparison.Value!.Differences.Select(it => (it.Field, it.IsNew))
        );
        Assert.Equal([ProgrammeField.Title], result.Changed.ToArray());
        Assert.Equal("Sang on", await ReadDate());
    }

    [Fact]
    public async Task a_group_asks_people_to_ring_while_its_calendar_has_a_change_that_waits()
    {
        await Send(Calendar, group);
        var renamed = group with { Title = "Sang" };

        Assert.Equal([ProgrammeField.Title], (await Send(Calendar, renamed)).Waiting.ToArray());
        Assert.Equal("Kor ring-first", await ReadDate());

        await Send(Calendar with { Ticked = [] }, renamed);
        await Send(Calendar, renamed);
        Assert.Equal("Kor on", await ReadDate());

        await Send(Calendar with { IsUnconfirmed = true }, new WantedOffering());
        Assert.Equal("Kor ring-first", await ReadDate());
    }

    [Fact]
    public async Task a_calendar_moves_an_event_with_a_participant_only_after_a_tick_and_notifies_once()
    {
        await Send(Calendar, EventAt(18));
        Assert.Equal(ReconcileResult.Changed, (await Send(Calendar, EventAt(17))).Result);
        await gateway
            .Operator.Post($"/v1/activities/{_activity}/registrations", new { name = "Kari Nordmann" })
            .IsStatus(201);
        ProgrammeRecords records = new(gateway, _centre.Value);

        Assert.Equal([ProgrammeField.Times], (await Send(Calendar, EventAt(16))).Waiting.ToArray());
        Assert.Equal("Quiz ring-first", await ReadDate());

        await Send(Calendar with { Ticked = [ProgrammeField.Times] }, EventAt(16));
        Assert.Equal("Quiz on", await ReadDate());
        Assert.Equal(16, (await records.ReadAgenda(Day, Day)).Single().Hour);
        Assert.Equal([1], (await records.CountNotices()).Values);
    }

    [Fact]
    public async Task an_unchanged_group_counts_as_checked_before_staff_would_be_asked()
    {
        await Send(List, group);
        var path = $"/v1/offerings/{_offering}";
        var longAgo = ProgrammeRecords.Today.AddDays(-85);
        await gateway.Operator.Patch(path, new { @checked = longAgo }, IfMatch.Any).IsStatus(200);

        var result = await Send(List with { Ticked = [] }, group);

        Assert.Equal(ReconcileResult.Unchanged, result.Result);
        Assert.Equal($"{ProgrammeRecords.Today:O}", (await gateway.Operator.Get(path)).Text("checked"));
    }

    [Fact]
    public async Task a_list_changes_times_from_a_later_day_and_is_unchanged_when_it_is_pasted_again()
    {
        await Send(List, group);
        var later = group with { Times = [group.Times!.Value[0] with { Starts = new(10, 0) }] };

        await Send(List with { Ticked = [ProgrammeField.Times] }, later with { TimesFrom = Day });

        var dates = await new ProgrammeRecords(gateway, _centre.Value).ReadAgenda(Day.AddDays(-1), Day);
        Assert.Equal([11, 10], dates.Select(it => it.Hour));
        var comparison = await Grains.Offering(_offering).PreviewReconciliation(Caller.System, List, later, default);
        Assert.Empty(comparison.Value!.Differences);
    }

    [Fact]
    public async Task a_calendar_moves_a_group_and_its_date_with_a_participant_only_after_a_tick()
    {
        await Send(Calendar, group);
        var seats = new
        {
            owner = _centre.Value,
            offering = _offering.Value,
            kind = "gathering",
            format = "physical",
            title = "Kor",
            starts = $"{Day:O}T11:00",
            ends = $"{Day:O}T12:00",
            publish = true,
        };
        var activity = await gateway.Operator.Post("/v1/activities", seats).IsStatus(201);
        var person = new { name = "Kari Nordmann" };
        await gateway.Operator.Post($"{activity.Header("Location")}/registrations", person).IsStatus(201);
        var earlier = group with { Times = [group.Times!.Value[0] with { Starts = new(9, 0) }] };

        Assert.Equal([ProgrammeField.Times], (await Send(Calendar, earlier)).Waiting.ToArray());
        await Send(Calendar with { Ticked = [ProgrammeField.Times] }, earlier);

        ProgrammeRecords records = new(gateway, _centre.Value);
        Assert.Equal([new AgendaDate("Kor", Day, 9, activity.Text("id"))], await records.ReadAgenda(Day, Day));
        Assert.Equal([1], (await records.CountNotices()).Values);
    }

    private static WantedActivity EventAt(int hour) =>
        new()
        {
            Title = "Quiz",
            Place = "Hamar",
            Time = new(new(null, Day.ToDateTime(new(hour, 0))), new(null, Day.ToDateTime(new(20, 0))), Period: null),
        };

    private async Task<Reconciled> Send(Reconciliation reconciliation, WantedOffering wanted)
    {
        var outcome = await Grains.Offering(_offering).Reconcile(NewCommand(), reconciliation, wanted, default);
        Assert.Null(outcome.Refusal);
        return outcome.Value!;
    }

    private async Task<Reconciled> Send(Reconciliation reconciliation, WantedActivity wanted)
    {
        var outcome = await Grains.Activity(_activity).Reconcile(NewCommand(), reconciliation, wanted, default);
        Assert.Null(outcome.Refusal);
        return outcome.Value!;
    }

    private Command NewCommand() => new(TestCaller.Editor(_centre), $"{Guid.NewGuid()}", "");

    private async Task<string> ReadDate()
    {
        var date = Assert.Single(
            (await gateway.Public.Get($"/v1/agenda?centre={_centre}&from={Day:O}&to={Day:O}")).Items
        );
        return $"{date.GetProperty("title")} {date.GetProperty("state")}";
    }
}
