using NetworkBackend.Agendas;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A group on Mondays and Thursdays from March to May 2027, closed on public holidays.</summary>
[Trait("Size", "long")]
public class KnowingTheWeek
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateOnly first = new(2027, 3, 1);
    private static readonly DateOnly last = new(2027, 5, 31);

    private static readonly OfferingFacts group = new(
        OfferingKind.SelfHelpGroup,
        [new("nb", "Selvhjelpsgruppe", "Vi møtes hver uke.")],
        [],
        [],
        [],
        "20 kroner",
        new([new([DayOfWeek.Monday, DayOfWeek.Thursday], new(18, 0), new(20, 0))], [], first, last),
        OfferingAccess.WalkIn,
        new("Hamar", "Biblioteket", null, [Facility.StepFree]),
        "Kari møter deg i døra."
    );

    private readonly SetClock _clock = new(TestClock.OrdinaryDay);
    private int _commands;

    [Theory, OnDatabases]
    public async Task offering_dates_skip_public_holidays_and_a_cancellation_affects_one_date(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, TestClock.OrdinaryDay);
        await using var silo = await SiloHost.Start(database, with: _clock.Set);
        var grains = silo.Grains;
        var offering = grains.Offering(new("off-aaaaaaaa"));
        await offering.Create(Next(), new("kbt"), group, publish: true, none).Succeeds();
        var occurrences = await Dates("elverum");
        Assert.Equal(23, occurrences.Length);
        Assert.DoesNotContain(occurrences, it =>
            it.Starts.Date is var day && (day == new DateTime(2027, 3, 25) || day == new DateTime(2027, 5, 17))
        );
        Assert.Equal([17, 16], new[] { occurrences[0], occurrences[^1] }.Select(it => it.Starts.UtcDateTime.Hour));

        WeeklyException holiday = new(new(2027, 3, 4), null, [], Reason: "Vinterferie") { ReasonIsPublic = true };
        await offering.ChangeDate(Next(), holiday, none).Succeeds();
        var after = await Dates(null);
        Assert.Equal((23, "Vinterferie"), (after.Length, Assert.Single(after, it => it.IsCancelled).Reason));
        Assert.Equal(
            "offering.no_date",
            (await offering.ChangeDate(Next(), new(new(2027, 3, 3), null, []), none)).Refusal?.Code
        );
        await offering.RestoreDate(Next(), new(2027, 3, 4), none).Succeeds();
        Assert.Equal(
            occurrences.Select(it => (it.Id, it.State)),
            (await Dates("Hamar")).Select(it => (it.Id, it.State))
        );
        Assert.Empty(await Dates("Bergen"));

        async Task<Occurrence[]> Dates(string? place) => await DatesOf(grains, place);
    }

    [Theory, OnDatabases]
    public async Task a_draft_offering_is_hidden_from_the_public_and_a_replaced_text_is_not_kept(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, TestClock.OrdinaryDay);
        await using (var silo = await SiloHost.Start(database, with: _clock.Set))
        {
            var (grains, offering) = (silo.Grains, silo.Grains.Offering(new("off-aaaaaaaa")));
            await offering.Create(Next(), new("kbt"), group, publish: false, none).Succeeds();
            Assert.Empty(await grains.OfferingQueries.List(Caller.Public, new("kbt"), null, 10, none));
            var editor = TestCaller.Editor(new("kbt"), new("per-aaaaaaaa"));
            Assert.Equal(
                "Kari møter deg i døra.",
                Assert.Single(await grains.OfferingQueries.List(editor, new("kbt"), null, 10, none)).Facts.FirstTime
            );

            await offering
                .Edit(Next(), group with { FirstTime = "Noen møter deg i døra." }, OfferingEditOptions.None, none)
                .Succeeds();
            await offering.SetState(Next(), OfferingState.Published, none).Succeeds();
            Assert.Equal(
                "Noen møter deg i døra.",
                Assert
                    .Single(await grains.OfferingQueries.List(Caller.Public, new("kbt"), null, 10, none))
                    .Facts.FirstTime
            );
        }

        await using var storage = await OpenStorage.Open(database);
        Assert.Empty(
            await storage.Rows.Query(
                $"SELECT body FROM content WHERE body LIKE {"Kari møter%"}",
                row => row.Text("body"),
                none
            )
        );
    }

    [Theory, OnDatabases]
    public async Task an_offering_unchecked_for_half_a_year_leaves_lists_and_calendars(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, TestClock.OrdinaryDay);
        await using var silo = await SiloHost.Start(database, with: _clock.Set);
        var (grains, offering) = (silo.Grains, silo.Grains.Offering(new("off-aaaaaaaa")));
        await offering
            .Create(Next(), new("kbt"), group with { Checked = new(2025, 1, 1) }, publish: true, none)
            .Succeeds();

        Assert.Empty(await DatesOf(grains, null));
        Assert.Empty(
            (
                await grains.AgendaQueries.ListOccurrences(
                    new(first, last) { Centres = [new("kbt")], Part = AgendaPart.Offerings },
                    null,
                    1,
                    none
                )
            ).Items
        );
        Assert.Empty(await grains.AgendaQueries.GetOfferingCalendar(new OrganisationId("kbt"), none));
        Assert.Equal(
            OccurrenceState.RingFirst,
            (await grains.AgendaQueries.GetOfferingCalendar(new OfferingId("off-aaaaaaaa"), none)).Value!.State
        );

        await offering.ConfirmUpToDate(Next(), none).Succeeds();
        Assert.Single(await grains.AgendaQueries.GetOfferingCalendar(new OrganisationId("kbt"), none));
    }

    [Theory, OnDatabases]
    public async Task a_members_only_offering_is_visible_only_to_members_of_its_networks(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, TestClock.OrdinaryDay);
        await using var silo = await SiloHost.Start(database, with: _clock.Set);
        var (grains, offering) = (silo.Grains, silo.Grains.Offering(new("off-aaaaaaaa")));
        var networks = await grains.NetworkQueries.List(null, 50, none);
        var (network, member, stranger) = await Members(networks);
        var byStranger = Next() with { By = TestCaller.Editor(stranger) };
        Assert.Equal(
            "offering.not_a_member",
            (await offering.Create(byStranger, stranger, group with { MembersOf = [network] }, publish: true, none))
                .Refusal
                ?.Code
        );
        await offering.Create(Next(), member[0], group with { MembersOf = [network] }, publish: true, none).Succeeds();

        Assert.True(await Sees(member[1]));
        Assert.False(await Sees(stranger));
        Assert.Equal("offering.not_found", (await offering.Get(Caller.Public, none)).Refusal?.Code);
        Assert.Empty(await DatesOf(grains, null));

        async Task<bool> Sees(OrganisationId by)
        {
            var reader = TestCaller.Reader(by, new("per-aaaaaaaa"));
            var isListed = (await grains.OfferingQueries.List(reader, null, null, 1000, none)).Any(it =>
                it.Id.Value == "off-aaaaaaaa"
            );
            Assert.Equal(isListed, (await offering.Get(reader, none)).Succeeded);
            return isListed;
        }

        // A network with two centres, and a centre that is not in it.
        async Task<(NetworkId Network, OrganisationId[] Members, OrganisationId Stranger)> Members(
            ImmutableArray<NetworkView> all
        )
        {
            var centres = (await grains.CentreQueries.List(null, null, false, null, 200, none))
                .Select(it => it.Id)
                .ToArray();
            foreach (var one in all.Where(it => !it.IsClosed))
            {
                var members = await grains.NetworkQueries.ListMembershipsOfNetwork(
                    one.Id,
                    new(MembershipState.Active, null),
                    null,
                    500,
                    none
                );
                var joined = members.Select(it => it.Member).ToArray();
                if (
                    centres.Intersect(joined).ToArray() is { Length: > 1 } inside
                    && centres.Except(joined).ToArray() is [var outside, ..]
                )
                {
                    return (one.Id, inside, outside);
                }
            }

            throw new InvalidOperationException("the demo network has no such network");
        }
    }

    private static async Task<Occurrence[]> DatesOf(IGrainFactory grains, string? place) =>
        [
            .. (
                await grains.AgendaQueries.ListOccurrences(new(first, last) { Place = place }, null, 2000, none)
            ).Items.Where(it => it.Offering?.Id.Value == "off-aaaaaaaa"),
        ];

    private Command Next() => new(Caller.System, $"offering-{++_commands}", "");
}
