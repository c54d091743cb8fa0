using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Evaluations;
using NetworkBackend.Minutes;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>A command breaks several rules. It goes to the grain, because the API checks lengths itself.</summary>
[Collection("site")]
public class OrderingRefusalsOfActivities(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly string tooLong = new('a', 10_001);
    private static readonly OrganisationId unknown = new("no-such-centre");
    private static readonly ActivityProfile inUnknownHouse = Profile with { Location = Location.At(unknown) };
    private static readonly RegistrantDetails kari = new(
        "Kari",
        Email: null,
        Phone: null,
        Note: null,
        ExternalId: null
    );
    private static readonly OfferingFacts group = new(
        OfferingKind.SelfHelpGroup,
        [new("nb", "Gruppe", "")],
        [],
        [],
        [],
        Price: null,
        WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday], new(18, 0), new(20, 0))],
        },
        OfferingAccess.WalkIn,
        new("Hamar", Venue: null, Address: null, []),
        FirstTime: null
    );

    private readonly ActivityId _id = new($"act-{Guid.NewGuid():N}");
    private readonly OfferingId _offeringId = new($"off-{Guid.NewGuid():N}");
    private OrganisationId _centre;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    private IActivityGrain Activity => Grains.Activity(_id);

    private IOfferingGrain Offering => Grains.Offering(_offeringId);

    public async Task InitializeAsync() => _centre = new(await gateway.CreateCentre());

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task a_proposal_checks_offering_lengths_venue_and_invitations_in_that_order()
    {
        var plan = Plan() with { Profile = inUnknownHouse, InviteMembers = [unknown] };
        var withOffering = plan with { Profile = inUnknownHouse with { Offering = _offeringId } };

        await Refused("activity.no_such_offering", Activity.Propose(ByReader(), withOffering, default));
        await Refused("text.too_long", Activity.Propose(ByEditor(), plan with { Welcome = tooLong }, default));
        await Refused("activity.no_such_house", Activity.Propose(ByEditor(), plan, default));
        await Refused(
            MemberRefusals.NotInvitable.Code,
            Activity.Propose(ByEditor(), plan with { Profile = Profile }, default)
        );
    }

    [Fact]
    public async Task an_edit_checks_lengths_reason_venue_and_invitations_in_that_order()
    {
        await Accepted(Activity.Propose(ByEditor(), Plan(), default));
        await Accepted(Activity.RegisterByName(ByEditor(), SeatRequest() with { Details = kari }, default));
        var change = ActivityChange.None with { Profile = inUnknownHouse, InviteMembers = [unknown] };
        var wordy = change with { Welcome = tooLong };
        var cancellation = To(ActivityShape.Cancelled);
        var unexplained = cancellation with { Reason = "" };

        await Refused("text.too_long", Activity.Edit(ByEditor(), basedOn: null, wordy, default));
        await Refused("activity.no_such_house", Activity.Edit(ByEditor(), basedOn: null, change, default));
        await Refused(
            "text.too_long",
            Activity.Edit(ByEditor(), basedOn: null, wordy with { Shape = unexplained }, default)
        );
        await Refused(
            "activity.no_reason",
            Activity.Edit(ByEditor(), basedOn: null, change with { Shape = unexplained }, default)
        );
        await Refused(
            "activity.no_such_house",
            Activity.Edit(ByEditor(), basedOn: null, change with { Shape = cancellation }, default)
        );
    }

    [Fact]
    public async Task a_move_checks_the_reason_before_the_venue()
    {
        await Accepted(Activity.Propose(ByEditor(), Plan(), default));
        var move = To(ActivityShape.Physical) with { Location = Location.At(unknown) };

        await Refused("activity.no_reason", Reshape(move with { Reason = "" }));
        await Refused("activity.no_such_house", Reshape(move));

        Task<Outcome<ScheduleChangeResult>> Reshape(ScheduleChange change) =>
            Activity.ChangeFormatScheduleOrCancel(ByEditor(), basedOn: null, change, isDryRun: false, default);
    }

    [Fact]
    public async Task messages_registrations_and_redactions_check_lengths_last()
    {
        await Accepted(Activity.Propose(ByEditor(), Plan(), default));
        var padding = new string(' ', 4001);
        var wordy = SeatRequest() with { Details = kari with { Phone = "91234567", Note = tooLong } };

        await Refused("activity.no_message", Activity.SendMessageToParticipants(ByEditor(), new(padding), default));
        await Refused("text.too_long", Activity.SendMessageToParticipants(ByEditor(), new("Hei" + padding), default));
        await Refused(
            ActivityRefusals.PartyTooLarge.Code,
            Activity.RegisterByName(ByEditor(), wordy with { Party = 999 }, default)
        );
        await Refused("text.too_long", Activity.RegisterByName(ByEditor(), wordy, default));
        await Refused(
            "activity.not_organiser",
            Activity.RedactEarlierTexts(ByEditor() with { By = Editor(unknown) }, tooLong, default)
        );
        await Refused("text.too_long", Activity.RedactEarlierTexts(ByEditor(), tooLong, default));
    }

    [Fact]
    public async Task an_evaluation_checks_ticket_questions_and_length_in_order()
    {
        await Accepted(Activity.Propose(ByEditor(), Plan(inDays: -1) with { Then = ActivityStep.Confirm }, default));
        var evaluation = Grains.Evaluation(_id);
        var codes = await evaluation.OpenAndCreateCodes(ByEditor(), 1, default);
        EvaluationAnswer wordy = new("best", Value: null, tooLong);

        await Refused(
            "evaluation.not_participant",
            evaluation.SubmitAnswers(ByReader(), code: null, [wordy, wordy], default)
        );
        await Refused("evaluation.code", evaluation.SubmitAnswers(ByReader(), "wrong", [wordy, wordy], default));
        await Refused(
            "evaluation.answers",
            evaluation.SubmitAnswers(ByReader(), codes.Value[0], [wordy, wordy], default)
        );
        await Refused("text.too_long", evaluation.SubmitAnswers(ByReader(), codes.Value[0], [wordy], default));
    }

    [Fact]
    public async Task a_long_reason_is_refused_even_if_the_minutes_have_nothing_to_erase()
    {
        await Accepted(Activity.Propose(ByEditor(), Plan(), default));
        var proceedings = Grains.Minutes(_id);
        await Accepted(proceedings.WritePart(ByEditor(), PartId.Minutes, 0, new("Referat", "Alle kom."), default));

        await Refused(
            "proceedings.text_still_stands",
            proceedings.RedactPart(ByEditor(), new(PartId.Minutes, 1, tooLong), default)
        );
        await Refused(
            "text.too_long",
            proceedings.RedactPart(ByEditor(), new(PartId.Minutes, Version: null, tooLong), default)
        );
    }

    [Fact]
    public async Task a_new_offering_checks_texts_networks_venue_caller_and_lengths_in_that_order()
    {
        var wordy = group with { FirstTime = tooLong };
        var misplaced = wordy with { Place = group.Place with { Location = Location.At(unknown) } };
        var inUnknownNetwork = misplaced with { ShownIn = [new("no-such-network")] };

        await Refused("offering.no_text", Create(ByReader(), inUnknownNetwork with { Texts = [] }));
        await Refused("offering.not_a_member", Create(ByReader(), inUnknownNetwork));
        await Refused("offering.not_in_house", Create(ByReader(), misplaced));
        await Refused("offering.not_editor", Create(ByReader(), wordy));
        await Refused("text.too_long", Create(ByEditor(), wordy));
    }

    [Fact]
    public async Task an_edit_of_an_offering_checks_the_state_before_lengths()
    {
        var wordy = group with { FirstTime = tooLong };
        await Accepted(Create(ByEditor(), group));
        await Refused("text.too_long", Offering.Edit(ByEditor(), wordy, OfferingEditOptions.None, default));
        await Refused("text.too_long", Offering.EditAndPublish(ByEditor(), wordy, default));
        await Refused("offering.not_ended", Offering.Redact(ByEditor(), tooLong, default));

        await Accepted(Offering.SetState(ByEditor(), OfferingState.Ended, default));
        await Refused("offering.ended", Offering.Edit(ByEditor(), wordy, OfferingEditOptions.None, default));
        await Refused(
            "text.too_long",
            Offering.Edit(ByEditor(), wordy, OfferingEditOptions.CorrectsTextsAfterEnd, default)
        );
        await Refused("text.too_long", Offering.Redact(ByEditor(), tooLong, default));
    }

    private static async Task Refused<T>(string code, Task<Outcome<T>> call) =>
        Assert.Equal(code, (await call).Refusal?.Code);

    private static async Task Accepted<T>(Task<Outcome<T>> call) => Assert.Null((await call).Refusal);

    private Task<Outcome<OfferingView>> Create(Command command, OfferingFacts facts) =>
        Offering.Create(command, _centre, facts, publish: false, default);

    private Command ByEditor() => new(Editor(_centre), Guid.NewGuid().ToString(), "");

    private Command ByReader() => ByEditor() with { By = Reader(_centre) };

    private NewActivity Plan(int inDays = 2)
    {
        var starts = TestClock.Now.AddDays(inDays);
        return Conference with
        {
            Owner = _centre,
            Organisers = [],
            Time = new(new(starts, Local: null), new(starts.AddHours(1), Local: null), Period: null),
            IsUnlisted = true,
            Then = ActivityStep.Open,
        };
    }
}
