using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>The commands of the sign-off, each with all that its request asks for.</summary>
internal sealed partial record Consultation
{
    /// <summary>Confirms findings. If none are left, it asks the parties, with the reply date and the message.</summary>
    public Decision<ConsultationEvent> RequestSignatures(
        ResponseWorkContext work,
        SigningRequest request,
        StoredText? message
    )
    {
        FeedbackDecisions feedback = new(this, work.By, work.Now);
        CommentDecisions comments = new(this, work.By, work.Now);
        return Response
            .ConfirmFindingsAndBeginSigning(work, request)
            .Then(events => feedback.SetReplyDateAfter(events, request.ReplyBy))
            .Then(events => comments.WriteToAllAfter(events, message))
            .Storing(message);
    }

    /// <summary>Records a party's verdict, and confirms the findings that the request names.</summary>
    /// <remarks>
    /// Two checks come first, and also refuse a repeated command: <see cref="ResponseTexts.NormaliseTextForStorage"/>
    /// must accept the statement's characters, and <see cref="CheckVerdictRequest"/> must pass.
    /// </remarks>
    /// <param name="statement">The request's text; null if it has none.</param>
    public Decision<ConsultationEvent> GiveVerdictAndConfirmFindings(
        ResponseWorkContext work,
        OrganisationId centre,
        GivenVerdict request,
        VerdictStatement? statement
    ) =>
        Response
            .GiveVerdict(work, ToCentreVerdict(centre, request, statement, work.Now), statement?.Words)
            .Then(events => With(events).Response.ConfirmFindings(work.By, request.Confirmed))
            .WithFallbackRefusal(GivenVerdictFields.All.Check(request) ?? CheckHeadlineUnchanged(request))
            .RefuseIfCentreClosed(work.ClosedCentres, _ => NewSigners(request, centre))
            .Storing(statement?.NewText);

    /// <summary>A fixed file is only discarded. That leaves the verdicts open, and needs no reason.</summary>
    /// <param name="storedReason">The normalised reason, or the refusal of its characters.</param>
    public Decision<ConsultationEvent> ReturnToDrafting(
        ResponseWorkContext work,
        string reason,
        Outcome<StoredText> storedReason
    )
    {
        if (Response.FixedFile is not null)
        {
            return Response.DiscardUnsentFile(work.By, work.Now);
        }

        return storedReason.Succeeded
            ? Reopen(work.By, reason, storedReason.Value.Hash, work.Now).Storing(storedReason.Value)
            : storedReason.Refusal;
    }

    public Refusal? CheckVerdictRequest(Caller by, GivenVerdict request, DateTimeOffset now) =>
        CheckCanReadResponse(by) ?? CheckBackdating(by, request.At, now);

    /// <summary>
    /// The centre, if it signs now. One that has closed down can still decline to sign, and an operator can record its
    /// earlier signature.
    /// </summary>
    public static ImmutableArray<OrganisationId> NewSigners(GivenVerdict request, OrganisationId centre) =>
        request is { Verdict: Verdict.Sign or Verdict.SignExcept, At: null } ? [centre] : [];

    private static CentreVerdict ToCentreVerdict(
        OrganisationId centre,
        GivenVerdict request,
        VerdictStatement? statement,
        DateTimeOffset now
    )
    {
        var read = request
            .Hashes.OrderBy(it => it.Number)
            .Select(it => new SignedSection(it.Number, Version: 0, it.Hash));
        var except = request.Except.Distinct().Order();
        return new(
            centre,
            request.Verdict,
            [.. except],
            statement?.Hash,
            [.. read],
            request.At?.ToUniversalTime() ?? now
        )
        {
            IsBackdated = request.At is not null,
            Findings = statement?.Findings ?? [],
        };
    }
}
