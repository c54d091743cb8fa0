using NetworkBackend.Calendars;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the demo network's consultations: those with a deadline are submitted, the others are open.
/// </summary>
internal sealed class DemoConsultations(IGrainFactory grains, TimeProvider clock)
{
    /// <summary>Does everything that makes no entry in a feed.</summary>
    public Task PrepareWithoutPublishing(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll((demo.Consultations ?? []).Select(it => PrepareWithoutPublishing(demo, it, cancellation)));

    public async Task Submit(DemoFile.Consultation hearing, CancellationToken cancellation)
    {
        var grain = GrainOf(hearing);
        DemoSteps.ThrowIfRefused(
            await grain.Submit(
                DemoSteps.CommandFor("submit", hearing.Id),
                new NewSubmission(
                    ResponseFormat.Docx,
                    hearing.Channel ?? hearing.Issuer,
                    Receipt: null,
                    Reference: null,
                    PublishedUrl: null,
                    hearing.Deadline
                ),
                cancellation
            )
        );
        DemoSteps.ThrowIfRefused(await grain.Close(DemoSteps.CommandFor("close", hearing.Id), cancellation));

        // Later items must be newer in the feeds.
        await DemoSteps.DeliverOutbox(grain, clock, cancellation);
    }

    private IConsultationGrain GrainOf(DemoFile.Consultation hearing) =>
        grains.Consultation(new($"con-{Digest.Of(hearing.Id, 20)}"));

    private async Task PrepareWithoutPublishing(
        DemoFile demo,
        DemoFile.Consultation hearing,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(hearing);
        var lead = new OrganisationId(hearing.Lead);
        var centres = DemoSteps.ToOrganisationIds(hearing.Centres);
        ConsultationProfile profile = new(
            demo.MarkTitleIfExample(hearing.Lead, hearing.Title),
            hearing.Issuer,
            null,
            [.. (hearing.Documents ?? []).Select(it => new ConsultationDocument(it.Title, it.Url))],
            [.. hearing.Questions ?? []]
        );
        DemoSteps.ThrowIfRefused(
            await grain.Discover(
                DemoSteps.CommandFor("discover", hearing.Id),
                new NewConsultation(lead, profile, DeadlineOf(hearing), PlanRule.Usual),
                cancellation
            )
        );
        DemoSteps.ThrowIfRefused(await grain.Open(DemoSteps.CommandFor("open", hearing.Id), cancellation));
        NewResponse response = new(
            lead,
            centres,
            "nb",
            new Quorum(hearing.Deadline is null ? 2 : centres.Length, [lead], IfMissed.SubmitForSigners),
            false,
            [.. hearing.Sections.Select(it => new SectionText(it.Title, it.Text, null))]
        )
        {
            LeadFinishes = hearing.Deadline is null,
            Asks = hearing.Signing,
        };
        DemoSteps.ThrowIfRefused(
            await grain.BeginResponse(DemoSteps.CommandFor("respond", hearing.Id), response, cancellation)
        );
        if (hearing.Deadline is not null)
        {
            await CollectSignatures(hearing, centres, cancellation);
        }
    }

    private async Task CollectSignatures(
        DemoFile.Consultation hearing,
        ImmutableArray<OrganisationId> signers,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(hearing);
        DemoSteps.ThrowIfRefused(await grain.Freeze(DemoSteps.CommandFor("freeze", hearing.Id), cancellation));
        var signing = await grain.BeginSigning(DemoSteps.CommandFor("signing", hearing.Id), cancellation);
        DemoSteps.ThrowIfRefused(signing);
        GivenVerdict verdict = new(
            Verdict.Sign,
            Except: [],
            Text: null,
            [.. signing.Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash))],
            hearing.Deadline
        );
        foreach (var centre in signers)
        {
            DemoSteps.ThrowIfRefused(
                await grain.Judge(DemoSteps.CommandFor("sign", $"{hearing.Id}/{centre}"), centre, verdict, cancellation)
            );
        }
    }

    /// <summary>The given deadline, or the last minute of a future working day.</summary>
    private Moment DeadlineOf(DemoFile.Consultation consultation)
    {
        if (consultation.Deadline is { } deadline)
        {
            return new(deadline, null);
        }

        var day = DemoDates.WorkingDayAhead(clock.GetUtcNow(), consultation.DaysLeft ?? 0);
        return new(null, day.ToDateTime(new TimeOnly(23, 59)));
    }
}
