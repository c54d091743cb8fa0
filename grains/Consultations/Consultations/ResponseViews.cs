using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>The views of a consultation and its response, depending on the caller's permissions.</summary>
internal sealed class ResponseViews(ResponseTexts texts, TimeProvider clock) : IScoped
{
    /// <summary>Shown instead of the version to callers whom the response does not concern.</summary>
    private const int HiddenVersion = 0;

    public ConsultationView View(
        ConsultationId id,
        Versioned<Consultation> current,
        Caller by,
        bool coordinates = false
    )
    {
        var consultation = current.State;
        return new(
            Id: id,
            Revision: consultation.Revision,
            Version: consultation.Response.Concerns(by) ? current.Version : HiddenVersion,
            State: consultation.State,
            Owner: consultation.Owner,
            Profile: consultation.Profile,
            Deadline: consultation.Deadline,
            Rule: consultation.Rule,
            Plan: consultation.Milestones,
            Response: consultation.Response.Concerns(by) || consultation.Response.State == ResponseState.Submitted
                ? consultation.Response.State
                : null,
            Forecast: consultation.Response.Concerns(by) ? Forecast(consultation) : null
        )
        {
            Declined = by.IsOperator || by.Organisation is not null ? consultation.Declined : [],
            Actions = new AllowedActions(consultation, by, clock.GetUtcNow()).OnConsultation(coordinates),
        };
    }

    public async Task<ResponseView> View(
        ConsultationId id,
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    )
    {
        var response = current.State.Response;
        var isOpen = current.State.NotOpenTo(by, clock.GetUtcNow()) is null;
        AllowedActions allowed = new(current.State, by, clock.GetUtcNow());
        var verdicts = ImmutableArray.CreateBuilder<VerdictView>();
        foreach (var centre in response.Centres)
        {
            verdicts.Add(await VerdictOf(response, centre, by, cancellation));
        }

        return new(
            Consultation: id,
            Version: current.Version,
            State: response.State,
            Lead: response.Lead,
            Centres: response.Centres,
            Language: response.Language,
            Quorum: response.Quorum,
            HidesVerdicts: response.HidesVerdicts,
            Sections: [.. response.Parts.Select(section => section.Summary)],
            Verdicts: verdicts.ToImmutable(),
            OpenFindings: response.Shown(by).Count(finding => !response.Confirmed.Contains(finding.Finding.Id)),
            ForSignersOnly: response.ForSignersOnly,
            Reason: response.ReasonHash is { } reason ? await texts.Body(reason, cancellation) : null
        )
        {
            Deleted = [.. response.Deleted.Select(section => section.Summary)],
            Kind = response.Kind,
            Speakers = response.Speakers,
            Characters = current.State.IsOpEd ? await Characters(response, cancellation) : null,
            CanEndSigning = response.ShowsVerdicts && response.CanEndSigning,
            IsSignOffOver = response.SignOff != SignOffOutcome.None,
            LeadFinishes = response.LeadFinishes,
            PrintsAbstentionAsNo = response.Rules.PrintsAbstentionAsNo,
            HasStops = response.Rules.HasStops,
            OutlastsDeadline = response.Rules.OutlastsDeadline,
            CorrectsWhileAsking = response.Rules.CorrectsWhileAsking,
            IsAsking = response.IsAsking,
            IsStoppedByClock = response.IsStoppedByClock,
            IfFinished = response.CanBeFinished && response.ShowsVerdicts ? Preview(response) : null,
            TakesComments = isOpen && response.IsDiscussed && clock.GetUtcNow() <= current.State.Plan.CommentStop,
            TakesVerdicts = isOpen && response.TakesVerdicts,
            FixedFile = response.FixedFile?.Hash,
            Actions = allowed.OnResponse(),
            WritableSections = [.. allowed.WritableSections()],
            CallerLeads = allowed.Leads,
            OwnSections = [.. allowed.OwnSections()],
        };
    }

    /// <summary>The submission. Its receipt is shown to participants only.</summary>
    public async Task<SubmissionView> View(
        ConsultationId id,
        Consultation consultation,
        Caller by,
        CancellationToken cancellation
    )
    {
        var submission = consultation.Response.FinalFile!;
        var isFull = consultation.Response.Concerns(by);
        var facts = submission.Facts;
        var words = await texts.Bodies([.. submission.Texts()], cancellation);
        var statements = await PrintedStatements(consultation, cancellation);
        var names = submission.Names.ToDictionary(one => one.Id, one => one.Name);
        return new(
            Consultation: id,
            Revision: consultation.Revision,
            Format: submission.Format,
            Hash: submission.Hash,
            Bytes: submission.Bytes,
            At: submission.At,
            Channel: words[facts.Channel],
            Receipt: isFull && facts.Receipt is { } receipt ? words[receipt] : null,
            Reference: facts.Reference is { } reference ? words[reference] : null,
            PublishedUrl: facts.PublishedUrl,
            Sections: [.. consultation.Response.Parts.Select(section => section.Summary)],
            Signatories: [.. consultation.Response.Named.Select(SignatoryOf)],
            Update: SubmissionAnnouncement.IdFor(id),
            Outcome:
            [
                .. submission.Outcome.Select(point => new OutcomePoint(
                    words[point.Asked],
                    point.Outcome,
                    point.Note is { } note ? words[note] : null
                )),
            ],
            IsFull: isFull
        )
        {
            Speakers = [.. consultation.Response.NamedSpeakers],
            IsTitleErased = consultation.IsTitleErased,
            IsFileErased = consultation.Response.Redacted.Contains(submission.Stored),
            LeadFinishes = consultation.Response.LeadFinishes,
            PrintsAbstentionAsNo = consultation.Response.Rules.PrintsAbstentionAsNo,
            IsUnsent = facts.IsUnsent,
            IsFixedFile = consultation.Response.Submission is null,
            SentAt = facts.SentAt ?? submission.At,
        };

        Signatory SignatoryOf(CentreVerdict given) =>
            new(given.Centre, names[given.Centre], given.Verdict, given.At, given.Except)
            {
                IsForEarlierDraft = !consultation.Response.LapsedOn(given).IsEmpty,
                Statement = statements.GetValueOrDefault(given.Centre),
            };
    }

    private async ValueTask<VerdictView> VerdictOf(
        JointResponse response,
        OrganisationId centre,
        Caller by,
        CancellationToken cancellation
    )
    {
        var given = response.Verdicts.FirstOrDefault(it => it.Centre == centre);
        if (given is null || response.VerdictShownTo(by, centre) is null)
        {
            var hasAnswered = given is { IsForEarlierHeadline: false };
            return new(centre, Verdict.None, hasAnswered, given?.At, Except: [], Text: null, LapsedSections: []);
        }

        var statement = given.TextHash is { } hash ? await texts.Body(hash, cancellation) : null;
        return new(
            centre,
            given.Verdict,
            HasAnswered: true,
            given.At,
            given.Except,
            statement,
            response.LapsedOn(given)
        )
        {
            IsForEarlierHeadline = given.IsForEarlierHeadline,
        };
    }

    private static FinishPreview Preview(JointResponse response) =>
        new(
            Signers: [.. response.Named.Where(it => it.IsSignature).Select(it => it.Centre)],
            LeftOut: [.. response.Centres.Except(response.Named.Select(it => it.Centre))],
            response.HasQuorum,
            response.PreviewDigest,
            response.IsLeadSender
        );

    /// <summary>An op-ed prints reservations, but no reasons for excepting a section. Erased statements are left out.</summary>
    private async Task<Dictionary<OrganisationId, string>> PrintedStatements(
        Consultation consultation,
        CancellationToken cancellation
    )
    {
        var printed = consultation
            .Response.Named.Where(it => it.TextHash is not null)
            .Where(it => it.IsReservation || !consultation.IsOpEd)
            .ToDictionary(it => it.Centre, it => it.TextHash!);
        var bodies = await texts.Bodies([.. printed.Values.Distinct()], cancellation);
        return printed.Where(it => bodies[it.Value].Length > 0).ToDictionary(it => it.Key, it => bodies[it.Value]);
    }

    private async Task<int> Characters(JointResponse response, CancellationToken cancellation)
    {
        var parts = response.Parts.RemoveAll(it => it.Bytes == 0);
        var bodies = await texts.Bodies([.. parts.Select(it => it.Stored).Distinct()], cancellation);
        return OpEdDocumentModel.Characters([
            .. parts.Select(it => new ResponseSection(it.Number, it.Title, bodies[it.Stored])),
        ]);
    }

    private Forecast Forecast(Consultation consultation)
    {
        var response = consultation.Response;
        return new(
            response.ShowsVerdicts ? response.Signatures.Count() : null,
            response.Quorum.AtLeast,
            response.ShowsVerdicts ? response.Centres.Length - response.Unanswered.Count() : response.Verdicts.Length,
            response.Centres.Length,
            Oslo.DaysBetween(clock.GetUtcNow(), consultation.Milestones.SignOffStop)
        );
    }
}
