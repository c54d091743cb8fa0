using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>
/// A course at a centre of its own, to which organisers, the centre and participants do random things.
/// </summary>
internal sealed class RandomCourse(RunningGateway gateway, Random random)
{
    private int _addresses;

    public string Centre { get; private set; } = "";

    public string Id { get; private set; } = "";

    public string Path => $"/v1/activities/{Id}";

    public CoursePlan Plan { get; private set; } = null!;

    public List<CourseGuest> Guests { get; } = [];

    public IActivityGrain Grain => SendingPeopleWhoSignedUp.Grain(gateway, Path);

    public async Task Open(DateOnly[] days)
    {
        Centre = await gateway.CreateCentre();
        Plan = new([.. days], NewAddress());
        await SaveHouse("If-None-Match");
        var programme = days.Select(date => new
            {
                starts = $"{date:O}T18:00",
                ends = $"{date:O}T20:00",
                title = "Kveld",
            })
            .ToArray();
        Id = (
            await gateway.Operator.Post(
                "/v1/activities",
                new
                {
                    owner = Centre,
                    kind = "course",
                    title = "Kurs",
                    format = "physical",
                    programme,
                    starts = $"{days[0]:O}T17:30",
                    ends = $"{days[^1]:O}T21:00",
                    location = new { kind = "house", centre = Centre },
                    pools = new { physical = new { capacity = Plan.Seats } },
                    signUpUntil = "2099-01-01",
                }
            )
        ).IsStatus(201).Text("id");
        await gateway.Operator.Post($"{Path}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{Path}/open", null, IfMatch.Any).IsStatus(200);
        await SignUp(byMail: true);
        await SignUp(byMail: false);
    }

    public Task Step(DateOnly today)
    {
        var coming = Plan.Days.Where(it => it >= today).ToArray();
        var day = coming[random.Next(coming.Length)];
        var guest = Guests.Count == 0 ? null : Guests[random.Next(Guests.Count)];
        return random.Next(13) switch
        {
            _ when Plan.IsCancelled => Reshape(Plan with { IsCancelled = false }),
            0 => Reshape(Plan with { IsCancelled = true }),
            1 => Reshape(Plan with { IsOnline = !Plan.IsOnline }),
            2 => Reshape(Plan with { Seats = random.Next(1, 5) }),
            3 when !Plan.Days.Contains(day.AddDays(1)) => Reshape(
                Plan with
                {
                    Days = Plan.Days.Remove(day).Add(day.AddDays(1)),
                },
                new { day, starts = $"{day.AddDays(1):O}T18:00" }
            ),
            4 when coming.Length > 2 => Reshape(Plan with { Days = Plan.Days.Remove(day) }, new { day }),
            5 => Relocate(Plan.Elsewhere is null ? NewAddress() : null),
            6 => ChangeHouse(Plan with { Address = NewAddress() }),
            7 or 8 => ChangeHouse(Plan with { ClosedDays = Plan.ClosedDays.SymmetricExcept([day]) }),
            9 when guest is not null => Leave(guest),
            10 => RingEverybody(),
            _ => SignUp(byMail: random.Next(2) == 0),
        };
    }

    private string NewAddress() => $"Prøvegata {++_addresses}, 2317 Hamar";

    /// <summary>All who give a number give the same one, and the same name.</summary>
    private async Task SignUp(bool byMail)
    {
        var email = byMail ? gateway.Mailbox("gjest") : null;
        using var visitor = await gateway.SignUp(Path, "Kari", email ?? "912 34 567");
        var own = await Grain.ListOwnRegistrations(PrivateLink.Of(visitor.Path.Split('/')[^1]), default);
        Guests.Add(new(own.Value.Single().Id.Value, visitor.Path, email) { Told = Plan });
    }

    private async Task Leave(CourseGuest guest) =>
        await gateway.Operator.Post($"{Path}/registrations/{guest.Id}/cancel", null).IsStatus(200);

    private async Task RingEverybody()
    {
        foreach (
            var call in (await Grain.ListParticipantsToContact(Caller.System, hasMail: true, default)).Where(it =>
                it.Kind == FollowUpKind.Change
            )
        )
        {
            var seen = (await Grain.GetRegistration(Caller.System, call.Id, default)).Value!.Changed!.Count;
            Assert.Null(
                await Grain.MarkParticipantAsContacted(
                    new(Caller.System, gateway.UniqueName("call"), ""),
                    call,
                    seen,
                    default
                )
            );
            Guests.Single(it => it.Id == call.Id.Value).Told = Plan;
        }
    }

    private async Task Reshape(CoursePlan plan, params object[] days)
    {
        Plan = plan;
        var format = plan.IsOnline ? "digital" : "physical";
        Dictionary<string, object> change = plan.IsCancelled
            ? new() { ["to"] = "cancelled" }
            : new()
            {
                ["to"] = format,
                [format] = new { capacity = plan.Seats },
                ["days"] = days,
            };
        change["reason"] = "Været";
        await gateway.Operator.Post($"{Path}/shape", change, IfMatch.Any).IsStatus(200);
    }

    private async Task Relocate(string? place)
    {
        Plan = Plan with { Elsewhere = place };
        object change = place is null ? new { location = new { kind = "house", centre = Centre } } : new { place };
        await gateway.Operator.Patch(Path, change, IfMatch.Any).IsStatus(200);
    }

    private Task ChangeHouse(CoursePlan plan)
    {
        Plan = plan;
        return SaveHouse("If-Match");
    }

    private async Task SaveHouse(string condition)
    {
        var hours = new
        {
            visits = "walk-in",
            holidays = "open",
            address = Plan.Address,
            times = new[]
            {
                new
                {
                    days = new[] { "mon", "tue", "wed", "thu", "fri", "sat", "sun" },
                    starts = "09:00",
                    ends = "21:00",
                },
            },
            exceptions = Plan.ClosedDays.Order().Select(date => new { date }),
        };
        Assert.InRange(
            (await gateway.Operator.Put($"/v1/centres/{Centre}/hours", hours, (condition, "*"))).Status,
            200,
            201
        );
    }
}
