using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>
/// Such a command is one transaction, or repeating it completes it. Its first step alone stands in for a crash.
/// </summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class ChangingTwoThingsAtOnce(RunningGateway gateway)
{
    private static readonly RegistrantDetails kari = new(
        "Kari",
        Email: null,
        Phone: null,
        Note: null,
        ExternalId: null
    );

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task retrying_a_half_finished_colleague_creation_returns_the_sign_in_link()
    {
        var (centre, command, id) = (await gateway.CreateCentre(), NewCommand(), Guid.NewGuid().ToString("N")[..24]);
        NewColleague colleague = new(
            new($"per-{id}"),
            new("Kari", Email: null),
            new(new(centre), Role.Editor),
            new($"key-{id}"),
            "Lenke"
        );
        await Grains
            .Person(colleague.Person)
            .RegisterWithRole(command, colleague.Details, colleague.Authority, default)
            .Succeeds();

        var secret = (await Grains.Colleagues.AddColleague(command, colleague, default)).Value?.Secret;

        Assert.NotNull(secret);
        Assert.Equal(secret, (await Grains.Colleagues.AddColleague(command, colleague, default)).Value?.Secret);
        Assert.Single((await gateway.Operator.Get($"/v1/centres/{centre}/staff")).Items);
    }

    [Fact]
    public async Task retrying_a_half_finished_admission_records_attendance_but_not_for_a_future_day()
    {
        var (centre, command, starts) = (await gateway.CreateCentre(), NewCommand(), TestClock.Now.AddHours(2));
        var physical = new { capacity = 5, shares = new[] { new { centre, seats = 2 } } };
        var course = await gateway.Operator.Post(
            "/v1/activities",
            new
            {
                owner = centre,
                kind = "course",
                title = "Kurs",
                format = "physical",
                starts,
                ends = starts.AddDays(4),
                pools = new { physical, sharesUntil = starts.AddMinutes(-1) },
            }
        );
        var path = $"/v1/activities/{course.IsStatus(201).Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        var activity = SendingPeopleWhoSignedUp.Grain(gateway, path);
        var entered = await activity.RegisterByName(
            command,
            new(AttendanceMode.Physical, 1, new(centre), Organisation: null, Person: null, kari),
            default
        );

        ParticipantAddition arrival = new(new(centre), kari, Party: 1, HasCome: true);
        var admitted = (await activity.AddParticipant(command, arrival, default)).Value;
        var early = arrival with { Details = kari with { Name = "Ola" }, Day = Oslo.DayOf(starts).AddDays(2) };
        var later = await activity.AddParticipant(NewCommand(), early, default);

        Assert.Equal((entered.Value!.Id, RegistrationState.Attended), (admitted!.Id, admitted.State));
        Assert.Null(later.Refusal);
        Assert.Equal((RegistrationState.Registered, centre), (later.Value!.State, later.Value.ShareOf?.Value));
    }

    [Theory]
    [InlineData("note", "Rullestol", 1), InlineData("phone", "912 34 568", 2)]
    public async Task a_patch_of_contact_details_and_party_size_is_atomic(string field, string value, int events)
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, seats: 3);
        await editor.Post($"{path}/registrations", new { mode = "physical", name = "Ola" }).IsStatus(201);
        var entered = await editor.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Kari",
                phone = "912 34 567",
                note = "Nei",
            }
        );
        var registrationPath = $"{path}/registrations/{entered.Text("id")}";
        Dictionary<string, object> Change(int party) => new() { [field] = value, ["party"] = party };

        await editor.Patch(registrationPath, Change(party: 3)).IsProblem(409, "registration.group_full");
        Assert.Equal(entered.Text(field), (await editor.Get(registrationPath)).Text(field));
        await editor.Patch(registrationPath, Change(party: 2)).IsStatus(200);

        var stored = await editor.Get(registrationPath);
        Assert.Equal((value, 2), (stored.Text(field), stored.Json.GetProperty("party").GetInt32()));
        var stream = SendingPeopleWhoSignedUp.Grain(gateway, path).GetGrainId().ToString();
        var log = await gateway.Services.GetRequiredService<IEventStore>().Read(stream, 0, 100, default);
        Assert.Single(log.TakeLast(events).DistinctBy(it => it.At));
    }

    private Command NewCommand() => new(Caller.System, gateway.UniqueName("command"), "");
}
