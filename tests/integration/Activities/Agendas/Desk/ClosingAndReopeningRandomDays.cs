using System.Text;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Agendas.Desk;

/// <summary>Two staff at once close and reopen a full day with random choices, while steps fail.</summary>
[Collection("staged days")]
[Trait("Size", "rest")]
public class ClosingAndReopeningRandomDays(FailingCommands gateway)
{
    private const string SubmitButton = "main .send button";

    private readonly Random _random = new(Trials.Seed);

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task all_readers_agree_afterwards_and_each_sign_up_is_notified_once()
    {
        for (var trial = 0; trial < Trials.Size(2, 10, 150); trial++)
        {
            using var day = await StagedDay.Create(gateway, gateway.Clock);
            var rows = await AddRows(day);
            var guest = await gateway.CreateCentre();
            var hosted = await day.AddActivity("Gjestekveld", 19, owner: guest);

            var cancelled = rows.Except(await AnswerAtOnce(day, "Steng i dag", rows)).ToArray();
            await AssertAllAgree(day, rows, cancelled, it => cancelled.Contains(it) ? 1 : 0);
            Assert.Equal("ring-first", await day.StateOf(hosted, owner: guest));
            await day.Staff.Open(day.Home);
            day.Staff.Shows("Stengt i dag");

            // The closing alone has cancelled the group in the house, so it returns with the house.
            var chosen = await AnswerAtOnce(day, "Åpne likevel", [.. cancelled.Except([rows[0]])]);
            var restored = cancelled.Intersect([rows[0], .. chosen]).ToArray();
            await AssertAllAgree(day, rows, [.. cancelled.Except(restored)], it =>
                cancelled.Concat(restored).Count(row => row == it)
            );
            Assert.Equal("on", await day.StateOf(hosted, owner: guest));
            await day.Staff.Open(day.Home);
            day.Staff.Shows("Åpent 10–15");
        }
    }

    private async Task<Row[]> AddRows(StagedDay day)
    {
        int[][] courseDays =
        [
            [0, 7, 14],
            [-7, 0, 7],
            [-7, 0],
            [0, 7],
        ];
        var withSignUp = await day.AddGroup("Matgruppe", 16);
        return
        [
            new(await day.AddGroup("Kafé", 12)),
            new(await day.AddGroup("Nettgruppe", 13, isOnline: true)),
            await WithParticipants(day, await day.AddActivity("Kurs", 18, _random.GetItems(courseDays, 1)[0])),
            await WithParticipants(
                day,
                await day.AddActivity("Felleskveld", 17, partner: await gateway.CreateCentre())
            ),
            await WithParticipants(day, await day.AddActivity("Nettmøte", 14, isOnline: true)),
            await WithParticipants(day, await day.AddActivity("Matgruppe", 16, group: withSignUp)) with
            {
                Key = withSignUp,
            },
        ];
    }

    private async Task<Row> WithParticipants(StagedDay day, string activity)
    {
        var mailbox = gateway.Mailbox("liv");
        await day.AddParticipant(activity, "Per Prøve", "400 00 010");
        await day.AddParticipant(activity, "Liv Prøve", mailbox);
        return new(activity, activity, mailbox, await gateway.WaitForMailedLink(mailbox));
    }

    /// <summary>Returns the rows that go ahead by the saved form, whose reload changes nothing.</summary>
    private async Task<Row[]> AnswerAtOnce(StagedDay day, string link, Row[] rows)
    {
        using var colleague = await Visitor.SignInAt(gateway, day.Centre);
        List<FilledForm> forms = [];
        foreach (var staff in new[] { day.Staff, colleague })
        {
            await staff.Open(day.Home);
            await staff.Follow(link);
            forms.Add(new(staff, staff.Page, rows, GoingAhead: [.. rows.Where(_ => _random.Next(5) < 2)]));
        }

        gateway.FailCommand(_random.Next(1, 7), afterCommit: _random.Next(2) == 0);
        await Task.WhenAll(forms.Select(it => it.Submit()));
        gateway.FailCommand(0, afterCommit: false);
        await gateway.FinishClosingsOf(day.Centre);

        var saved = forms.FirstOrDefault(it => it.Staff.Status == 200);
        Assert.True(saved is not null, $"seed {Trials.Seed}: {colleague.Text}");
        foreach (var overtaken in forms.Where(it => !it.GoingAhead.SequenceEqual(saved.GoingAhead)))
        {
            overtaken.Staff.Shows("Noen har endret dette");
            overtaken.AssertChoicesAreKeptUnlessSettled();
        }

        await saved.Submit();
        Assert.Equal(200, saved.Staff.Status);
        return saved.GoingAhead;
    }

    private async Task AssertAllAgree(StagedDay day, Row[] rows, Row[] cancelled, Func<Row, int> notifications)
    {
        await Grains.VenueChangeRelay.RelayPendingChanges(default);
        foreach (var row in rows)
        {
            var isOff = cancelled.Contains(row);
            Assert.Equal(
                (Trials.Seed, row, isOff ? "cancelled" : "on"),
                (Trials.Seed, row, await day.StateOf(row.Key))
            );
            if (row.Activity is not null)
            {
                await AssertParticipantsKnow(day, row, isOff, notifications(row));
            }
        }
    }

    private async Task AssertParticipantsKnow(StagedDay day, Row row, bool isOff, int notifications)
    {
        var calendar = await gateway.Public.Get($"/calendars/appointments/{row.Activity}.ics");
        var todays = Encoding
            .UTF8.GetString(calendar.Body)
            .Split("BEGIN:VEVENT")
            .Skip(1)
            .Where(it =>
                it.Split('\n')
                    .Any(line =>
                        line.StartsWith("DTSTART", StringComparison.Ordinal)
                        && line.Contains($"{day.Today:yyyyMMdd}", StringComparison.Ordinal)
                    )
            );
        Assert.Equal(!isOff, todays.Any(it => it.Contains("STATUS:CONFIRMED", StringComparison.Ordinal)));

        using var ownPage = await gateway.Visit(row.PrivateLink!);
        ownPage.ShowsNo("Senteret er stengt");
        Assert.True(
            !isOff
                || ownPage.Text.Contains("avlyst", StringComparison.OrdinalIgnoreCase)
                || ownPage.Text.Contains("Utgår", StringComparison.Ordinal),
            ownPage.Text
        );

        var activity = Grains.Activity(new(row.Activity!));
        var editor = TestCaller.Editor(new OrganisationId(day.Centre));
        var log = await activity.GetCallLog(editor, default);
        foreach (var change in log.Changes)
        {
            var registration = await activity.GetRegistration(editor, change.Id, default);
            Assert.True(registration.Value!.State is RegistrationState.Registered or RegistrationState.Attended);
            Assert.Equal(notifications, registration.Value.Changed!.Count);
        }

        Assert.Equal(notifications == 0 ? 0 : 2, log.Changes.Length);
        var mail = await gateway.WaitForMail(row.Mailbox!, 1 + notifications);
        Assert.Equal(
            isOff,
            mail.Subject.StartsWith("Avlyst", StringComparison.Ordinal)
                || mail.Subject.StartsWith("Utgår", StringComparison.Ordinal)
        );
        Assert.Equal(1 + notifications, gateway.MailRecorder.Sent.Count(it => it.RecipientAddress == row.Mailbox));

        await day.Staff.Open(day.Home);
        var hasTask = day.Staff.Page.QuerySelector($".tasks a[href*='{row.Activity}/folk']") is not null;
        Assert.True(hasTask == isOff, $"{row}: {day.Staff.Text}");
        await day.OpenList(row.Activity!);
        Assert.Equal(notifications == 0 ? 0 : 1, day.Staff.Page.QuerySelectorAll(".to-tell li").Length);
    }

    private sealed record FilledForm(Visitor Staff, IHtmlDocument Page, Row[] Rows, Row[] GoingAhead)
    {
        public Task Submit()
        {
            Staff.Page = Page;
            var button = Page.QuerySelector(SubmitButton)!.TextContent;
            return Staff.Press(button, [.. Rows.Select(it => ($"valg-{it.Key}", (object?)ChoiceFor(it)))]);
        }

        public void AssertChoicesAreKeptUnlessSettled()
        {
            foreach (var row in Rows.Where(it => Staff.Page.QuerySelector($"[name='valg-{it.Key}']") is not null))
            {
                var chosen = Staff.Page.QuerySelector($"[name='valg-{row.Key}'][checked]");
                var notes = chosen?.Closest("fieldset")!.TextContent ?? "";
                var isSettled = notes.Contains("Dere har valgt at det går likevel", StringComparison.Ordinal);
                Assert.Equal(isSettled ? "likevel" : ChoiceFor(row), chosen?.GetAttribute("value"));
            }
        }

        private string ChoiceFor(Row row) => GoingAhead.Contains(row) ? "likevel" : "avlys";
    }

    /// <summary>A row of the question. An activity has one participant with e-mail, and one with a telephone.</summary>
    private sealed record Row(string Key, string? Activity = null, string? Mailbox = null, string? PrivateLink = null);
}
