using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Evaluations;
using NetworkBackend.Minutes;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>Activities with participants, minutes and an evaluation.</summary>
internal sealed partial class MarkedStory
{
    public const string HiddenAnswer = "answer to a question that too few have answered";

    /// <summary>It is corrected only after it was held.</summary>
    private async Task<Func<Task>> WriteCourse()
    {
        ActivityId id = new("act-mmmmmmmmmmmm");
        var (activity, evaluation, plan) = (Grains.Activity(id), Grains.Evaluation(id), Tomorrow());
        var session = markers.Fill(ShownSessionFields.All, new ShownSession(default, default, "", null, null, []));
        var speaker = markers.Fill(ProgrammeSpeakerFields.All, new ProgrammeSpeaker("", null));
        plan = markers.Fill(NewActivityFields.All, plan) with
        {
            Profile = markers.Fill(ActivityProfileFields.All, plan.Profile),
            Programme =
            [
                new(plan.Time.Starts!, plan.Time.Ends!, session.Title, session.Track, session.Room, [speaker]),
            ],
        };
        await AssertSucceeded(activity.Propose(By(), plan, default));
        await Change(id, ActivityChange.None with { IsUnlisted = true });
        await Change(id, ActivityChange.None with { IsUnlisted = false });
        await AssertSucceeded(
            activity.ChangeFormatScheduleOrCancel(
                By(),
                null,
                markers.Fill(ScheduleChangeFields.All, To(ActivityShape.Postponed)),
                isDryRun: false,
                default
            )
        );
        await AssertSucceeded(
            activity.ChangeFormatScheduleOrCancel(
                By(),
                null,
                markers.Fill(ScheduleChangeFields.All, To(ActivityShape.Physical)),
                isDryRun: false,
                default
            )
        );
        var participant = await EnterAndTell(activity);
        await Type($"/desk/sagatun/aktiviteter/{id}", plan.Profile.Summary);

        clock.Now += TimeSpan.FromDays(2);
        await AssertSucceeded(activity.MarkAsHeld(By(), new ActivityCompletion(BasedOn: null), default));
        await AssertSucceeded(
            Grains
                .Minutes(id)
                .WritePart(By(), PartId.Minutes, 0, markers.Fill(PartTextFields.All, new PartText("", "")), default)
        );
        EvaluationAnswer Answer(string key) =>
            markers.Fill(EvaluationAnswerFields.All, new EvaluationAnswer(key, null, null));
        foreach (var (index, code) in (await AssertSucceeded(evaluation.OpenAndCreateCodes(By(), 3, default))).Index())
        {
            await AssertSucceeded(
                evaluation.SubmitAnswers(
                    By(Caller.Public),
                    code,
                    index == 0 ? [Answer("best"), new("better", null, markers.For(HiddenAnswer))] : [Answer("best")],
                    default
                )
            );
        }

        await AssertSucceeded(evaluation.Close(By(), default));
        await Waiting.Until(() => activity.DispatchOutbox(default));
        return async () =>
        {
            await AssertSucceeded(Grains.Activity(id).EraseParticipantDetails(By(), participant, default));
            await AssertSucceeded(
                Grains
                    .Activity(id)
                    .ChangeFormatScheduleOrCancel(By(), null, To(ActivityShape.Physical), isDryRun: false, default)
            );
            await Change(
                id,
                ActivityChange.None with
                {
                    Profile = Cleared(ActivityProfileFields.All, plan.Profile) with { Title = "Kurs" },
                    Meeting = "",
                    Welcome = "",
                    ErasesEarlier = true,
                    Programme =
                    [
                        plan.Programme[0] with
                        {
                            Title = "Innlegg",
                            Track = null,
                            Room = null,
                            Speakers = [],
                        },
                    ],
                }
            );
            await AssertSucceeded(
                Grains
                    .Minutes(id)
                    .WritePart(By(), PartId.Minutes, 1, new("Referat", "Uten navn.") { ErasesEarlier = true }, default)
            );
            var named = (await AssertSucceeded(Grains.Evaluation(id).GetResults(leader, default)))
                .Questions.SelectMany(it => it.Texts)
                .First();
            await AssertSucceeded(Grains.Evaluation(id).RedactWords(By(), named, [named], Why, default));
            await AssertSucceeded(Grains.Evaluation(id).RedactAnswers(By(), text: null, Why, default));
        };
    }

    /// <summary>Nobody does anything: its participants and its message go when their time is over.</summary>
    private async Task<Func<Task>> WriteEvening()
    {
        ActivityId id = new("act-kkkkkkkkkkkk");
        await AssertSucceeded(
            Grains
                .Activity(id)
                .Propose(By(), Tomorrow() with { Rules = SeatRules.Usual with { RetentionDays = 0 } }, default)
        );
        await EnterAndTell(Grains.Activity(id));
        return () =>
        {
            clock.Now += TimeSpan.FromDays(2);
            return Grains.Activity(id).RunDueWork(default);
        };
    }

    private NewActivity Tomorrow() =>
        Conference with
        {
            Organisers = [],
            Time = new(new(clock.Now.AddHours(24), null), new(clock.Now.AddHours(26), null), null),
            Then = ActivityStep.Open,
        };

    private async Task Change(ActivityId id, ActivityChange change)
    {
        await AssertSucceeded(Grains.Activity(id).Edit(By(), null, change, default));
        await Waiting.Until(() => Grains.Activity(id).DispatchOutbox(default));
    }

    private async Task<RegistrationId> EnterAndTell(IActivityGrain activity)
    {
        var details = markers.Fill(
            RegistrantDetailsFields.All,
            new RegistrantDetails(Name: null, Email: null, Phone: null, Note: null, ExternalId: null)
        );
        var answers = markers.Fill(
            SignUpAnswersFields.All,
            new SignUpAnswers(Food: null, Overnight: null, Transport: null)
        );
        var entered = await AssertSucceeded(
            activity.RegisterByName(By(), SeatRequest() with { Details = details with { Answers = answers } }, default)
        );
        await AssertSucceeded(
            activity.SendMessageToParticipants(
                By(),
                new(markers.For(CommandTextFields.Message), ListsCalls: true),
                default
            )
        );
        return entered.Id;
    }
}
