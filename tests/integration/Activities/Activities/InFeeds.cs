using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Tests.Journals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Through the whole silo, on both databases: one update, in the feeds of those who arrange it, and in no other
/// centre's.
/// </summary>
[Trait("Size", "long")]
public class InFeeds
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-bbbbbbbb");
    private static readonly NetworkId network = new("hverdag");
    private static readonly UpdateId told = ActivityAnnouncement.IdFor(id);
    private static readonly DateTimeOffset starts = TestClock.Now.AddDays(100);
    private static readonly NewActivity conference = Conference with
    {
        Organisers = [Kbt, Varres, Bikuben],
        Time = new(new(starts, null), new(starts.AddHours(7), null), null),
    };

    [Theory, OnDatabases]
    public async Task a_confirmed_activity_is_announced_once_in_the_feed_of_each_organiser(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await AssertInFeedsOf(silo, Sagatun, Kbt);
        var update = await Update(silo);
        Assert.Equal(
            (Sagatun, "Ingenting om oss uten oss", 1),
            (update.Owner, update.Content.Texts.Single().Title, update.Revision)
        );
        Assert.Contains(
            "Arrangører: Senteret sagatun og Senteret kbt.",
            update.Content.Texts.Single().Body,
            StringComparison.Ordinal
        );
        Assert.Equal("hope", Assert.Single(update.Content.Topics));
        Assert.Equal(1, await Times(silo, FeedId.OfTopic("hope")));
    }

    [Theory, OnDatabases]
    public async Task an_activity_in_the_past_gets_no_announcement(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Proposed(silo, conference with { Time = new(null, null, "2022-09") });
        await There(silo).ConfirmAndPublish(Does(Sagatun), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Sagatun), null, To(ActivityShape.Digital), false, none)
            .Succeeds();
        await There(silo).MarkAsHeld(Does(Sagatun), new ActivityCompletion(BasedOn: null), none).Succeeds();
        Assert.Equal("update.not_found", (await silo.Grains.Update(told).Get(Caller.System, none)).Refusal?.Code);
        await AssertInFeedsOf(silo);
    }

    [Theory, OnDatabases]
    public async Task going_digital_or_cancelling_revises_the_same_announcement(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await There(silo).OpenRegistration(Does(Kbt), null, none).Succeeds();
        for (var person = 1; person <= 3; person++)
        {
            await There(silo)
                .RegisterParticipant(new(Person(person), $"come-{person}", ""), SeatRequest(), none)
                .Succeeds();
        }

        Assert.Equal(2, (await Update(silo)).Revision);
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Kbt), null, To(ActivityShape.Digital), false, none)
            .Succeeds();
        var digital = await Update(silo);
        Assert.Equal(3, digital.Revision);
        Assert.Empty(digital.Unconfirmed); // its organisers know, so nobody asks them about the text
        Assert.Empty(digital.Unread);
        Assert.StartsWith(
            "Det er nå digitalt.\n\nGrunn: Finansieringen kom ikke på plass.",
            digital.Content.Texts.Single().Body,
            StringComparison.Ordinal
        );
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Kbt), null, To(ActivityShape.Cancelled), false, none)
            .Succeeds();
        Assert.Equal(
            (4, "Avlyst: Ingenting om oss uten oss"),
            ((await Update(silo)).Revision, (await Update(silo)).Content.Texts.Single().Title)
        );
        await AssertInFeedsOf(silo, Sagatun, Kbt);
    }

    [Theory, OnDatabases]
    public async Task the_announcement_follows_organisers_that_join_and_leave(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await There(silo).AnswerInvitation(Does(Varres), Varres, accepts: true, none).Succeeds();
        await AssertInFeedsOf(silo, Sagatun, Kbt, Varres);
        await There(silo).AnswerInvitation(Does(Kbt), Kbt, accepts: false, none).Succeeds();
        await AssertInFeedsOf(silo, Sagatun, Varres);
        Assert.Contains(
            "Arrangører: Senteret sagatun og Senteret varres.",
            (await Update(silo)).Content.Texts.Single().Body,
            StringComparison.Ordinal
        );
        await There(silo).Edit(Does(Sagatun), null, new(null, null, null, [Kbt], null, null), none).Succeeds();
        await There(silo).AnswerInvitation(Does(Kbt), Kbt, accepts: true, none).Succeeds();
        await AssertInFeedsOf(silo, Sagatun, Kbt, Varres);
    }

    [Theory, OnDatabases]
    public async Task an_announcement_left_in_the_outbox_by_a_crash_is_published_after_the_restart(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            await Proposed(silo, conference);
        }

        // A program that recorded the step, and came no further.
        await using (var storage = await OpenStorage.Open(database))
        {
            Journal<Activity, ActivityEvent> journal = new(
                $"activity/a:{id}",
                storage.Events,
                new ActivityDefinition(),
                new KeptSnapshot(),
                new(TestClock.Provider, NullLoggerFactory.Instance, new())
            );
            await journal.Load(none);
            await journal
                .Record(
                    Does(Sagatun),
                    it => it.ConfirmAndPublish(Editor(Sagatun), null, TestClock.Now),
                    CommandOptions.None,
                    none
                )
                .Succeeds();
        }

        await using var next = await SiloHost.Start(database);
        Assert.True(await next.Grains.Teller($"activity/a:{id}").DispatchOutbox(none));
        await AssertInFeedsOf(next, Sagatun, Kbt);
    }

    [Theory, OnDatabases]
    public async Task an_outbox_message_of_an_earlier_release_keeps_the_announcements_added_tags(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        var withoutTopics = ActivityChange.None with { Profile = conference.Profile with { Topics = [] } };
        await There(silo).Edit(Does(Sagatun), null, withoutTopics, none).Succeeds();
        await Delivered(silo);

        // As before that delivery, with a tag from staff. Such a message does not name the topic that was given up.
        UpdateChange outdated = new(Texts: null, ["hope"], ["jul"], Networks: null, Invite: null);
        await silo.Grains.Update(told).Revise(Does(Sagatun), outdated, none).Succeeds();
        const string Message = """{"joined":[],"left":[]}""";
        var stream = $"activity/a:{id}";
        var undelivered = Statement.Of($"INSERT INTO untold VALUES ({stream}, 1, {Message}, {TestClock.Now})");
        await silo.Get<IEventStore>().Write([undelivered], TestClock.Now, none);

        var content = (await Update(silo)).Content;
        Assert.Equal(("jul", 0), (content.Tags.Single(), content.Topics.Length));
    }

    [Theory, OnDatabases]
    public async Task a_withdrawn_announcement_stays_withdrawn_when_the_activity_changes(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await silo.Grains.Update(told).Withdraw(Does(Sagatun), "Kommer på nytt", none).Succeeds();
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Sagatun), null, To(ActivityShape.Digital), false, none)
            .Succeeds();
        await There(silo).AnswerInvitation(Does(Varres), Varres, accepts: true, none).Succeeds();
        Assert.True(await silo.Grains.Teller($"activity/a:{id}").DispatchOutbox(none));
        Assert.Equal(UpdateState.Withdrawn, (await Update(silo)).State);
        await AssertInFeedsOf(silo);
    }

    [Fact]
    public async Task relisting_restores_neither_a_withdrawn_announcement_nor_a_withdrawn_consent()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        async Task<UpdateView?> ListedAgain(int time)
        {
            foreach (var isUnlisted in new[] { true, false })
            {
                var changed = await There(silo)
                    .Edit(
                        Does(Sagatun),
                        null,
                        new(null, null, null, null, null, null) { IsUnlisted = isUnlisted },
                        none
                    );
                Assert.True(changed.Succeeded);
            }

            Assert.True(await silo.Grains.Teller($"activity/a:{id}").DispatchOutbox(none));
            return (await silo.Grains.Update(ActivityAnnouncement.IdFor(id, time)).Get(Caller.System, none)).Value;
        }

        await silo.Grains.Update(told).AnswerInvitation(Does(Kbt), new(Kbt, ConsentAnswer.Withdraw), none).Succeeds();
        var second = (await ListedAgain(1))!;
        Assert.Equal(UpdateState.Published, second.State);
        Assert.DoesNotContain(second.Centres, it => it.Id == Kbt);

        await silo.Grains.Update(second.Id).Withdraw(Does(Sagatun), "Feil", none).Succeeds();
        Assert.Null(await ListedAgain(2));
    }

    [Fact]
    public async Task a_centre_that_withdrew_from_the_announcement_is_not_added_again_by_a_change()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await silo.Grains.Update(told).AnswerInvitation(Does(Kbt), new(Kbt, ConsentAnswer.Withdraw), none).Succeeds();
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Sagatun), null, To(ActivityShape.Digital), false, none)
            .Succeeds();
        await AssertInFeedsOf(silo, Sagatun);
    }

    [Fact]
    public async Task an_edited_announcement_keeps_its_text_until_the_announced_facts_change()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await Arranged(silo, conference);
        await silo
            .Grains.Update(told)
            .Revise(Does(Sagatun), new([new("nb", "Kom!", "Velkommen.")], null, ["2026"], null, null), none)
            .Succeeds();
        await There(silo)
            .Edit(
                Does(Sagatun),
                null,
                new(null, null, null, null, null, SeatRules.Usual with { LargestParty = 3 }),
                none
            )
            .Succeeds();
        Assert.Equal("Kom!", (await Update(silo)).Content.Texts.Single().Title);
        await There(silo)
            .ChangeFormatScheduleOrCancel(Does(Sagatun), null, To(ActivityShape.Cancelled), false, none)
            .Succeeds();
        var update = await Update(silo);
        Assert.Equal(
            ("Avlyst: Ingenting om oss uten oss", "2026"),
            (update.Content.Texts.Single().Title, update.Content.Tags.Single())
        );
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task the_announcement_is_in_the_networks_feed_only_if_the_owner_is_a_member(bool isMember, int times)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await silo
            .Grains.Network(network)
            .SaveProfile(ByOperator(), new(NetworkKind.Regional, "Hverdag", [], null, null), none)
            .Succeeds();
        await Centres(silo);
        if (isMember)
        {
            await silo.Grains.Membership(network, Sagatun).InviteOrganisation(ByOperator(), "member", none).Succeeds();
            await silo.Grains.Membership(network, Sagatun).Accept(ByOperator(), null, none).Succeeds();
        }

        // Only an operator can name a network for an outsider.
        var inNetwork = conference with { Profile = conference.Profile with { Network = network } };
        await Arranged(silo, inNetwork, byOperator: !isMember);
        await AssertInFeedsOf(silo, Sagatun, Kbt);
        Assert.Equal(times, await Times(silo, FeedId.OfNetwork(network)));
    }

    private static IActivityGrain There(SiloHost silo) => silo.Grains.Activity(id);

    /// <summary>A command waits only two seconds for its announcement, which is too little on a busy machine.</summary>
    private static Task Delivered(SiloHost silo) =>
        Waiting.Until(() => silo.Grains.Teller($"activity/a:{id}").DispatchOutbox(none));

    private static async Task<UpdateView> Update(SiloHost silo)
    {
        await Delivered(silo);
        return (await silo.Grains.Update(told).Get(Caller.System, none)).Value!;
    }

    private static async Task AssertInFeedsOf(SiloHost silo, params OrganisationId[] centres)
    {
        await Delivered(silo);
        foreach (var centre in new[] { Sagatun, Kbt, Varres, Bikuben })
        {
            Assert.Equal(centres.Contains(centre) ? 1 : 0, await Times(silo, FeedId.OfCentre(centre)));
        }

        Assert.Equal(centres.Length == 0 ? 0 : 1, await Times(silo, FeedId.All));
    }

    private static async Task<int> Times(SiloHost silo, FeedId feed) =>
        (await silo.Grains.FeedQueries.ListEntries(feed, long.MaxValue, 100, none)).Count(it => it.Update == told);

    /// <summary>Confirmed by sagatun with kbt; varres has not answered and bikuben has declined.</summary>
    private static async Task Arranged(SiloHost silo, NewActivity activity, bool byOperator = false)
    {
        await Proposed(silo, activity, byOperator);
        await There(silo).ConfirmAndPublish(Does(Sagatun), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await Delivered(silo);
    }

    private static async Task Proposed(SiloHost silo, NewActivity activity, bool byOperator = false)
    {
        await Centres(silo);
        var proposer = byOperator ? ByOperator() : Does(Sagatun);
        await There(silo).Propose(proposer, activity, none).Succeeds();
        await There(silo).AnswerInvitation(Does(Kbt), Kbt, accepts: true, none).Succeeds();
        await There(silo).AnswerInvitation(Does(Bikuben), Bikuben, accepts: false, none).Succeeds();
    }

    private static async Task Centres(SiloHost silo)
    {
        foreach (var centre in new[] { Sagatun, Kbt, Varres, Bikuben })
        {
            await silo
                .Grains.Centre(centre)
                .SaveProfile(
                    new(Caller.System, $"centre-{centre}", ""),
                    new(CentreKind.Regional, $"Senteret {centre}", null, null, null, null, [], [], null),
                    none
                )
                .Succeeds();
        }
    }

    private static Command Does(OrganisationId centre) => new(Editor(centre), Guid.NewGuid().ToString(), "");

    private static Command ByOperator() => new(Caller.System, Guid.NewGuid().ToString(), "");
}
