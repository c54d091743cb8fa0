using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>Commands on the response whose rules also concern the request, the consultation or other grains.</summary>
internal sealed partial record Consultation
{
    public WorkContext WorkBy(Caller by, DateTimeOffset now) => new(by, now, Plan, NotOpenTo(by, now));

    /// <summary>Records a party's verdict, and confirms the findings that the request names.</summary>
    /// <remarks>
    /// Three checks come first, and also refuse a repeated command: <see cref="ResponseTexts.Words"/> must accept the
    /// statement's characters; the consultation must exist and not be hidden (<see cref="IsHiddenFrom"/>); and
    /// <see cref="CheckVerdictRequest"/> must pass.
    /// </remarks>
    /// <param name="given">The request as it will be stored.</param>
    /// <param name="statement">The request's normalised text; null if it has none.</param>
    public Decision<ConsultationEvent> Judge(
        WorkContext work,
        GivenVerdict request,
        CentreVerdict given,
        string? statement
    ) =>
        Response
            .Judge(work, given, statement)
            .Then(events => With(events).Response.ConfirmEach(work.By, request.Confirmed))
            .UnlessRefused(GivenVerdictFields.All.Check(request) ?? CheckHeadline(request))
            .UnlessClosed(work.ClosedCentres, _ => SignsNow(request) ? [given.Centre] : []);

    public Refusal? CheckVerdictRequest(Caller by, GivenVerdict request, DateTimeOffset now) =>
        Response.CannotRead(by) ?? CheckBackdating(by, request.At, now);

    /// <summary>Only an operator can give a verdict or a submission its own time, which must not be in the future.</summary>
    public static Refusal? CheckBackdating(Caller by, DateTimeOffset? at, DateTimeOffset now) =>
        at switch
        {
            null => null,
            _ when !by.IsOperator => ConsultationRefusals.BackdatingNotAllowed,
            _ when at > now => ConsultationRefusals.NotYet,
            _ => null,
        };

    /// <summary>A centre that has closed down can still say no, and an operator can record its earlier signature.</summary>
    public static bool SignsNow(GivenVerdict request) =>
        request is { Verdict: Verdict.Sign or Verdict.SignExcept, At: null };

    /// <param name="written">The request as it will be stored.</param>
    /// <param name="replaced">The organisation whose text the caller decided to replace; null if there is none.</param>
    public Decision<ConsultationEvent> WriteSection(
        WorkContext work,
        int basedOn,
        SectionText request,
        Section written,
        OrganisationId? replaced
    ) =>
        Response
            .Write(work, basedOn, written, replaced, request.Confirmed)
            .UnlessRefused(SectionTextFields.All.Check(request));

    /// <remarks><see cref="ResponseDiscussion.Check"/> has checked the range against the section's text.</remarks>
    public Decision<ConsultationEvent> Propose(
        WorkContext work,
        int section,
        ProposedAmendment request,
        string textHash
    )
    {
        OpenAmendment amendment = new(Id: 0, section, request.BasedOn, request.From, request.To, textHash);
        return Response.Propose(work, amendment).UnlessRefused(ProposedAmendmentFields.All.Check(request));
    }

    /// <param name="stored">The normalised text.</param>
    public Decision<ConsultationEvent> Comment(
        WorkContext work,
        int section,
        int? thread,
        string text,
        StoredText stored
    ) =>
        Response.Comment(work, section, thread, stored.Body, stored.Hash).UnlessRefused(CommandTextFields.Comment.Check(text));

    /// <summary>Adds a last comment to a thread, and resolves it.</summary>
    public Decision<ConsultationEvent> ConcludeThread(
        WorkContext work,
        int section,
        int thread,
        string text,
        StoredText stored
    ) => Comment(work, section, thread, text, stored).Then(events => With(events).Response.Resolve(work, thread));

    public Decision<ConsultationEvent> BeginSigning(WorkContext work) =>
        Response.BeginSigning(work).UnlessRefused(Response.CannotAskUnreviewed());

    /// <summary>Adds a party. The successor of a lead that has closed down also takes over the lead.</summary>
    public Decision<ConsultationEvent> AddParty(WorkContext work, OrganisationId party, NewPartyContext context) =>
        Response
            .AddParty(work, party)
            .Then(events =>
                context.SucceededLead is { } lead ? With(events).Response.InheritLead(lead, party) : Decision.AlreadySo
            )
            .UnlessRefused(context.Exists ? null : ConsultationRefusals.NotCentres($"{party}"))
            .UnlessClosed(work.ClosedCentres, _ => [party]);
}
