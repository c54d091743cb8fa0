using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Start;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// "Ingenting om oss uten oss" 2023 was planned in a place, like the one of the year before in Gardermoen; 550 were
/// interested; the money did not come, and it was held over the net. The figures are those of the demo network.
/// </summary>
public class TheConferenceOf2023
{
    private static readonly JsonElement before = Find("ingenting-om-oss-2022");
    private static readonly JsonElement real = Find("ingenting-om-oss-2023");
    private static readonly int seats = before.GetProperty("participants").GetInt32();
    private static readonly int interested = real.GetProperty("interested").GetInt32();
    private static readonly OrganisationId[] centres =
    [
        .. before.GetProperty("organisers").EnumerateArray().Select(it => new OrganisationId(it.GetString()!)),
    ];
    private static readonly DateTimeOffset noon = new(2023, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset starts = new(2023, 9, 12, 7, 0, 0, TimeSpan.Zero);

    private static readonly NewActivity plan = new(
        centres[0],
        Profile with
        {
            Title = real.GetProperty("title").GetProperty("nb").GetString()!,
            Place = before.GetProperty("place").GetString(),
        },
        Planned(),
        new(new(starts, null), new(starts.AddHours(7), null), null),
        [],
        [.. centres.Skip(1)],
        new(new(seats, []), null, null),
        SeatRules.Usual
    );

    private static readonly ScheduleChange overTheNet = To(ActivityShape.Digital) with
    {
        Reason = real.GetProperty("whyChanged").GetProperty("nb").GetString()!,
    };
    private static readonly Activity waited = Everybody();
    private static readonly Activity held = waited.After(Become(waited));

    [Fact]
    public void all_five_centres_are_organisers()
    {
        Assert.Equal(5, centres.Length);
        Assert.Equal(centres, waited.OwnerAndAcceptedCentres);
    }

    [Fact]
    public void the_first_250_of_550_people_get_seats_and_the_rest_wait()
    {
        Assert.Equal((250, 550), (seats, interested));
        Assert.Equal(
            (ActivityState.Full, seats, interested - seats),
            (waited.State, waited.Seats.Physical!.Taken, waited.WaitingList().Count())
        );
        Assert.Equal(Id(seats + 1), waited.WaitingList().First());
    }

    [Fact]
    public void going_digital_seats_all_550_people_and_asks_each_to_choose()
    {
        Assert.Equal(
            (ActivityFormat.Digital, ActivityState.Open, interested),
            (held.Format, held.State, held.Seats.Digital!.Taken)
        );
        Assert.Empty(held.WaitingList(AttendanceMode.Digital));
        Assert.All(held.Seats.All.Values, registration =>
            Assert.Equal(
                (RegistrationState.Registered, AttendanceMode.Digital, noon.AddDays(7)),
                (registration.State, registration.Mode, registration.ChooseUntil)
            )
        );
    }

    [Fact]
    public void going_digital_keeps_every_registration_and_their_order() =>
        Assert.Equal(Enumerable.Range(1, interested).Select(Id), held.Seats.All.Values.Select(it => it.Id));

    [Fact]
    public void going_digital_is_one_decision_and_raises_the_calendar_sequence_once()
    {
        Assert.Equal(
            [typeof(ActivityReshaped), typeof(SeatsPlanned), typeof(SeatsChanged)],
            Become(waited).Events.Select(it => it.GetType())
        );
        Assert.Equal((waited.Sequence + 1, waited.Times), (held.Sequence, held.Times));
    }

    [Fact]
    public void people_who_do_not_answer_keep_their_seats_and_people_who_cancel_leave()
    {
        var chosen = Enumerable
            .Range(1, 40)
            .Aggregate(held, (it, number) =>
                it.After(current => current.Bookings.ChooseAttendanceMode(Id(number), AttendanceMode.Digital, noon))
            );
        var left = Enumerable
            .Range(541, 10)
            .Aggregate(chosen, (it, number) =>
                it.After(current => current.Bookings.CancelRegistration(Id(number), true, noon))
            );
        var over = left.After(it => it.ApplyDueChanges(noon.AddDays(7)));
        Assert.Equal(interested - 10, over.Seats.Digital!.Taken);
        Assert.All(over.Seats.All.Values, it => Assert.Null(it.ChooseUntil));
    }

    [Fact]
    public void the_participant_count_remains_after_the_names_are_erased()
    {
        var end = starts.AddHours(7);
        var reported = Enumerable
            .Range(1, interested)
            .Aggregate(held.After(it => it.ApplyDueChanges(noon.AddDays(7))), (it, number) =>
                it.After(current => current.Attendance.RecordAttendance(Editor(centres[0]), Id(number), starts))
            )
            .After(it => it.RecordAsHeld(Editor(centres[1]), null, end))
            .After(it => it.MarkAsReported(Editor(centres[2]), null, end));
        var forgotten = reported.After(it => it.ApplyDueChanges(end.AddDays(SeatRules.Usual.RetentionDays)));
        Assert.Equal(
            (ActivityState.Reported, interested, true),
            (forgotten.State, forgotten.Seats.Digital!.Taken, forgotten.AreRegistrantsForgotten)
        );
    }

    /// <summary>
    /// Had the money come after all: who had come first are in Gardermoen again, and all others in the line that they
    /// stood in.
    /// </summary>
    [Fact]
    public void going_back_to_physical_restores_the_original_seats_and_waiting_list()
    {
        var back = held.After(it =>
            it.DecideScheduleChange(Editor(centres[0]), null, To(ActivityShape.Physical, seats), "hash", noon)
        );
        Assert.Equal(
            waited.Seats.All.Values.Select(it => (it.Id, it.State, it.Mode)),
            back.Seats.All.Values.Select(it => (it.Id, it.State, it.Mode))
        );
        Assert.Equal(waited.WaitingList(), back.WaitingList());
    }

    private static Decision<ActivityEvent> Become(Activity activity) =>
        activity.DecideScheduleChange(Editor(centres[0]), null, overTheNet, "hash", noon);

    private static ActivityFormat Planned() =>
        Enum.Parse<ActivityFormat>(real.GetProperty("plannedFormat").GetString()!, ignoreCase: true);

    private static Activity Everybody()
    {
        var proposed = Activity.None.After(it => it.Propose(Editor(centres[0]), plan, ActivityContext.Empty, noon));
        var open = centres
            .Skip(1)
            .Aggregate(proposed, (it, centre) =>
                it.After(current => current.AcceptCoOrganising(Editor(centre), centre))
            )
            .After(it => it.ConfirmAndPublish(Editor(centres[0]), null, noon))
            .After(it => it.OpenRegistration(Editor(centres[0]), null, noon));
        return Enumerable
            .Range(1, interested)
            .Aggregate(open, (it, number) =>
                it.After(current => current.SignUps.Register(Person(number), Id(number), SeatRequest(), [], noon))
            );
    }

    private static JsonElement Find(string id)
    {
        using var demo = JsonDocument.Parse(
            File.ReadAllBytes(Path.Combine(Repository.Root, "deploy", "demo", "network.json"))
        );
        return demo
            .RootElement.GetProperty("activities")
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == id)
            .Clone();
    }
}
