using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>
/// After each random step, the agenda, the calendar, the announcement, the list, and each participant's page and e-mail
/// or task say what is true. So do a subscriber's calendars, and the pages that invite people to a group.
/// </summary>
[Trait("Size", "long")]
public class TellingTheTruthForAYear
{
    [Theory, OnDatabases]
    public async Task agenda_calendars_pages_and_emails_are_correct_after_each_random_change(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        AgreeingOnWhatIsOn.MondayMorning gateway = new(database, new(2027, 1, 4));
        await gateway.InitializeAsync();
        try
        {
            await Live(gateway, new(Trials.Seed), steps: Trials.Size(14, 90, 364));
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task Live(AgreeingOnWhatIsOn.MondayMorning gateway, Random random, int steps)
    {
        var clock = gateway.Clock;
        var stride = 364 / steps;
        RandomCourse? course = null;
        RandomAnnouncement announcement = null!;
        var sequence = 0;
        CalendarSubscriber subscriber = new(gateway);
        RandomGroup group = new(gateway, subscriber, random);
        await group.Open();
        for (var step = 0; step < steps; step++)
        {
            var today = Oslo.DayOf(clock.Now).AddDays(stride);
            clock.Now = Oslo.InstantOfLocalTime(today.ToDateTime(new(12, 0))).ToUniversalTime();
            if (course is null || course.Plan.Days.Max < today)
            {
                course = new(gateway, random);
                sequence = 0;
                await course.Open([.. Enumerable.Range(1, 5).Select(it => today.AddDays((it * 5 * stride) + 1))]);
                announcement = new(gateway, course, random);
                await announcement.Open();
            }

            await Settle(gateway, course);
            var sent = gateway.MailRecorder.Sent.Count;
            await announcement.Step();
            await Settle(gateway, course);
            await announcement.Check(today);
            Assert.Empty(gateway.MailRecorder.Sent.Skip(sent));

            var before = course.Plan;
            clock.Now += TimeSpan.FromMinutes(1);
            await course.Step(today);
            await Settle(gateway, course);

            var next = await CheckAgendaAndCalendar(gateway, course, today);
            var isSame = before.Summary(today) == course.Plan.Summary(today);
            Assert.True(next > sequence || (next == sequence && isSame), "SEQUENCE rises with each difference");
            sequence = next;
            await CheckGuests(gateway, course, today);
            await announcement.Check(today);
            foreach (var guest in course.Guests.Where(it => !isSame && it.Email is not null))
            {
                var mail = gateway.MailRecorder.Sent.Skip(sent).First(it => it.RecipientAddress == guest.Email);
                CheckSubject(mail.Subject, before, course.Plan, today);
                var lead = course.Plan.Coming(today).Take(1).Select(it => $"Neste gang: {it:d.M.yyyy}");
                Assert.All(lead, it => Assert.Contains(it, mail.Text.Split('\n')[0], StringComparison.Ordinal));
            }

            await CheckTimes(gateway, subscriber, course, today);
            await group.Step(today);
        }
    }

    private static async Task Settle(RunningGateway gateway, RandomCourse course)
    {
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        var rows = gateway.Services.GetRequiredService<IReadModel>();
        await course.Grain.RunDueWork(default);
        await grains.VenueChangeRelay.RelayPendingChanges(default);
        await Waiting.Until(() => course.Grain.DispatchOutbox(default));
        await Waiting.Until(async () =>
        {
            await grains.Mailer.Start(default);
            var unsent = await rows.Query(
                $"""
                SELECT type FROM mail UNION ALL
                SELECT type FROM registration_notice WHERE seq > (SELECT seq FROM mail_position WHERE name = 'registrations')
                """,
                row => row.Text("type"),
                default
            );
            return unsent.IsEmpty;
        });
    }

    /// <summary>Returns the calendar's sequence number.</summary>
    private static async Task<int> CheckAgendaAndCalendar(RunningGateway gateway, RandomCourse course, DateOnly today)
    {
        var plan = course.Plan;
        var selection = AgendaSelection.Coming(today) with { Centres = [new(course.Centre)], WithoutCancelled = true };
        var agenda = (
            await gateway
                .Services.GetRequiredService<IGrainFactory>()
                .AgendaQueries.ListOccurrences(selection, null, 100, default)
        ).Items;
        Assert.Equal(plan.Coming(today), agenda.Select(it => it.Day));
        Assert.Equal(
            plan.InDoubt(today),
            agenda.Where(it => it.State == OccurrenceState.RingFirst).Select(it => it.Day)
        );
        Assert.All(agenda, it => Assert.Equal(plan.Place, it.Place.Line ?? "på nett"));

        var file = Encoding.UTF8.GetString((await gateway.Public.Get($"/calendars/appointments/{course.Id}.ics")).Body);
        static string Field(string entry, string name) =>
            Regex.Match(entry, $"\n{name}[^:]*:(.*)\r").Groups[1].Value.Replace("\\", "");
        static DateOnly DayOf(string entry) => DateOnly.ParseExact(Field(entry, "DTSTART")[..8], "yyyyMMdd");
        var entries = file.Split("BEGIN:VEVENT")[1..]
            .Where(it => DayOf(it) >= today && Field(it, "STATUS") != "CANCELLED")
            .ToArray();
        Assert.Equal(plan.Coming(today), entries.Select(DayOf));
        Assert.Equal(plan.InDoubt(today), entries.Where(it => Field(it, "STATUS") == "TENTATIVE").Select(DayOf));
        Assert.All(entries, it => Assert.Equal(plan.Place, Field(it, "LOCATION"), ignoreCase: true));
        return int.Parse(Field(file, "SEQUENCE"), CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// The agenda has the course's own start and end, and calendars and e-mails have the agenda's hours.
    /// </summary>
    private static async Task CheckTimes(
        RunningGateway gateway,
        CalendarSubscriber subscriber,
        RandomCourse course,
        DateOnly today
    )
    {
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        var occurrences = (await grains.AgendaQueries.ListActivityOccurrences(new(course.Id), default)).Value;
        Assert.Equal(occurrences[0].Activity!.Starts, occurrences[0].Starts);
        Assert.Equal(occurrences[0].Activity!.Ends, occurrences[^1].Ends);

        var until = today.AddDays(300);
        var agenda = await new AgendaOutputs(gateway).ReadApi(
            $"/v1/agenda?centre={course.Centre}&from={today:O}&to={until:O}"
        );
        await subscriber.Check(
            agenda,
            today,
            until,
            $"/calendars/appointments/{course.Id}.ics",
            $"/calendars/centres/{course.Centre}.ics"
        );

        var hours = agenda
            .Where(it => it.State != "cancelled")
            .Select(listed =>
                $@"(Tid|Deretter): \w+dag {Oslo.ToLocalTime(listed.Starts):d.M.yyyy 'kl.' H.mm}(–|\nSted: .*\nSlutt: .* )"
                + $"{Oslo.ToLocalTime(listed.Ends):H.mm}"
            );
        foreach (var guest in course.Guests.Where(it => it.Email is not null))
        {
            var mail = gateway.MailRecorder.Sent.Last(it => it.RecipientAddress == guest.Email);
            Assert.All(hours, it => Assert.Matches(it, mail.Text));
        }
    }

    private static async Task CheckGuests(RunningGateway gateway, RandomCourse course, DateOnly today)
    {
        var plan = course.Plan;
        var list = (await course.Grain.ListRegistrations(Caller.System, null, null, 1000, default)).Value.ToDictionary(
            it => it.Id.Value,
            it => it.State
        );
        var calls = (await course.Grain.ListParticipantsToContact(Caller.System, hasMail: true, default)).RemoveAll(
            it => it.Kind != FollowUpKind.Change
        );
        var tasks = (await gateway.Operator.Get($"/v1/centres/{course.Centre}/waiting")).Items.Select(it =>
            it.GetProperty("type").GetString()
        );
        Assert.Equal(calls.Any(it => !it.IsOptional), tasks.Contains("activity.untold"));
        Assert.InRange(
            list.Values.Count(it => it is RegistrationState.Registered or RegistrationState.Offered),
            0,
            plan.Seats
        );

        course.Guests.RemoveAll(it => list[it.Id] == RegistrationState.Cancelled);
        foreach (var guest in course.Guests)
        {
            using var page = await gateway.Visit(guest.Link);
            var hasChanged = guest.Told.Summary(today) != plan.Summary(today);
            Assert.Equal(
                !plan.IsCancelled && list[guest.Id] == RegistrationState.Registered,
                page.Page.QuerySelector("h1")!.TextContent == "Du har plass"
            );
            Assert.Contains(
                plan.IsCancelled ? "Avlyst" : plan.Place.Split(", ")[0],
                page.Text,
                StringComparison.OrdinalIgnoreCase
            );
            Assert.Equal(plan.InDoubt(today).Length, Regex.Count(page.Text, "Senteret er stengt"));
            Assert.True(
                !hasChanged || plan.IsCancelled || page.Text.Contains("Endret etter påmeldingen"),
                "the page marks a change"
            );
            if (guest.Email is null)
            {
                Assert.True(!hasChanged || calls.Any(it => it.Id.Value == guest.Id), "somebody has to ring");
            }
            else
            {
                CheckMail(
                    gateway.MailRecorder.Sent.Last(it => it.RecipientAddress == guest.Email).Text,
                    plan,
                    list[guest.Id],
                    today
                );
            }
        }
    }

    private static void CheckSubject(string subject, CoursePlan before, CoursePlan after, DateOnly today)
    {
        var named = Regex.Matches(subject, @"\d+\.\d+\.\d{4}").Select(it => DateOnly.ParseExact(it.Value, "d.M.yyyy"));
        if (subject.Contains("alle dager fra", StringComparison.Ordinal))
        {
            var first = named.Single();
            named = before.Days.Where(it => it >= first);
        }

        var changed = after.ChangedSince(before, today);
        Assert.True(changed.SequenceEqual(named), $"'{subject}' should name {string.Join(", ", changed)}");
    }

    private static void CheckMail(string text, CoursePlan plan, RegistrationState state, DateOnly today)
    {
        IEnumerable<DateOnly> Days(string label) =>
            Regex
                .Matches(text, $@"\n(?:{label}) (?:\w+dag )?(\d+\.\d+\.\d+)")
                .Select(it => DateOnly.ParseExact(it.Groups[1].Value, "d.M.yyyy"))
                .Where(it => it >= today);

        Assert.Equal(plan.Coming(today), Days("Tid:|Deretter:"));
        Assert.Equal(plan.InDoubt(today), Days("Ring før du kommer"));
        Assert.Contains(plan.IsCancelled ? "er avlyst" : $"Sted: {plan.Place}\n", text, StringComparison.Ordinal);
        Assert.Equal(!plan.IsCancelled && state == RegistrationState.Waitlisted, text.Contains("venteliste"));
    }
}
