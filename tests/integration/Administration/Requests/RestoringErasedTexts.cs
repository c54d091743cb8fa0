using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Keys;
using NetworkBackend.Minutes;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using static NetworkBackend.Tests.Requests.ErasedStory;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Requests;

/// <summary>
/// Titles, profiles, minutes, responses and labels of keys, each with a name that was corrected and then erased.
/// </summary>
[Trait("Size", "rest")]
public class RestoringErasedTexts
{
    private const string Name = "Huitfeldt";
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ConsultationId consultationId = new("con-eeeeeeeeeeee");
    private static readonly CentreProfile house = new(
        CentreKind.Regional,
        "Sagatun",
        null,
        "Hamar",
        "Innlandet",
        null,
        [],
        [],
        null
    );

    /// <summary>The corrections are lost, so that the names are in the current texts of the backup.</summary>
    [Theory, OnDatabases]
    public async Task a_restore_does_not_bring_back_texts_erased_after_the_backup(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            await Write(silo.Grains);
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await Correct(silo.Grains);
            await Erase(silo);
        }

        await restore();
        await using (var silo = await StartRestored(database))
        {
            await Clean(silo);
            Assert.Equal(
                "Uten tittel",
                Done(await silo.Grains.Activity(Course).Get(Editor(Sagatun), none)).Profile.Title
            );
            Assert.Equal("sagatun", Done(await silo.Grains.Centre(Sagatun).Get(none)).Profile.Name);
            Assert.Equal(
                "Slettet",
                Done(await silo.Grains.Minutes(Course).GetMinutes(Editor(Sagatun), none)).Minutes.Part.Title
            );
            Assert.Equal(
                ("", ""),
                Text(Done(await silo.Grains.Consultation(consultationId).GetSection(Editor(Sagatun), 1, none)))
            );

            await Correct(silo.Grains, "again");
            await Clean(silo);
        }
    }

    [Theory, OnDatabases]
    public async Task an_interrupted_replay_of_erasures_resumes_at_the_next_start(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            await Write(silo.Grains);
            await Correct(silo.Grains);
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await Erase(silo);
        }

        await restore();
        await using (
            var storage = await OpenStorage.Open(database.Options with { WasRestored = true, IsSingleProcess = true })
        )
        {
            Assert.Empty(await EveryTable.FindContaining(storage.Database, Name)); // and no grain runs yet
            Assert.NotNull((await storage.Verify()).Break);
        }

        await using (var silo = await SiloHost.Start(database))
        {
            await Clean(silo);
            Assert.Equal(
                "En forteller",
                Done(await silo.Grains.Activity(Course).Get(Editor(Sagatun), none)).Profile.Title
            );
        }

        // The process died after the event log had everything, and before that was noted.
        await using (var storage = await OpenStorage.Open(database))
        {
            await storage.Run("UPDATE erasure SET due = TRUE");
        }

        await using (var silo = await SiloHost.Start(database))
        {
            await Clean(silo);
        }
    }

    private static async Task Clean(SiloHost silo)
    {
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
    }

    private static async Task Write(IGrainFactory grains)
    {
        Done(
            await grains
                .Centre(Sagatun)
                .SaveProfile(
                    By("profile"),
                    house with
                    {
                        Name = $"{Name}s hus",
                        Summary = $"Kalt opp etter {Name}",
                    },
                    none
                )
        );
        NewActivity plan = Conference with
        {
            Organisers = [],
            Profile = Conference.Profile with { Title = $"{Name} forteller", Summary = $"Om {Name}" },
        };
        Done(await grains.Activity(Course).Propose(By("propose"), plan, none));
        Done(
            await grains
                .Minutes(Course)
                .WritePart(By("minutes"), PartId.Minutes, 0, new($"Referat om {Name}", $"{Name} fortalte."), none)
        );

        var consultation = grains.Consultation(consultationId);
        NewConsultation foundConsultation = new(
            Sagatun,
            new("NOU 2026: 1", "Departementet", null, [], []),
            new(TestClock.Now.AddDays(200), null),
            PlanRule.Usual
        );
        Done(await consultation.Create(By("discover"), foundConsultation, none));
        Done(await consultation.Open(By("open"), none));
        NewResponse response = new(
            Sagatun,
            [Sagatun],
            "nb",
            new(1, [], IfMissed.DoNotSubmit),
            false,
            [new($"{Name} mener", $"{Name} vil ha mer tid.\n", null)]
        );
        Done(await consultation.BeginResponse(By("begin"), response, none));
        Done(await consultation.AddComment(By("comment"), new NewComment(1, null, $"Er det {Name}?"), none));
        Done(await consultation.ProposeAmendment(By("amend"), 1, new(1, 0, 0, $"{Name}! "), none));

        Done(await grains.Person(Colleague).Register(new(Caller.System, "person", "p"), new("Ulrik", null), none));
        Done(await grains.Person(Colleague).GrantRole(new(Caller.System, "grant", ""), Sagatun, Role.Editor, none));
        KeyRequest key = new($"{Name}s PC", Sagatun, Role.Editor, Colleague, [], null);
        Done(
            await grains
                .ApiKey(new("key-eeeeeeeeeeee"))
                .Issue(new(Caller.System, "issue", $"digest of {Name}s PC"), key, none)
        );
    }

    private static async Task Correct(IGrainFactory grains, string how = "")
    {
        Done(await grains.Centre(Sagatun).SaveProfile(By($"correct-profile{how}"), house, none));
        Done(
            await grains
                .Activity(Course)
                .Edit(
                    By($"correct-title{how}"),
                    null,
                    new(
                        Conference.Profile with
                        {
                            Title = "En forteller",
                            Summary = null,
                        },
                        null,
                        null,
                        null,
                        null,
                        null
                    ),
                    none
                )
        );
        var minutes = Done(await grains.Minutes(Course).GetMinutes(Editor(Sagatun), none)).Minutes.Part.Version;
        Done(
            await grains
                .Minutes(Course)
                .WritePart(By($"correct-minutes{how}"), PartId.Minutes, minutes, new("Referat", "En fortalte."), none)
        );
        Done(
            await grains
                .Consultation(consultationId)
                .WriteSection(By($"correct-section{how}"), 1, 1, new("Vi mener", "Vi vil ha mer tid.\n", null), none)
        );
    }

    private static async Task Erase(SiloHost silo)
    {
        var grains = silo.Grains;
        Done(await grains.Centre(Sagatun).RedactEarlierProfiles(By("erase-profile"), "Et navn", none));
        Done(await grains.Activity(Course).RedactEarlierTexts(By("erase-title"), "Et navn", none));
        Done(await grains.Minutes(Course).RedactPart(By("erase-minutes"), new(PartId.Minutes, 1, "Et navn"), none));
        foreach (
            var (part, number) in new[]
            {
                (ResponsePart.Section, 1),
                (ResponsePart.Comment, 1),
                (ResponsePart.Amendment, 1),
            }
        )
        {
            Done(
                await grains
                    .Consultation(consultationId)
                    .RedactResponse(By($"erase-{part}"), new(part, number, null, null, "Et navn"), none)
            );
        }

        Done(await grains.Person(Colleague).Erase(new(Caller.System, "erase-person", ""), none));
        await silo.Get<NetworkBackend.Silo.Storage.ErasureLog>().WriteMissingEntries(none);
        await Clean(silo);
    }

    private static (string Title, string Text) Text(SectionView section) => (section.Section.Title, section.Text);

    private static Command By(string what) => new(TestCaller.Leader(Sagatun), $"texts-{what}", what);

    private static T Done<T>(Outcome<T> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
}
