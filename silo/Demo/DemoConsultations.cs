using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the demo network's consultations: some are submitted, and the others are open.
/// </summary>
internal sealed class DemoConsultations(IGrainFactory grains, TimeProvider clock)
{
    /// <summary>Does everything that makes no entry in a feed.</summary>
    public Task PrepareWithoutPublishing(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll((demo.Consultations ?? []).Select(it => PrepareWithoutPublishing(demo, it, cancellation)));

    /// <summary>When the response was signed and sent; null for one that is open.</summary>
    public DateTimeOffset? SubmissionTimeOf(DemoFile.Consultation hearing)
    {
        if (hearing.DaysAgo is not { } days)
        {
            return hearing.Deadline;
        }

        var day = DemoDates.WorkingDayAgo(clock.GetUtcNow(), days);
        return Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(14, 0)));
    }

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
                    SubmissionTimeOf(hearing)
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
            hearing.Title.Value,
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
            hearing.Title.Language,
            new Quorum(
                hearing.IsSubmitted ? centres.Length : 1,
                hearing.IsSubmitted ? [lead] : [],
                IfMissed.SubmitForSigners
            ),
            false,
            SectionsOf(demo, hearing)
        )
        {
            LeadFinishes = !hearing.IsSubmitted,
            Asks = hearing.Signing,
            IsLeadsDraft = hearing.Signing,
        };
        DemoSteps.ThrowIfRefused(
            await grain.BeginResponse(DemoSteps.CommandFor("respond", hearing.Id), response, cancellation)
        );
        await (
            hearing.IsSubmitted
                ? FreezeAndCollectSignatures(hearing, centres, cancellation)
                : SuggestAmendments(hearing, cancellation)
        );
    }

    /// <summary>An example's last written section ends by saying that it is one.</summary>
    private static ImmutableArray<SectionText> SectionsOf(DemoFile demo, DemoFile.Consultation hearing)
    {
        var lastWritten = hearing.Sections.LastOrDefault(it => it.Text.Length > 0);
        return [.. hearing.Sections.Select(it => new SectionText(it.Title, TextOf(it), Contributors: null))];

        string TextOf(DemoFile.Section section) =>
            section == lastWritten
                ? demo.AppendNoticeIfExample(hearing.Lead, section.Text, hearing.Title.Language)
                : section.Text;
    }

    private async Task SuggestAmendments(DemoFile.Consultation hearing, CancellationToken cancellation)
    {
        foreach (var (i, suggestion) in (hearing.Suggestions ?? []).Index())
        {
            var start = hearing.Sections[0].Text.IndexOf(suggestion.Replace, StringComparison.Ordinal);
            ProposedAmendment amendment = new(BasedOn: 1, start, start + suggestion.Replace.Length, suggestion.With);
            Caller author = new(Person: null, new(suggestion.Centre), Role.Editor, Scopes: [], Key: null);
            var command = DemoSteps.CommandFor("suggest", $"{hearing.Id}/{i}") with { By = author };
            DemoSteps.ThrowIfRefused(await GrainOf(hearing).Propose(command, section: 1, amendment, cancellation));
        }
    }

    private async Task FreezeAndCollectSignatures(
        DemoFile.Consultation hearing,
        ImmutableArray<OrganisationId> signers,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(hearing);
        DemoSteps.ThrowIfRefused(await grain.Freeze(DemoSteps.CommandFor("freeze", hearing.Id), cancellation));
        var signing = await grain.BeginSigning(DemoSteps.CommandFor("signing", hearing.Id), cancellation);
        DemoSteps.ThrowIfRefused(signing);
        GivenVerdict signature = new(
            Verdict.Sign,
            Except: [],
            Text: null,
            [.. signing.Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash))],
            SubmissionTimeOf(hearing)
        );
        foreach (var centre in signers)
        {
            var reservation = hearing.Reservations?.FirstOrDefault(it => it.Centre == centre.Value);
            var verdict = reservation is null
                ? signature
                : signature with
                {
                    Verdict = Verdict.SignExcept,
                    Text = reservation.Text,
                };
            DemoSteps.ThrowIfRefused(
                await grain.Judge(DemoSteps.CommandFor("sign", $"{hearing.Id}/{centre}"), centre, verdict, cancellation)
            );
        }
    }

    /// <summary>The given deadline, or the last minute of a working day.</summary>
    private Moment DeadlineOf(DemoFile.Consultation consultation)
    {
        if (consultation.Deadline is { } deadline)
        {
            return new(deadline, null);
        }

        var now = clock.GetUtcNow();
        var day = consultation.DaysAgo is { } ago
            ? DemoDates.WorkingDayAgo(now, ago)
            : DemoDates.WorkingDayAhead(now, consultation.DaysLeft ?? 0);
        return new(null, day.ToDateTime(new TimeOnly(23, 59)));
    }
}
