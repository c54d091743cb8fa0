using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Members;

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
    public DateTimeOffset? SubmissionTimeOf(DemoFile.Consultation consultation)
    {
        if (consultation.DaysAgo is not { } days)
        {
            return consultation.Deadline;
        }

        var day = DemoDates.WorkingDayAgo(clock.GetUtcNow(), days);
        return Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(14, 0)));
    }

    public async Task Submit(DemoFile.Consultation consultation, CancellationToken cancellation)
    {
        var grain = GrainOf(consultation);
        DemoSteps.ThrowIfRefused(
            await grain.SubmitResponse(
                DemoSteps.CommandFor("submit", consultation.Id),
                new NewSubmission(
                    ResponseFormat.Docx,
                    consultation.Channel ?? consultation.Issuer,
                    Receipt: null,
                    Reference: null,
                    PublishedUrl: null,
                    SubmissionTimeOf(consultation)
                ),
                cancellation
            )
        );
        DemoSteps.ThrowIfRefused(await grain.Close(DemoSteps.CommandFor("close", consultation.Id), cancellation));

        // Later items must be newer in the feeds.
        await DemoSteps.DeliverOutbox(grain, clock, cancellation);
    }

    private IConsultationGrain GrainOf(DemoFile.Consultation consultation) =>
        grains.Consultation(new($"con-{Digest.Of(consultation.Id, 20)}"));

    private async Task PrepareWithoutPublishing(
        DemoFile demo,
        DemoFile.Consultation consultation,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(consultation);
        var lead = new OrganisationId(consultation.Lead);
        var centres = DemoSteps.ToOrganisationIds(consultation.Centres);
        ConsultationProfile profile = new(
            consultation.Title.Value,
            consultation.Issuer,
            null,
            [.. (consultation.Documents ?? []).Select(it => new ConsultationDocument(it.Title, it.Url))],
            [.. consultation.Questions ?? []]
        );
        DemoSteps.ThrowIfRefused(
            await grain.Create(
                DemoSteps.CommandFor("discover", consultation.Id),
                new NewConsultation(lead, profile, DeadlineOf(consultation), PlanRule.Usual),
                cancellation
            )
        );
        NewResponse response = new(
            lead,
            centres,
            consultation.Title.Language,
            new Quorum(
                consultation.IsSubmitted ? centres.Length : 1,
                consultation.IsSubmitted ? [lead] : [],
                IfMissed.SubmitForSigners
            ),
            false,
            SectionsOf(demo, consultation)
        )
        {
            Asks = consultation.Signing,
            IsLeadsDraft = consultation.Signing,
        };
        DemoSteps.ThrowIfRefused(
            await grain.BeginResponse(DemoSteps.CommandFor("respond", consultation.Id), response, cancellation)
        );
        await (
            consultation.IsSubmitted
                ? CollectSignatures(consultation, centres, cancellation)
                : Discuss(consultation, cancellation)
        );
    }

    /// <summary>An example's last written section ends by saying that it is one.</summary>
    private static ImmutableArray<SectionText> SectionsOf(DemoFile demo, DemoFile.Consultation consultation)
    {
        var lastWritten = consultation.Sections.LastOrDefault(it => it.Text.Length > 0);
        return [.. consultation.Sections.Select(it => new SectionText(it.Title, TextOf(it), Contributors: null))];

        string TextOf(DemoFile.Section section) =>
            section == lastWritten
                ? demo.AppendNoticeIfExample(consultation.Lead, section.Text, consultation.Title.Language)
                : section.Text;
    }

    private async Task Discuss(DemoFile.Consultation consultation, CancellationToken cancellation)
    {
        var grain = GrainOf(consultation);
        if (consultation.Message is { } text)
        {
            NewComment message = new(Section: 1, Thread: null, text) { IsToAll = true, IsPartOfRequest = true };
            var command = CommandBy(consultation.Lead, "message", consultation.Id);
            DemoSteps.ThrowIfRefused(await grain.AddComment(command, message, cancellation));
        }

        foreach (var (i, suggestion) in (consultation.Suggestions ?? []).Index())
        {
            var start = consultation.Sections[0].Text.IndexOf(suggestion.Replace, StringComparison.Ordinal);
            ProposedAmendment amendment = new(BasedOn: 1, start, start + suggestion.Replace.Length, suggestion.With);
            var command = CommandBy(suggestion.Centre, "suggest", $"{consultation.Id}/{i}");
            DemoSteps.ThrowIfRefused(await grain.ProposeAmendment(command, section: 1, amendment, cancellation));
            await WriteThread(consultation, amendment: i + 1, suggestion.Comments ?? [], cancellation);
        }

        foreach (var dissent in consultation.Dissents ?? [])
        {
            await DissentAndAnswer(consultation, dissent, cancellation);
        }
    }

    private async Task DissentAndAnswer(
        DemoFile.Consultation consultation,
        DemoFile.Dissent dissent,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(consultation);
        OrganisationId centre = new(dissent.Centre);
        var subject = $"{consultation.Id}/{centre}";
        var response = await grain.GetResponse(Caller.System, cancellation);
        DemoSteps.ThrowIfRefused(response);

        GivenVerdict verdict = new(Verdict.Dissent, Except: [], dissent.Text, SectionsRead(response.Value!));
        var dissenting = DemoSteps.CommandFor("dissent", subject);
        DemoSteps.ThrowIfRefused(await grain.GiveVerdict(dissenting, centre, verdict, cancellation));

        NewComment answer = new(Section: 1, Thread: null, dissent.Answer) { Addressee = centre };
        var answering = CommandBy(consultation.Lead, "answer", subject);
        DemoSteps.ThrowIfRefused(await grain.AddComment(answering, answer, cancellation));

        // The notice of the no would otherwise ask the lead to answer it again.
        var reading = CommandBy(consultation.Lead, "read-dissent", subject);
        OrganisationId lead = new(consultation.Lead);
        DemoSteps.ThrowIfRefused(await grain.AcknowledgePartyChanges(reading, lead, count: 1, cancellation));
    }

    private static ImmutableArray<ReadSection> SectionsRead(ResponseView response) =>
        [.. response.Sections.Select(it => new ReadSection(it.Number, it.Hash))];

    private async Task WriteThread(
        DemoFile.Consultation consultation,
        int amendment,
        IReadOnlyList<DemoFile.Comment> comments,
        CancellationToken cancellation
    )
    {
        int? thread = null;
        foreach (var (i, (centre, text)) in comments.Index())
        {
            NewComment comment = new(Section: 1, thread, text) { Amendment = thread is null ? amendment : null };
            var command = CommandBy(centre, "comment", $"{consultation.Id}/{amendment}/{i}");
            var added = await GrainOf(consultation).AddComment(command, comment, cancellation);
            DemoSteps.ThrowIfRefused(added);
            thread ??= added.Value?.Id;
        }
    }

    private static Command CommandBy(string centre, string step, string subject) =>
        DemoSteps.CommandFor(step, subject) with
        {
            By = new(Person: null, new(centre), Role.Editor, Scopes: [], Key: null),
        };

    private async Task CollectSignatures(
        DemoFile.Consultation consultation,
        ImmutableArray<OrganisationId> signers,
        CancellationToken cancellation
    )
    {
        var grain = GrainOf(consultation);
        var signing = await grain.RequestSignatures(
            DemoSteps.CommandFor("signing", consultation.Id),
            new SigningRequest(Confirmed: []),
            cancellation
        );
        DemoSteps.ThrowIfRefused(signing);
        GivenVerdict signature = new(
            Verdict.Sign,
            Except: [],
            Text: null,
            SectionsRead(signing.Value!),
            SubmissionTimeOf(consultation)
        );
        foreach (var centre in signers)
        {
            var reservation = consultation.Reservations?.FirstOrDefault(it => it.Centre == centre.Value);
            var verdict = reservation is null
                ? signature
                : signature with
                {
                    Verdict = Verdict.SignExcept,
                    Text = reservation.Text,
                };
            DemoSteps.ThrowIfRefused(
                await grain.GiveVerdict(
                    DemoSteps.CommandFor("sign", $"{consultation.Id}/{centre}"),
                    centre,
                    verdict,
                    cancellation
                )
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
