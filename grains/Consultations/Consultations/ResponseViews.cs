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
    public ConsultationView View(ConsultationId id, Versioned<Consultation> of, Caller by, bool coordinates = false)
    {
        var it = of.State;
        return new(
            Id: id,
            Revision: it.Revision,
            Version: it.Response.Concerns(by) ? of.Version : 0,
            State: it.State,
            Owner: it.Owner,
            Profile: it.Profile,
            Deadline: it.Deadline,
            Rule: it.Rule,
            Plan: it.Milestones,
            Response: it.Response.Concerns(by) || it.Response.State == ResponseState.Submitted
                ? it.Response.State
                : null,
            Forecast: it.Response.Concerns(by) ? Forecast(it) : null
        )
        {
            Declined = by.IsOperator || by.Organisation is not null ? it.Declined : [],
            Actions = new AllowedActions(it, by, clock.GetUtcNow()).OnConsultation(coordinates),
        };
    }

    public async Task<ResponseView> View(
        ConsultationId id,
        Versioned<Consultation> of,
        Caller by,
        CancellationToken cancellation
    )
    {
        var it = of.State.Response;
        var isOpen = of.State.NotOpenTo(by, clock.GetUtcNow()) is null;
        AllowedActions allowed = new(of.State, by, clock.GetUtcNow());
        var verdicts = ImmutableArray.CreateBuilder<VerdictView>();
        foreach (var centre in it.Centres)
        {
            var given = it.Verdicts.FirstOrDefault(one => one.Centre == centre);
            var shows = given is not null && (it.ShowsVerdicts || by.Organisation == centre);
            var words = shows && given?.TextHash is { } hash ? await texts.Body(hash, cancellation) : null;
            verdicts.Add(
                shows
                    ? new(centre, given!.Verdict, true, given.At, given.Except, words, it.LapsedOn(given))
                    {
                        IsForEarlierHeadline = given.IsForEarlierHeadline,
                    }
                    : new(centre, Verdict.None, given is { IsForEarlierHeadline: false }, given?.At, [], null, [])
            );
        }

        return new(
            Consultation: id,
            Version: of.Version,
            State: it.State,
            Lead: it.Lead,
            Centres: it.Centres,
            Language: it.Language,
            Quorum: it.Quorum,
            HidesVerdicts: it.HidesVerdicts,
            Sections: [.. it.Parts.Select(section => section.Summary)],
            Verdicts: verdicts.ToImmutable(),
            OpenFindings: it.Shown(by).Count(finding => !it.Confirmed.Contains(finding.Finding.Id)),
            ForSignersOnly: it.ForSignersOnly,
            Reason: it.ReasonHash is { } reason ? await texts.Body(reason, cancellation) : null
        )
        {
            Deleted = [.. it.Deleted.Select(section => section.Summary)],
            Kind = it.Kind,
            Speakers = it.Speakers,
            Characters = of.State.IsOpEd ? await Characters(it, cancellation) : null,
            CanEndSigning = it.ShowsVerdicts && it.CanEndSigning,
            IsSignOffOver = it.SignOff != SignOffOutcome.None,
            LeadFinishes = it.LeadFinishes,
            IsAsking = it.IsAsking,
            IsStoppedByClock = it.IsStoppedByClock,
            IfFinished = it.CanBeFinished && it.ShowsVerdicts ? Preview(it) : null,
            TakesComments = isOpen && it.IsDiscussed && clock.GetUtcNow() <= of.State.Plan.CommentStop,
            TakesVerdicts = isOpen && it.TakesVerdicts,
            FixedFile = it.FixedFile?.Hash,
            Actions = allowed.OnResponse(),
            WritableSections = [.. allowed.WritableSections()],
            CallerLeads = allowed.Leads,
            OwnSections = [.. allowed.OwnSections()],
        };
    }

    /// <summary>The submission. Its receipt is shown to participants only.</summary>
    public async Task<SubmissionView> View(
        ConsultationId id,
        Consultation of,
        Caller by,
        CancellationToken cancellation
    )
    {
        var (it, isFull) = (of.Response.FinalFile!, of.Response.Concerns(by));
        var facts = it.Facts;
        var words = await texts.Bodies([.. it.Texts()], cancellation);
        var statements = await PrintedStatements(of, cancellation);
        var names = it.Names.ToDictionary(one => one.Id, one => one.Name);
        return new(
            Consultation: id,
            Revision: of.Revision,
            Format: it.Format,
            Hash: it.Hash,
            Bytes: it.Bytes,
            At: it.At,
            Channel: words[facts.Channel],
            Receipt: isFull && facts.Receipt is { } receipt ? words[receipt] : null,
            Reference: facts.Reference is { } reference ? words[reference] : null,
            PublishedUrl: facts.PublishedUrl,
            Sections: [.. of.Response.Parts.Select(section => section.Summary)],
            Signatories: [.. of.Response.Named.Select(SignatoryOf)],
            Update: SubmissionAnnouncement.IdFor(id),
            Outcome:
            [
                .. it.Outcome.Select(point => new OutcomePoint(
                    words[point.Asked],
                    point.Outcome,
                    point.Note is { } note ? words[note] : null
                )),
            ],
            IsFull: isFull
        )
        {
            Speakers = [.. of.Response.NamedSpeakers],
            IsTitleErased = of.IsTitleErased,
            IsFileErased = of.Response.Redacted.Contains(it.Stored),
            LeadFinishes = of.Response.LeadFinishes,
            IsUnsent = facts.IsUnsent,
            SentAt = facts.SentAt ?? it.At,
        };

        Signatory SignatoryOf(CentreVerdict given) =>
            new(given.Centre, names[given.Centre], given.Verdict, given.At, given.Except)
            {
                IsForEarlierDraft = !of.Response.LapsedOn(given).IsEmpty,
                Statement = statements.GetValueOrDefault(given.Centre),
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
        Consultation text,
        CancellationToken cancellation
    )
    {
        var printed = text
            .Response.Named.Where(it => it.TextHash is not null)
            .Where(it => it.IsReservation || !text.IsOpEd)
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

    private Forecast Forecast(Consultation of)
    {
        var it = of.Response;
        return new(
            it.ShowsVerdicts ? it.Signatures.Count() : null,
            it.Quorum.AtLeast,
            it.ShowsVerdicts ? it.Centres.Length - it.Unanswered.Count() : it.Verdicts.Length,
            it.Centres.Length,
            Oslo.DaysBetween(clock.GetUtcNow(), of.Milestones.SignOffStop)
        );
    }
}
