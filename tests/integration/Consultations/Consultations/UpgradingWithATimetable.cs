using NetworkBackend.Consultations;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Consultations.Example;
using static NetworkBackend.Tests.Consultations.InASilo;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Release 0.14.0 froze a text by its timetable, and had nothing due for it until its sign-off stop.</summary>
[Trait("Size", "long")]
public sealed class UpgradingWithATimetable
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ConsultationId frozen = new("con-aaaaaaaaaaaa");
    private static readonly ConsultationId edited = new("con-bbbbbbbbbbbb");
    private static readonly ConsultationId finished = new("con-cccccccccccc");

    [Theory, OnDatabases]
    public async Task a_response_is_converted_by_a_command_a_discarded_file_or_the_first_start(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var silo = await SiloHost.Start(database, null, new SetClock(Noon).Set))
        {
            await StoreFrozenResponse(silo, frozen);
            await StoreFrozenResponse(silo, edited);
            await StoreFrozenResponse(
                silo,
                finished,
                new SigningBegun(Noon),
                new ResponseFileFixed(Begun.BuildSubmission())
            );
            SectionText section = new("Svar", "Ja.", Contributors: null);

            AssertSucceeded(
                await silo.Grains.Consultation(edited).WriteSection(CommandBy(Kbt), 1, basedOn: 0, section, none)
            );
            var reopened = AssertSucceeded(
                await silo.Grains.Consultation(finished).DiscardUnsentFile(CommandBy(Kbt), none)
            );

            Assert.True(reopened.LeadFinishes);
            await MigrateAgain(silo.Get<IDatabase>());
        }

        await using var upgraded = await SiloHost.Start(database, null, new SetClock(Noon).Set);

        var response = AssertSucceeded(await upgraded.Grains.Consultation(frozen).GetResponse(Reader(Varres), none));
        Assert.Equal(
            (ResponseState.Drafting, true, new DateOnly(2026, 5, 22)),
            (response.State, response.LeadFinishes, response.ReplyBy)
        );
    }

    private static async Task StoreFrozenResponse(SiloHost silo, ConsultationId id, params ConsultationEvent[] later)
    {
        ConsultationEvent[] history =
        [
            new ConsultationDiscovered(Kbt, Profile, Deadline, new(21, 10, 3, [7, 2, 1])),
            new ConsultationOpened(),
            new ResponseBegun(Kbt, [Kbt, Varres], "nb", TwoOfThree, HidesVerdicts: false, Noon),
            new ResponseFrozen(AsPlanned: false),
            .. later,
        ];
        var state = Consultation.None;
        List<NewEvent> events = [];
        foreach (var change in history)
        {
            var after = state.With(change);
            var rows = new ConsultationDefinition()
                .ReadModelRows(new(id.Value, change, state, after, events.Count + 1, Noon))
                .RemoveAll(it => it.Sql.Contains(" due ", StringComparison.Ordinal));
            events.Add(
                new(EventJson<ConsultationEvent>.NameOf(change), EventJson<ConsultationEvent>.Write(change), rows)
            );
            state = after;
        }

        AppendRequest request = new(
            $"consultation/h:{id}",
            ExpectedVersion: 0,
            [.. events],
            Texts: [],
            ExtraStatements: [],
            OutboxJson: null,
            CommandToRemember: null,
            Caller.System,
            Noon
        );
        await silo.Get<IEventStore>().Append(request, none);
    }

    private static Task<bool> MigrateAgain(IDatabase database) =>
        database.RunInTransaction(async session =>
        {
            var migration = MigrationScript
                .LoadEmbedded(database.Dialect)
                .Single(it => it.Name == "responses-without-timetable");
            await session.RunScript(database.TranslateScript(migration.Sql));
            await session.Commit();
            return true;
        });
}
