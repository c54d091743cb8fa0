using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Activities;
using NetworkBackend.Api.Health;
using NetworkBackend.Deadlines;
using NetworkBackend.Monitoring;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Notifications;

/// <summary>People sign up, and the mail server refuses some of them.</summary>
[Trait("Size", "long")]
public class DeliveringMail
{
    private const string Eva = "eva@gmial.example";
    private const string Ola = "ola@example.org";
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-aaaaaaaaaaaa");

    private readonly RecordingPost _mailRecorder = new();
    private readonly SetClock _clock = new(Noon.AddSeconds(30));

    [Theory, OnDatabases]
    public async Task a_refused_email_blocks_no_other_email_and_is_given_up_after_five_days(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await Begin(database);
        _mailRecorder.Refused[Eva] = MailFault.Message;
        var eva = await SignUp(silo, Eva);
        await Round(silo);
        await SignUp(silo, Ola);
        await Round(silo);
        Assert.Equal([Ola], _mailRecorder.Sent.Select(it => it.RecipientAddress));

        _clock.Now += TimeSpan.FromMinutes(4);
        await Round(silo);
        Assert.Equal(1, TriesFor(Eva));
        _clock.Now += TimeSpan.FromMinutes(2);
        await Round(silo);
        Assert.Equal(2, TriesFor(Eva));
        Assert.Empty(await silo.Grains.NotificationSettings.ListUndeliveredMail([eva], none));

        _clock.Now += TimeSpan.FromHours(1);
        await Round(silo);
        Assert.Equal(
            [MailTrouble.Delayed],
            (await silo.Grains.NotificationSettings.ListUndeliveredMail([eva], none)).Select(it => it.Trouble)
        );

        for (var end = _clock.Now.AddDays(6); _clock.Now < end; _clock.Now += TimeSpan.FromHours(2))
        {
            await Round(silo);
        }

        Assert.Equal(
            [MailTrouble.Failed],
            (await silo.Grains.NotificationSettings.ListUndeliveredMail([eva], none)).Select(it => it.Trouble)
        );
        var tries = TriesFor(Eva);
        Assert.Equal(15, tries);
        _clock.Now += TimeSpan.FromDays(2);
        await Round(silo);
        Assert.Equal((tries, 1), (TriesFor(Eva), TriesFor(Ola)));
    }

    [Theory, OnDatabases]
    public async Task each_participant_gets_one_email_after_a_mail_outage_and_a_restart(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        string[] all = [.. Enumerable.Range(0, 9).Select(i => $"guest{i}@example.org")];
        await using (var silo = await Begin(database))
        {
            foreach (var address in all)
            {
                _mailRecorder.Refused[address] = MailFault.Server;
                await SignUp(silo, address);
            }

            await Round(silo);
            await Round(silo);
            Assert.InRange(_mailRecorder.Tried.Count, 1, 3);
            Assert.NotNull(await silo.Grains.Mailer.GetServerTrouble(none));
        }

        _mailRecorder.Refused.Clear();
        _clock.Now += TimeSpan.FromSeconds(1);
        await using var later = await SiloHost.Start(database, with: Set);
        await Waiting.Until(() => _mailRecorder.Sent.Count >= all.Length);
        await Round(later);
        Assert.Equal(all, _mailRecorder.Sent.Select(it => it.RecipientAddress).Order(StringComparer.Ordinal));
        Assert.Null(await later.Grains.Mailer.GetServerTrouble(none));

        // All of them have seats, so each gets what the organisers write, and one reminder on the day before.
        _mailRecorder.Sent.Clear();
        await later
            .Grains.Activity(id)
            .SendMessageToParticipants(new(Editor(Sagatun), "warm", ""), new("Ta med varme klær"), none)
            .Succeeds();
        await Round(later);
        Assert.Equal(
            all,
            _mailRecorder
                .Sent.Where(it => it.Text.Contains("Ta med varme klær", StringComparison.Ordinal))
                .Select(it => it.RecipientAddress)
                .Order()
        );
        _mailRecorder.Sent.Clear();
        for (_clock.Now = Starts.AddDays(-1); _clock.Now < Starts; _clock.Now += TimeSpan.FromHours(5))
        {
            await Round(later);
        }

        Assert.Equal(
            all,
            _mailRecorder
                .Sent.Where(it => it.Subject.StartsWith("I morgen", StringComparison.Ordinal))
                .Select(it => it.RecipientAddress)
                .Order()
        );
    }

    [Theory, OnDatabases]
    public async Task failures_for_three_recipients_are_reported_as_mail_trouble_and_retried(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await Begin(database);
        string[] all = [.. Enumerable.Range(0, 3).Select(i => $"guest{i}@example.org")];
        foreach (var address in all)
        {
            Assert.Null(await silo.Grains.Mailer.GetServerTrouble(none));
            _mailRecorder.Refused[address] = MailFault.Message;
            await SignUp(silo, address);
            await Round(silo);
        }

        Assert.NotNull(await silo.Grains.Mailer.GetServerTrouble(none));

        _mailRecorder.Refused.Clear();
        _clock.Now += TimeSpan.FromMinutes(6);
        await Round(silo);
        Assert.Equal(all, _mailRecorder.Sent.Select(it => it.RecipientAddress).Order(StringComparer.Ordinal));
        Assert.Null(await silo.Grains.Mailer.GetServerTrouble(none));
    }

    [Theory, OnDatabases]
    public async Task refused_mail_stays_a_trouble_after_a_restart_until_a_message_is_accepted(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        MailServerTrouble? trouble;
        await using (var silo = await Begin(database))
        {
            foreach (var address in new[] { Eva, Ola, "kari@example.org" })
            {
                _mailRecorder.Refused[address] = MailFault.Message;
                await SignUp(silo, address);
                await Round(silo);
            }

            trouble = await silo.Grains.Mailer.GetServerTrouble(none);
            Assert.NotNull(trouble);
        }

        _clock.Now += TimeSpan.FromMinutes(6);
        await using var restarted = await SiloHost.Start(database, with: Set);
        await Round(restarted);
        Assert.Equal(trouble, await restarted.Grains.Mailer.GetServerTrouble(none));

        await SignUp(restarted, "per@example.org");
        await Round(restarted);
        Assert.Null(await restarted.Grains.Mailer.GetServerTrouble(none));

        // As after another restart.
        restarted.Get<MailRefusalRecord>().InvalidateCache();
        Assert.Null(await restarted.Grains.Mailer.GetServerTrouble(none));
    }

    [Theory, OnDatabases]
    public async Task a_start_retries_refused_mail_without_using_up_its_attempts(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        string[] all = [Eva, "kari@example.org", Ola];
        await using (var silo = await Begin(database))
        {
            foreach (var address in all)
            {
                _mailRecorder.Refused[address] = MailFault.Message;
                await SignUp(silo, address);
                await Round(silo);
            }
        }

        await using (var unrepaired = await SiloHost.Start(database, with: Set))
        {
            await Round(unrepaired);
            Assert.Equal([2, 2, 2], all.Select(TriesFor));

            var readModel = unrepaired.Get<IReadModel>();
            var attempts = await readModel.Query($"SELECT attempts FROM mail", row => row.Long("attempts"), none);
            Assert.Equal([1L, 1L, 1L], attempts.ToList());
        }

        _mailRecorder.Refused.Clear();
        await using var repaired = await SiloHost.Start(database, with: Set);
        await Round(repaired);
        Assert.Equal(all, _mailRecorder.Sent.Select(it => it.RecipientAddress).Order(StringComparer.Ordinal));
        Assert.Null(await repaired.Grains.Mailer.GetServerTrouble(none));
    }

    [Theory, OnDatabases]
    public async Task a_delayed_email_is_sent_once_with_only_the_latest_state(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await Begin(database);
        _mailRecorder.Refused[Ola] = MailFault.Message;
        var ola = await SignUp(silo, Ola);
        await Round(silo);
        var activity = silo.Grains.Activity(id);
        Caller by = Editor(Sagatun);
        _clock.Now += TimeSpan.FromSeconds(1);
        ScheduleChange moved = new(
            ActivityShape.Physical,
            null,
            null,
            new(Starts.AddDays(1), null),
            null,
            Unanswered.Keep,
            "Lokalet er opptatt"
        );
        ScheduleChange cancelled = new(ActivityShape.Cancelled, null, null, null, null, Unanswered.Keep, "Marit er syk")
        {
            ReasonIsPublic = true,
        };
        await activity.ChangeFormatScheduleOrCancel(new(by, "move", ""), null, moved, false, none).Succeeds();
        await activity.ChangeFormatScheduleOrCancel(new(by, "cancel", ""), null, cancelled, false, none).Succeeds();

        await Round(silo);
        _mailRecorder.Refused.Clear();
        _clock.Now += TimeSpan.FromMinutes(6);
        await Round(silo);
        Assert.Contains("Marit er syk", Assert.Single(_mailRecorder.Sent).Text, StringComparison.Ordinal);
        Assert.StartsWith("Avlyst", _mailRecorder.Sent.Single().Subject, StringComparison.Ordinal);

        _clock.Now += TimeSpan.FromHours(1);
        await Round(silo);
        Assert.Single(_mailRecorder.Sent);
        Assert.Empty(await silo.Grains.NotificationSettings.ListUndeliveredMail([ola], none));
    }

    [Theory, OnDatabases]
    public async Task an_undelivered_cancellation_is_a_task_to_call_until_the_email_is_sent(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await Begin(database);
        _mailRecorder.Refused[Ola] = MailFault.Server;
        await SignUp(silo, Ola);
        _clock.Now = Starts.AddDays(-4);
        await Round(silo);
        ScheduleChange cancelled = new(
            ActivityShape.Cancelled,
            null,
            null,
            null,
            null,
            Unanswered.Keep,
            "Marit er syk"
        );
        await silo
            .Grains.Activity(id)
            .ChangeFormatScheduleOrCancel(new(Editor(Sagatun), "cancel", ""), null, cancelled, false, none)
            .Succeeds();
        await Round(silo);

        _clock.Now += TimeSpan.FromMinutes(20);
        var tasks = (await silo.Grains.StaffTaskQueries.List(Editor(Sagatun), Sagatun, null, 50, none)).Value;
        Assert.Contains(tasks, it => (it.Type, it.Activity) == ("activity.unheard", id));

        _mailRecorder.Refused.Clear();
        _clock.Now += TimeSpan.FromHours(1);
        await Round(silo);
        Assert.StartsWith("Avlyst", Assert.Single(_mailRecorder.Sent).Subject, StringComparison.Ordinal);
        tasks = (await silo.Grains.StaffTaskQueries.List(Editor(Sagatun), Sagatun, null, 50, none)).Value;
        Assert.DoesNotContain(tasks, it => it.Type == "activity.unheard");
    }

    [Theory, OnDatabases]
    public async Task a_seat_offer_outlasts_a_mail_outage_and_the_organiser_is_asked_to_call(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await Begin(database, seats: 1);
        await OfferToEva(silo, MailFault.Server);
        Assert.False(await IsAskedToRing(silo));

        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromMinutes(20)));
        Assert.True(await IsAskedToRing(silo));
        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromDays(2)));
        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromDays(2)));
        Assert.Equal(4, silo.Get<MailMetrics>().OldestMailAge.Days);

        _mailRecorder.Refused.Clear();
        _mailRecorder.Sent.Clear();
        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromHours(1)));
        await AssertOneMailWithDeadline(silo, _clock.Now.AddHours(48));
        Assert.False(await IsAskedToRing(silo));
        Assert.Equal(TimeSpan.Zero, silo.Get<MailMetrics>().OldestMailAge);
        Assert.False(await IsOfferedAfter(silo, TimeSpan.FromDays(2)));
    }

    [Theory]
    [InlineData(true, (48 * 60) - 2), InlineData(true, 20)]
    [InlineData(false, 6), InlineData(false, 47 * 60)]
    public async Task the_time_to_answer_a_seat_offer_begins_when_the_delayed_email_is_sent(
        bool isServerDown,
        int minutes
    )
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using var silo = await Begin(database, seats: 1);
        await OfferToEva(silo, isServerDown ? MailFault.Server : MailFault.Message);
        _mailRecorder.Refused.Clear();
        _mailRecorder.Sent.Clear();

        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromMinutes(minutes)));

        await AssertOneMailWithDeadline(silo, _clock.Now.AddHours(48));
        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromHours(47)));
        Assert.False(await IsOfferedAfter(silo, TimeSpan.FromHours(1)));
    }

    [Fact]
    public async Task a_seat_offer_emailed_on_the_last_day_states_the_start_as_its_deadline()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using var silo = await Begin(database, seats: 1);
        _clock.Now = Starts.AddHours(-50);
        await OfferToEva(silo, MailFault.Server);
        _mailRecorder.Refused.Clear();
        _mailRecorder.Sent.Clear();

        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromHours(47)));

        await AssertOneMailWithDeadline(silo, Starts);
    }

    [Fact]
    public async Task a_full_mailbox_holds_an_offered_seat_only_until_its_mail_is_given_up()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using var silo = await Begin(database, seats: 1);
        await OfferToEva(silo, MailFault.Message);

        var deadline = await OfferDeadline(silo);
        Assert.True(await IsOfferedAfter(silo, TimeSpan.FromHours(6)));
        Assert.Equal(deadline, await OfferDeadline(silo));

        var hours = 6;
        while (hours < 10 * 24 && await IsOfferedAfter(silo, TimeSpan.FromHours(6)))
        {
            hours += 6;
        }

        Assert.InRange(hours, 5 * 24, 9 * 24);
    }

    [Fact]
    public async Task a_deadline_that_several_callers_handle_at_once_is_renewed_when_each_returns()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using var silo = await Begin(database, seats: 1);
        await OfferToEva(silo, MailFault.Message);
        _clock.Now = (await OfferDeadline(silo))!.Value.AddMinutes(1);

        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => HandleDeadline()));

        async Task HandleDeadline()
        {
            await silo.Grains.Activity(id).RunDueWork(none);
            Assert.True(await OfferDeadline(silo) > _clock.Now);
        }
    }

    [Fact]
    public async Task an_unreachable_mail_server_is_reported_from_startup_until_a_message_or_probe_succeeds()
    {
        _mailRecorder.IsDown = true;
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using var silo = await Begin(database);
        using TroubleWatch watch = new(silo.Grains, new(_clock), _clock);
        await Round(silo);
        Assert.Contains(TroubleKind.MailFailing, await watch.GetCachedTroubles());

        // A message does not wait for the next probe, and the list is cached for a minute.
        _mailRecorder.IsDown = false;
        await SignUp(silo, Ola);
        await Round(silo);
        Assert.Single(_mailRecorder.Sent);
        Assert.Contains(TroubleKind.MailFailing, await watch.GetCachedTroubles());
        _clock.Now += TimeSpan.FromMinutes(1);
        Assert.DoesNotContain(TroubleKind.MailFailing, await watch.GetCachedTroubles());

        _mailRecorder.IsDown = true;
        await SignUp(silo, Eva);
        await Round(silo);
        Assert.NotNull(await silo.Grains.Mailer.GetServerTrouble(none));

        // No message arrives, so only a probe can find that the mail server is back.
        _mailRecorder.IsDown = false;
        _mailRecorder.Refused[Eva] = MailFault.Refused;
        _clock.Now += TimeSpan.FromMinutes(2);
        await Round(silo);
        Assert.Null(await silo.Grains.Mailer.GetServerTrouble(none));
    }

    [Fact]
    public async Task staff_are_reminded_of_a_call_that_became_overdue_during_downtime()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite, Noon);
        await using (var silo = await Begin(database, seats: 1))
        {
            var ola = await SignUp(silo, Ola);
            var vera = SeatRequest() with { Details = new("Vera", null, "912 34 567", null, null) };
            await silo.Grains.Activity(id).RegisterByName(new(Editor(Sagatun), "enter", ""), vera, none).Succeeds();
            await silo
                .Grains.Activity(id)
                .CancelRegistration(new(Editor(Sagatun), "cancel", ""), new RegistrationCancellation(ola), none)
                .Succeeds();
        }

        _clock.Now += TimeSpan.FromDays(3);
        await using var restarted = await SiloHost.Start(database, with: SetAndNoticeDowntime);
        var activity = restarted.Grains.Activity(id);

        await Waiting.Until(async () =>
        {
            var offers = await activity.ListRegistrations(Editor(Sagatun), RegistrationState.Offered, null, 1, none);
            return offers.Value.Single().IsCallOverdue;
        });
        Assert.Equal(Starts, await OfferDeadline(restarted));

        void SetAndNoticeDowntime(IServiceCollection services)
        {
            Set(services);
            services.Replace(ServiceDescriptor.Singleton(ClockLimits.Default));
        }
    }

    private async Task OfferToEva(SiloHost silo, MailFault fault)
    {
        var ola = await SignUp(silo, Ola);
        await SignUp(silo, Eva);
        await Round(silo);
        _mailRecorder.Refused[Eva] = fault;
        await silo
            .Grains.Activity(id)
            .CancelRegistration(new(Editor(Sagatun), "cancel", ""), new RegistrationCancellation(ola), none)
            .Succeeds();
        await Round(silo);
    }

    private async Task<bool> IsOfferedAfter(SiloHost silo, TimeSpan time)
    {
        _clock.Now += time;
        var activity = silo.Grains.Activity(id);
        await activity.AsReference<IHasDeadlines>().RunDueWork(none);
        await Round(silo);
        return (await activity.ListRegistrations(Editor(Sagatun), RegistrationState.Offered, null, 1, none)).Value
            is [_];
    }

    private async Task AssertOneMailWithDeadline(SiloHost silo, DateTimeOffset deadline)
    {
        await Round(silo);
        Assert.Equal(deadline, await OfferDeadline(silo));
        var mail = Assert.Single(_mailRecorder.Sent, it => it.RecipientAddress == Eva);
        Assert.Contains(
            $"Svar innen {MailDates.FormatTime(deadline, new("nb"))}.",
            mail.Text,
            StringComparison.Ordinal
        );
    }

    private static async Task<DateTimeOffset?> OfferDeadline(SiloHost silo) =>
        (await silo.Grains.Activity(id).ListRegistrations(Editor(Sagatun), RegistrationState.Offered, null, 1, none))
            .Value.Single()
            .OfferExpires;

    private static async Task<bool> IsAskedToRing(SiloHost silo)
    {
        var tasks = await silo.Grains.StaffTaskQueries.List(Editor(Sagatun), Sagatun, null, 50, none);
        return tasks.Value.Any(it => (it.Type, it.Activity) == ("activity.call", id));
    }

    private int TriesFor(string address) => _mailRecorder.Tried.Count(it => it == address);

    /// <summary>Twice, because the first may only wait for a round that had begun before.</summary>
    private static async Task Round(SiloHost silo)
    {
        await silo.Grains.Mailer.Start(none);
        await silo.Grains.Mailer.Start(none);
    }

    private static async Task<RegistrationId> SignUp(SiloHost silo, string address) =>
        (
            await silo
                .Grains.Activity(id)
                .SignUp(
                    new(Caller.Public, address, ""),
                    SeatRequest() with
                    {
                        Details = new(address.Split('@')[0], address, null, null, null),
                    },
                    none
                )
        )
            .Value!
            .Id;

    private async Task<SiloHost> Begin(FreshDatabase database, int seats = 50)
    {
        var silo = await SiloHost.Start(database, with: Set);
        var activityGrain = silo.Grains.Activity(id);
        NewActivity activity = Conference with
        {
            Organisers = [],
            Format = ActivityFormat.Physical,
            Pools = new(new(seats, []), null, null),
            Time = new(new(Starts, null), new(Ends, null), null),
        };
        await activityGrain.Propose(new(Editor(Sagatun), "propose", ""), activity, none).Succeeds();
        await activityGrain
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activityGrain.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
        return silo;
    }

    private void Set(IServiceCollection services)
    {
        _clock.Set(services);
        services.Replace(ServiceDescriptor.Singleton<IMailSender>(_mailRecorder));
    }
}
