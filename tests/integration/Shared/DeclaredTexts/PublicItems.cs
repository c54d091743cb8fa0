using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;
using static NetworkBackend.Tests.DeclaredTexts.MarkedStory;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>Makes one item in each state that its kind has, with a marker in each public text.</summary>
internal sealed class PublicItems(IGrainFactory grains, Markers markers, SetClock clock)
{
    private static readonly Caller leader = TestCaller.Leader(Sagatun);

    private int _count;

    private static Command By => new(leader, Guid.NewGuid().ToString(), "");

    public async Task Write()
    {
        foreach (var state in new[] { "draft", "published", "withdrawn", "deleted" })
        {
            await WriteUpdate(state);
        }

        foreach (var state in Enum.GetValues<OfferingState>())
        {
            await WriteOffering(state);
        }

        foreach (var state in new[] { "discovered", "open", "closed", "signing", "submitted", "past its deadline" })
        {
            await WriteConsultation(state);
        }

        foreach (var state in new[] { "proposed", "open", "postponed", "cancelled", "held", "reported" })
        {
            await WriteActivity(state);
        }
    }

    private string NewId(string prefix)
    {
        _count++;
        return $"{prefix}-states{new string((char)('a' + _count), 6)}";
    }

    private T Fill<T>(ImmutableArray<TextField<T>> fields, T record, string state)
        where T : class => markers.FillPublic(fields, record, state);

    private async Task WriteUpdate(string state)
    {
        var text = Fill(UpdateTextFields.All, new UpdateText("nb", "", ""), $"{state} update");
        var content = Fill(UpdateContentFields.All, new UpdateContent([text], [], [], []), state) with
        {
            Media = [Fill(MediaLinkFields.All, new MediaLink(MediaKind.Film, ""), state)],
        };
        var update = grains.Update(new(NewId("upd")));
        var isPublished = state is "published" or "withdrawn";
        await AssertSucceeded(update.CreateDraft(By, new(Sagatun, content, [], Publish: isPublished), default));
        if (state == "withdrawn")
        {
            await AssertSucceeded(update.Withdraw(By, "Feil", default));
        }
        else if (state == "deleted")
        {
            await AssertSucceeded(update.DeleteDraft(By, default));
        }
    }

    private async Task WriteOffering(OfferingState state)
    {
        var name = state.ToString().ToLowerInvariant();
        OfferingFacts facts = new(
            OfferingKind.DropIn,
            [Fill(UpdateTextFields.All, new UpdateText("nb", "", ""), $"{name} offering")],
            [],
            [],
            [],
            Price: null,
            WeeklyTimes.None,
            OfferingAccess.WalkIn,
            Fill(OfferingPlaceFields.All, new OfferingPlace("Hamar", null, null, []), name),
            FirstTime: null
        );
        var offering = grains.Offering(new(NewId("off")));
        var marked = Fill(OfferingFactsFields.All, facts, name);
        await AssertSucceeded(offering.Create(By, Sagatun, marked, publish: state != OfferingState.Draft, default));
        if (state is OfferingState.Paused or OfferingState.Ended)
        {
            await AssertSucceeded(offering.SetState(By, state, default));
        }
    }

    private async Task WriteConsultation(string state)
    {
        var document = Fill(ConsultationDocumentFields.All, new ConsultationDocument("", ""), state);
        var profile = Fill(ConsultationProfileFields.All, new ConsultationProfile("", "", null, [document], []), state);
        var consultation = grains.Consultation(new(NewId("con")));
        var deadline = clock.Now.AddDays(state == "past its deadline" ? 1 : 200);
        await AssertSucceeded(
            consultation.Create(By, new(Sagatun, profile, new(deadline, null), PlanRule.Usual), default)
        );
        if (state is "open" or "closed" or "past its deadline")
        {
            await AssertSucceeded(consultation.Open(By, default));
        }

        if (state == "closed")
        {
            await AssertSucceeded(consultation.Close(By, default));
        }
        else if (state is "signing" or "submitted")
        {
            await Respond(consultation, submits: state == "submitted");
        }
    }

    private async Task Respond(IConsultationGrain consultation, bool submits)
    {
        SectionText text = new("Svar", "Vi støtter forslaget.", null);
        NewResponse response = new(Sagatun, [Sagatun], "nb", new(1, [], IfMissed.DoNotSubmit), false, [text]);
        await AssertSucceeded(consultation.BeginResponse(By, response, default));
        var section = await AssertSucceeded(consultation.WriteSection(By, 1, 1, text with { Text = "Ja." }, default));
        await AssertSucceeded(consultation.RequestSignatures(By, new SigningRequest(Confirmed: []), default));
        if (!submits)
        {
            return;
        }

        GivenVerdict signed = new(Verdict.Sign, [], null, [new(1, section.Section.Hash)]);
        await AssertSucceeded(consultation.GiveVerdict(By, Sagatun, signed, default));
        NewSubmission submission = new(ResponseFormat.Markdown, "E-post", null, null, null, null, null);
        await AssertSucceeded(consultation.SubmitAndSend(By, submission, default));
        var receipt = Fill(SubmissionChangeFields.All, new SubmissionChange("", null, null, null), "submitted");
        await AssertSucceeded(consultation.ChangeSubmission(By, null, receipt, default));
    }

    private async Task WriteActivity(string state)
    {
        var activity = grains.Activity(new(NewId("act")));
        var isOver = state is "held" or "reported";
        var starts = clock.Now.AddDays(isOver ? 1 : 100);
        var plan = Fill(NewActivityFields.All, Conference, state) with
        {
            Profile = Fill(ActivityProfileFields.All, Conference.Profile, state),
            Organisers = state == "proposed" ? [Kbt] : [],
            Time = new(new(starts, null), new(starts.AddHours(2), null), null),
        };
        await AssertSucceeded(
            activity.Propose(By, state == "proposed" ? plan : plan with { Then = ActivityStep.Open }, default)
        );
        if (state is "postponed" or "cancelled")
        {
            var change = To(state == "postponed" ? ActivityShape.Postponed : ActivityShape.Cancelled);
            await AssertSucceeded(activity.ChangeFormatScheduleOrCancel(By, null, change, isDryRun: false, default));
        }

        if (isOver)
        {
            clock.Now += TimeSpan.FromDays(2);
            await AssertSucceeded(activity.MarkAsHeld(By, new ActivityCompletion(BasedOn: null), default));
        }

        if (state == "reported")
        {
            await AssertSucceeded(activity.MarkAsReported(By, null, [], default));
        }

        await Waiting.Until(() => activity.DispatchOutbox(default));
    }
}
