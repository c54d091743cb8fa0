using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.UnsavedTexts;
using static NetworkBackend.Tests.Activities.Example;
using static NetworkBackend.Tests.Requests.ErasedStory;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Requests;

/// <summary>The backup has a name in a sign-up, in a hidden answer and in the leader's unsaved text.</summary>
[Trait("Size", "long")]
public class RestoringWhatOthersWrote
{
    private const string Surname = "Munthekaas";
    private const string Name = $"Ludvig {Surname}";

    private static readonly Caller leader = TestCaller.Leader(Sagatun, new PersonId("per-wwwwwwwwwwww"));
    private static readonly TypedForm namingForm = new("/desk/sagatun/saker/ny#", "1");
    private static readonly TypedForm otherForm = new("/desk/sagatun/svar/ny#", "2");

    [Theory, OnDatabases]
    public async Task a_restore_removes_the_name_again_and_leaves_other_texts(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        SetClock clock = new(TestClock.Now);
        RegistrationId registration;
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            registration = await WriteName(silo.Grains, clock);
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            var continued = namingForm with { Number = "3" };
            await Keep(silo.Grains, continued, $"Takk til {Name}", new ContinuedText(namingForm.Number, 1));
            await silo.Grains.UnsavedTexts.DeleteText(leader, Sagatun, continued, null, EndOfText.Discarded, default);
            Assert.Null(
                await silo.Grains.Activity(Course).RedactWordsInRegistration(Ask(), registration, [Name], default)
            );
            Assert.Null(await silo.Grains.Requests(Sagatun).EraseNameInHiddenAnswers(Ask(), Name, default));
            await AssertNameIsGone(silo);
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
        }

        await restore();
        await using (var silo = await StartRestored(database, clock))
        {
            await AssertNameIsGone(silo);
            var left = await silo.Grains.Activity(Course).GetRegistration(leader, registration, default);
            Assert.Equal("Glutenfritt", left.Value!.Details!.Answers!.Food);
            Assert.NotNull(await silo.Grains.UnsavedTexts.GetText(leader, Sagatun, otherForm, default));
        }
    }

    private static Command Ask(Caller? by = null) => new(by ?? leader, Guid.NewGuid().ToString(), "");

    private static async Task<RegistrationId> WriteName(IGrainFactory grains, SetClock clock)
    {
        var plan = Conference with
        {
            Organisers = [],
            Time = new(new(clock.Now.AddHours(24), null), new(clock.Now.AddHours(26), null), null),
            Then = ActivityStep.Open,
        };
        await grains.Activity(Course).Propose(Ask(), plan, default).Succeeds();
        RegistrantDetails details = new("Per Prøve", null, $"91234567 ({Name})", $"Kommer med {Name}", null)
        {
            Answers = new("Glutenfritt", null, $"{Name} kjører"),
        };
        var entered = await grains
            .Activity(Course)
            .RegisterByName(Ask(), SeatRequest() with { Details = details }, default);
        await Keep(grains, namingForm, $"Takk til {Name}");
        await Keep(grains, otherForm, "Uten navn");

        clock.Now += TimeSpan.FromDays(2);
        var evaluation = grains.Evaluation(Course);
        var codes = await evaluation.OpenAndCreateCodes(Ask(), 1, default);
        EvaluationAnswer answer = new("best", Value: null, $"{Name} sang.");
        await evaluation.SubmitAnswers(Ask(Caller.Public), codes.Value[0], [answer], default).Succeeds();
        return entered.Value!.Id;
    }

    private static async Task Keep(IGrainFactory grains, TypedForm form, string text, ContinuedText? continued = null)
    {
        UnsavedText typed = new(form, "/desk/sagatun", text, 1, default, [new("tekst", [text], null)]);
        Assert.True(await grains.UnsavedTexts.StoreText(leader, Sagatun, typed, continued, default));
    }

    private static async Task AssertNameIsGone(SiloHost silo)
    {
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Surname));
        Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
    }
}
