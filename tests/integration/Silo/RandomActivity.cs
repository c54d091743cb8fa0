using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Minutes;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// What centres of the demo network, and people, might do with one activity, at random but from a seed; some of it is
/// refused.
/// </summary>
internal sealed class RandomActivity(IGrainFactory grains, int seed)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId[] centres = [new("kbt"), new("sagatun"), new("varres")];
    private readonly Random _random = new(seed);
    private int _commands;

    public ActivityId Id { get; } = new($"act-{seed:x8}");

    private IActivityGrain There => grains.Activity(Id);

    public async Task Go(int steps)
    {
        var starts = TestClock.Now.AddDays(100);
        ActivityProfile profile = new(
            ActivityKind.Course,
            "Kurs",
            "nb",
            "Om å lytte",
            "kurs",
            new("knutepunkt"),
            "Trondheim",
            null,
            FundingStatus.Secured,
            ["hope"],
            [new(new("napha"), PartnerRole.Speaker)]
        );
        NewActivity activity = new(
            centres[0],
            profile,
            ActivityFormat.Hybrid,
            new(new(starts, null), new(starts.AddHours(3), null), null),
            [
                new(
                    new(starts, null),
                    new(starts.AddHours(1), null),
                    "Åpning",
                    null,
                    "Salen",
                    [new("Leder", centres[0])]
                ),
            ],
            [.. centres[1..]],
            new(new(6, [new(centres[1], 2)]), new(4, []), new(starts.AddDays(-10), null)),
            SeatRules.Usual
        );
        await There.Propose(By(centres[0]), activity, none).Succeeds();
        await There.AnswerInvitation(By(centres[1]), centres[1], accepts: true, none).Succeeds();
        await There.AnswerInvitation(By(centres[2]), centres[2], accepts: false, none).Succeeds();
        await There.ConfirmAndPublish(By(centres[0]), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await There.OpenRegistration(By(centres[0]), null, none).Succeeds();
        for (var i = 0; i < steps; i++)
        {
            await Step();
        }

        await There.SendMessageToParticipants(By(centres[0]), new("Ta med niste", ListsCalls: true), none).Succeeds();
        await There.RemoveOrganiser(By(centres[0]), new(centres[2], IsInvitationOnly: true), none).Succeeds();
        await There.Edit(By(centres[0]), null, ActivityChange.None with { Organisers = [centres[2]] }, none).Succeeds();
        await There.AnswerInvitation(By(centres[2]), centres[2], accepts: true, none).Succeeds();
        await There.RemoveOrganiser(By(centres[0]), new(centres[2], IsInvitationOnly: false), none).Succeeds();

        var part = PartId.OfQuestion(1);
        await grains.Minutes(Id).WritePart(By(centres[0]), part, 0, new("Hva er mulig?", ""), none).Succeeds();
        await grains.Minutes(Id).WritePart(By(centres[1]), part, 1, new("Hva er mulig?", "Mye."), none).Succeeds();
        await Evaluate(
            activity with
            {
                Time = new(null, null, "2025"),
                Programme = [],
                Pools = new(new(6, []), new(4, []), null),
            }
        );
        await Hold(
            activity with
            {
                Time = new(null, null, "2025"),
                Programme = [],
                Pools = new(new(6, []), new(4, []), null),
            }
        );
    }

    /// <summary>Of something that has been.</summary>
    private async Task Evaluate(NewActivity activity)
    {
        ActivityId other = new($"{Id}ff");
        await grains.Activity(other).Propose(By(centres[0]), activity, none).Succeeds();
        var evaluation = grains.Evaluation(other);
        EvaluationPlan plan = new(
            [new("overall", null, null, []), new("best", null, null, [])],
            new(TestClock.Now.AddDays(1), null),
            3
        );
        await evaluation.SavePlan(By(centres[0]), 0, plan, none).Succeeds();
        foreach (var code in (await evaluation.CreateCodes(By(centres[0]), 5, none)).Value)
        {
            await evaluation
                .SubmitAnswers(
                    By(centres[0]),
                    code,
                    [new("overall", _random.Next(1, 6), null), new("best", null, "Pausene")],
                    none
                )
                .Succeeds();
        }

        await evaluation.Close(By(centres[0]), none).Succeeds();
    }

    /// <summary>Something that has been.</summary>
    private async Task Hold(NewActivity activity)
    {
        var activityGrain = grains.Activity(new($"{Id}ee"));
        await activityGrain.Propose(By(centres[0]), activity, none).Succeeds();
        await activityGrain.AnswerInvitation(By(centres[1]), centres[1], accepts: true, none).Succeeds();
        await activityGrain.ConfirmAndPublish(By(centres[0]), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await activityGrain.MarkAsHeld(By(centres[0]), new ActivityCompletion(BasedOn: null), none).Succeeds();
    }

    private Task Step() =>
        _random.Next(12) switch
        {
            < 6 => There.RegisterParticipant(
                Of(_random.Next(40)),
                new(Mode(), _random.Next(1, 3), null, null, null),
                none
            ),
            6 or 7 => Own((command, id) => There.CancelRegistration(command, new RegistrationCancellation(id), none)),
            8 => Own((command, id) => There.AcceptSeatOffer(command, id, none)),
            9 => Own((command, id) => There.ChooseAttendanceMode(command, id, Mode(), none)),
            10 => There.Edit(
                By(centres[0]),
                null,
                new(null, null, null, null, null, SeatRules.Usual with { MostPasses = _random.Next(4) }),
                none
            ),
            _ => There.ChangeFormatScheduleOrCancel(
                By(centres[1]),
                null,
                new(
                    _random.Next(2) == 0 ? ActivityShape.Hybrid : ActivityShape.Digital,
                    null,
                    new(_random.Next(4, 9), []),
                    null,
                    null,
                    Unanswered.Keep,
                    "Nytt lokale"
                ),
                false,
                none
            ),
        };

    private async Task Own(Func<Command, RegistrationId, Task> act)
    {
        var command = Of(_random.Next(40));
        var own = (await There.ListOwnRegistrations(command.By, none)).Value;
        if (!own.IsDefaultOrEmpty)
        {
            await act(command, own[0].Id);
        }
    }

    private AttendanceMode Mode() => _random.Next(3) == 0 ? AttendanceMode.Digital : AttendanceMode.Physical;

    private Command By(OrganisationId centre) => new(TestCaller.Leader(centre), $"activity-{seed}-{_commands++}", "");

    private Command Of(int person) =>
        new(TestCaller.Reader(centres[0], new($"per-{person:d8}")), $"activity-{seed}-{_commands++}", "");
}
