using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>The views of a consultation and its response, depending on the caller's permissions.</summary>
internal sealed class ResponseViews(ResponseTexts texts, IReadModel readModel, TimeProvider clock) : IScoped
{
    /// <summary>Shown instead of the version to callers whom the response does not concern.</summary>
    private const int HiddenVersion = 0;

    public ConsultationView BuildView(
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
            Version: consultation.Response.IsVisibleTo(by) ? current.Version : HiddenVersion,
            State: consultation.State,
            Owner: consultation.Owner,
            Profile: consultation.Profile,
            Deadline: consultation.Deadline,
            Rule: consultation.Rule,
            Plan: consultation.Plan,
            Response: consultation.Response.IsVisibleTo(by) || consultation.Response.State == ResponseState.Submitted
                ? consultation.Response.State
                : null,
            Forecast: consultation.Response.IsVisibleTo(by) ? BuildQuorumForecast(consultation) : null
        )
        {
            Declined = by.IsOperator || by.Organisation is not null ? consultation.Declined : [],
            Actions = new AllowedActions(consultation, by, clock.GetUtcNow()).ForConsultation(coordinates),
        };
    }

    public async Task<ResponseView> BuildView(
        ConsultationId id,
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    )
    {
        var response = current.State.Response;
        var isOpen = current.State.CheckOpenForWork(by, clock.GetUtcNow()) is null;
        AllowedActions allowed = new(current.State, by, clock.GetUtcNow());
        var verdicts = ImmutableArray.CreateBuilder<VerdictView>();
        foreach (var centre in response.Parties)
        {
            verdicts.Add(await BuildVerdictView(response, centre, cancellation));
        }

        var feedback = await ReadFeedback(id, response, cancellation);
        var lacksVerdicts =
            response.AcceptsVerdicts && response.PartiesWithPendingVerdict.Any(it => it != response.Lead);
        var lacksAnswers = lacksVerdicts || feedback.Any(it => it.Reply == FeedbackReply.Pending);
        return new(
            Consultation: id,
            Version: current.Version,
            State: response.State,
            Lead: response.Lead,
            Centres: response.Parties,
            Language: response.Language,
            Quorum: response.Quorum,
            HidesVerdicts: response.HidesVerdicts,
            Sections: [.. response.CurrentSections.Select(section => section.Summary)],
            Verdicts: verdicts.ToImmutable(),
            OpenFindings: response.PersonalDataFindings.Count(finding =>
                !response.ConfirmedFindings.Contains(finding.Finding.Id)
            ),
            ForSignersOnly: response.IsForSignersOnly,
            Reason: response.ReasonHash is { } reason ? await texts.ReadText(reason, cancellation) : null
        )
        {
            Deleted = [.. response.DeletedSections.Select(section => section.Summary)],
            Kind = response.Kind,
            Speakers = response.Speakers,
            Characters = current.State.IsOpEd ? await CountCharacters(response, cancellation) : null,
            IsSignOffOver = response.SignOff != SignOffOutcome.None,
            LeadFinishes = response.LeadFinishes,
            PrintsAbstentionAsNo = response.Rules.PrintsAbstentionAsDissent,
            IsAsking = response.AcceptsVerdicts,
            IsStoppedByClock = response is { State: ResponseState.Abandoned, SignOff: SignOffOutcome.NotSubmitted },
            IfFinished = response.CanBeFinished ? BuildFinishPreview(response) : null,
            TakesVerdicts = isOpen && response.AcceptsVerdicts,
            FixedFile = response.FixedFile?.Hash,
            Actions = allowed.ForResponse(),
            WritableSections = [.. allowed.WritableSectionNumbers()],
            ReplyBy = response.ReplyRound.ReplyBy,
            AnswersDueAt = current.State.AnswersDueAt,
            Feedback = feedback,
            AwaitsAnswers = lacksAnswers && clock.GetUtcNow() <= current.State.AnswersDueAt,
            CallerLeads = allowed.IsCallerLead,
            OwnSections = [.. allowed.SectionNumbersAsContributor()],
        };
    }

    /// <summary>The submission. Its receipt is shown to participants only.</summary>
    public async Task<SubmissionView> BuildView(
        ConsultationId id,
        Consultation consultation,
        Caller by,
        CancellationToken cancellation
    )
    {
        var submission = consultation.Response.FinalFile!;
        var isFull = consultation.Response.IsVisibleTo(by);
        var hashes = submission.Facts;
        var words = await texts.ReadTexts([.. submission.ChangeableTextHashes()], cancellation);
        var statements = await PrintedStatements(consultation, cancellation);
        var names = submission.Names.ToDictionary(one => one.Id, one => one.Name);
        return new(
            Consultation: id,
            Revision: consultation.Revision,
            Format: submission.Format,
            Hash: submission.Hash,
            Bytes: submission.Bytes,
            At: submission.At,
            Channel: words[hashes.Channel],
            Receipt: isFull && hashes.Receipt is { } receipt ? words[receipt] : null,
            Reference: hashes.Reference is { } reference ? words[reference] : null,
            PublishedUrl: hashes.PublishedUrl,
            Sections: [.. consultation.Response.CurrentSections.Select(section => section.Summary)],
            Signatories: [.. consultation.Response.NamedVerdictsInLetterOrder(submission.Names).Select(SignatoryOf)],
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
            IsFileErased = consultation.Response.RedactedHashes.Contains(submission.Stored),
            LeadFinishes = consultation.Response.LeadFinishes,
            PrintsAbstentionAsNo = consultation.Response.Rules.PrintsAbstentionAsDissent,
            IsUnsent = hashes.IsUnsent,
            IsFixedFile = consultation.Response.Submission is null,
            SentAt = hashes.SentAt ?? submission.At,
        };

        Signatory SignatoryOf(CentreVerdict verdict) =>
            new(verdict.Centre, names[verdict.Centre], verdict.Verdict, verdict.At, verdict.Except)
            {
                IsForEarlierDraft = !consultation.Response.LapsedSectionsOf(verdict).IsEmpty,
                Statement = statements.GetValueOrDefault(verdict.Centre),
            };
    }

    private async ValueTask<VerdictView> BuildVerdictView(
        JointResponse response,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        if (response.FindVerdictOf(centre) is not { } verdict)
        {
            return new(centre, Verdict.None, HasAnswered: false, At: null, Except: [], Text: null, LapsedSections: []);
        }

        var statement = verdict.TextHash is { } hash ? await texts.ReadText(hash, cancellation) : null;
        return new(
            centre,
            verdict.Verdict,
            HasAnswered: true,
            verdict.At,
            verdict.Except,
            statement,
            response.LapsedSectionsOf(verdict)
        )
        {
            IsForEarlierHeadline = verdict.IsForEarlierHeadline,
        };
    }

    private async Task<ImmutableArray<PartyFeedback>> ReadFeedback(
        ConsultationId id,
        JointResponse response,
        CancellationToken cancellation
    )
    {
        if (!response.AsksForFeedback)
        {
            return [];
        }

        var contributions = await Contributions.Read(readModel, id, response, cancellation);
        return
        [
            .. response.Parties.Remove(response.Lead).Select(it => new PartyFeedback(it, contributions.ReplyOf(it))),
        ];
    }

    private static FinishPreview BuildFinishPreview(JointResponse response) =>
        new(
            Signers: [.. response.Named.Where(it => it.IsSignature).Select(it => it.Centre)],
            LeftOut: [.. response.Parties.Except(response.Named.Select(it => it.Centre))],
            response.HasQuorum,
            response.PreviewDigest,
            response.IsLeadPrintedAsSender
        );

    /// <summary>Erased statements are left out.</summary>
    private async Task<Dictionary<OrganisationId, string>> PrintedStatements(
        Consultation consultation,
        CancellationToken cancellation
    )
    {
        var printed = consultation.Response.VerdictsWithPrintedStatement.ToDictionary(
            it => it.Centre,
            it => it.TextHash!
        );
        var bodies = await texts.ReadTexts([.. printed.Values.Distinct()], cancellation);
        return printed.Where(it => bodies[it.Value].Length > 0).ToDictionary(it => it.Key, it => bodies[it.Value]);
    }

    private async Task<int> CountCharacters(JointResponse response, CancellationToken cancellation)
    {
        var parts = response.CurrentSections.RemoveAll(it => it.Bytes == 0);
        var bodies = await texts.ReadTexts([.. parts.Select(it => it.Stored).Distinct()], cancellation);
        return OpEdDocumentModel.CountCharacters([
            .. parts.Select(it => new ResponseSection(it.Number, it.Title, bodies[it.Stored])
            {
                AllowsFootnotes = it.AllowsFootnotes,
            }),
        ]);
    }

    private Forecast BuildQuorumForecast(Consultation consultation)
    {
        var response = consultation.Response;
        return new(
            response.ValidSignatures.Count(),
            response.Quorum.AtLeast,
            response.Parties.Length - response.PartiesWithPendingVerdict.Count(),
            response.Parties.Length,
            Oslo.CountMidnightsBetween(clock.GetUtcNow(), consultation.ResponseReadyBy)
        );
    }
}
