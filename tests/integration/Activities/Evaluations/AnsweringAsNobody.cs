using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Evaluations;

/// <summary>
/// Answers to an evaluation through the silo: each once, with a seat or a code, and never with a way back to who gave
/// it.
/// </summary>
[Trait("Size", "rest")]
public class AnsweringAsNobody
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-eeeeeeeeeeee");
    private static readonly EvaluationPlan plan = new(
        [new("overall", null, null, []), new("best", null, null, [])],
        new(Ends.AddDays(7), null),
        3
    );

    [Theory, OnDatabases]
    public async Task only_participants_with_a_seat_can_answer_an_evaluation_and_only_once(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var evaluation = await Asked(silo, clock, seats: 2);
        await evaluation.SubmitAnswers(Of(1, "a"), null, Say(4, "Maten"), none).Succeeds();
        Assert.True((await evaluation.SubmitAnswers(Of(1, "a"), null, Say(4, "Maten"), none)).Replayed);
        Assert.Equal(
            "evaluation.answered",
            (await evaluation.SubmitAnswers(Of(1, "b"), null, Say(5, null), none)).Refusal?.Code
        );
        Assert.Equal(
            "evaluation.not_participant",
            (await evaluation.SubmitAnswers(Of(9, "c"), null, Say(5, null), none)).Refusal?.Code
        );
        Assert.Equal(
            "evaluation.not_participant",
            (await evaluation.SubmitAnswers(new(Editor(Sagatun), "d", ""), null, Say(5, null), none)).Refusal?.Code
        );
        Assert.Equal(1, (await evaluation.Get(Editor(Sagatun), none)).Value!.Answered);
        Assert.Null((await evaluation.Get(Of(1, "").By, none)).Value!.Answered);
        Assert.Null((await evaluation.Get(Editor(Varres), none)).Value!.Answered); // is asked, and has not accepted
    }

    [Theory, OnDatabases]
    public async Task an_evaluation_code_is_accepted_once_under_concurrent_use(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var evaluation = await Asked(silo, clock, seats: 0);
        Command make = new(Editor(Sagatun), "codes", "20");
        var codes = (await evaluation.CreateCodes(make, 20, none)).Value;
        Assert.Equal(codes.AsEnumerable(), (await evaluation.CreateCodes(make, 20, none)).Value.AsEnumerable());
        Assert.Equal(20, codes.Distinct().Count());
        Assert.Equal(
            "activity.not_organiser",
            (await evaluation.CreateCodes(Of(1, "codes-1"), 20, none)).Refusal?.Code
        );

        var tries = codes.SelectMany(code =>
            Enumerable
                .Range(0, 5)
                .Select(i =>
                    (
                        Code: i % 2 == 0 ? code : code.ToLowerInvariant().Replace("-", " ", StringComparison.Ordinal),
                        Id: $"{code}-{i}"
                    )
                )
        );
        var outcomes = await Task.WhenAll(
            tries.Select(it => evaluation.SubmitAnswers(new(Caller.Public, it.Id, ""), it.Code, Say(3, null), none))
        );
        Assert.Equal(20, outcomes.Count(it => it.Succeeded));
        Assert.All(outcomes.Where(it => !it.Succeeded), it => Assert.Equal("evaluation.answered", it.Refusal!.Code));
        Assert.Equal(
            "evaluation.code",
            (await evaluation.SubmitAnswers(new(Caller.Public, "x", ""), "0000-0000-0000-0000", Say(3, null), none))
                .Refusal
                ?.Code
        );
        Assert.Equal(20, (await evaluation.Get(Editor(Sagatun), none)).Value!.Answered);
    }

    [Theory, OnDatabases]
    public async Task an_evaluation_answer_stores_no_link_to_the_participant(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var evaluation = await Asked(silo, clock, seats: 4);
        var hers = Assert.Single((await silo.Grains.Activity(id).ListOwnRegistrations(Of(1, "").By, none)).Value).Id;
        var before = await EveryTable.FindContaining(silo.Get<IDatabase>(), hers.Value);
        for (var person = 1; person <= 4; person++)
        {
            await evaluation
                .SubmitAnswers(Of(person, $"answer-{person}"), null, Say(person, $"Svar {person}"), none)
                .Succeeds();
        }

        Assert.Equal(
            ["registrant"],
            await EveryTable.FindContaining(silo.Get<IDatabase>(), Of(1, "").By.Person!.Value.Value)
        );
        Assert.Equal(before, await EveryTable.FindContaining(silo.Get<IDatabase>(), hers.Value));
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "answer-1"));
    }

    /// <summary>
    /// What is asked has a code in it and few possible answers: whoever knows the code could try them all on a digest
    /// that anybody can make.
    /// </summary>
    [Theory, OnDatabases]
    public async Task an_evaluation_answer_is_idempotent_without_storing_the_plain_request_fingerprint(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var evaluation = await Asked(silo, clock, seats: 1);
        var command = Of(1, "answer") with { Fingerprint = "digest of this" };
        await evaluation.SubmitAnswers(command, null, Say(4, "Maten"), none).Succeeds();
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), command.Fingerprint));
        Assert.True((await evaluation.SubmitAnswers(command, null, Say(4, "Maten"), none)).Replayed);
        Assert.Equal(
            "idempotency.mismatch",
            (
                await evaluation.SubmitAnswers(
                    command with
                    {
                        Fingerprint = "digest of that",
                    },
                    null,
                    Say(5, "Maten"),
                    none
                )
            )
                .Refusal
                ?.Code
        );
    }

    [Theory, OnDatabases]
    public async Task evaluation_results_appear_after_the_deadline_also_across_downtime(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            var evaluation = await Asked(silo, clock, seats: 3);
            foreach (var person in new[] { 1, 2, 3 })
            {
                Assert.Equal(
                    "evaluation.no_results",
                    (await evaluation.GetResults(Editor(Sagatun), none)).Refusal?.Code
                );
                await evaluation
                    .SubmitAnswers(
                        Of(person, $"answer-{person}"),
                        null,
                        Say(person + 2, person == 3 ? null : $"Svar {person}"),
                        none
                    )
                    .Succeeds();
            }
        }

        clock.Now = Ends.AddDays(8);
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            var evaluation = silo.Grains.Evaluation(id);
            await evaluation.RunDueWork(none);
            var results = (await evaluation.GetResults(Editor(Sagatun), none)).Value!;
            Assert.Equal((3, 4.0), (results.Answered, results.Questions[0].Mean));
            Assert.Equal([0, 0, 1, 1, 1], results.Questions[0].Counts.AsEnumerable());
            Assert.True(results.Questions[1].IsHidden, "two answered, and k is three");
            Assert.Equal("evaluation.no_results", (await evaluation.GetResults(Caller.Public, none)).Refusal?.Code);
            Assert.Equal("evaluation.no_results", (await evaluation.GetResults(Editor(Varres), none)).Refusal?.Code);
            Assert.Empty(
                await silo.Grains.EvaluationQueries.ListResultsForQuestion(new("overall", new()), null, 10, none)
            );

            await silo
                .Grains.Activity(id)
                .MarkAsReported(new(Editor(Sagatun), "report", ""), null, [], none)
                .Succeeds();
            Assert.Equal(3, (await evaluation.GetResults(Caller.Public, none)).Value!.Answered);
            Assert.False((await evaluation.GetResults(Editor(Varres), none)).Value!.IsFull);
            var compared = Assert.Single(
                await silo.Grains.EvaluationQueries.ListResultsForQuestion(
                    new(
                        "overall",
                        new()
                        {
                            Centres = [Kbt, Varres],
                            Kinds = ["conference"],
                            From = Starts,
                            To = Ends,
                        },
                        Profile.Series
                    ),
                    null,
                    10,
                    none
                )
            );
            Assert.Equal((id, 3, 4.0), (compared.Activity, compared.Answered, compared.Mean));
            Assert.Equal([Sagatun, Kbt], compared.Organisers.AsEnumerable());
            Assert.Empty(
                await silo.Grains.EvaluationQueries.ListResultsForQuestion(
                    new("overall", new() { Centres = [Varres] }),
                    null,
                    10,
                    none
                )
            );
        }
    }

    private static ImmutableArray<EvaluationAnswer> Say(int overall, string? best) =>
        [
            new("overall", overall, null),
            .. best is null ? ImmutableArray<EvaluationAnswer>.Empty : [new("best", null, best)],
        ];

    private static Command Of(int person, string command) =>
        new(TestCaller.Reader(Bikuben, new PersonId($"per-{person:d12}")), command, "");

    /// <summary>A conference that was held with so many, who are asked.</summary>
    private static async Task<IEvaluationGrain> Asked(SiloHost silo, SetClock clock, int seats)
    {
        var activity = silo.Grains.Activity(id);
        await activity.Propose(new(Editor(Sagatun), "propose", ""), Conference, none).Succeeds();
        await activity.AnswerInvitation(new(Editor(Kbt), "accept", ""), Kbt, accepts: true, none).Succeeds();
        await activity
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activity.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
        for (var person = 1; person <= seats; person++)
        {
            await activity.RegisterParticipant(Of(person, $"register-{person}"), SeatRequest(), none).Succeeds();
        }

        var evaluation = silo.Grains.Evaluation(id);
        await evaluation.SavePlan(new(Editor(Sagatun), "plan", ""), 0, plan, none).Succeeds();
        clock.Now = Ends.AddHours(1);
        await activity
            .MarkAsHeld(new(Editor(Sagatun), "hold", ""), new ActivityCompletion(BasedOn: null), none)
            .Succeeds();
        return evaluation;
    }
}
