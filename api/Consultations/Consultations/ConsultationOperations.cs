using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Consultations;

internal static class ConsultationOperations
{
    private static readonly Access editorsOfOwner = Access.RoleInOrganisationOrOperator(Role.Editor, "the consultation's owner");
    private static readonly Access editorsOfOwnerOrCoordinator = Access.RoleInOrganisationOrOperator(
        Role.Editor, "the consultation's owner; until a response is begun, also a coordinator of the national network");
    private static readonly Access editorsOfLead = Access.RoleInOrganisationOrOperator(Role.Editor, "the response's lead");
    private static readonly Access staffOfParticipants = Access.RoleInOrganisationOrOperator(Role.Reader, "a centre that takes part in the response");
    private static readonly Access editorsOfSection = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that writes the section");
    private static readonly Access editorsOfSectionOrLead = Access.RoleInOrganisationOrOperator(
        Role.Editor, "the response's lead, or a centre that writes the section");
    private static readonly Access editorsOfText = Access.RoleInOrganisationOrOperator(
        Role.Editor, "the response's lead, or a centre that writes the section; for a statement, its centre");
    private static readonly Access editorsOfParticipants = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that takes part in the response");
    private static readonly Access editorsOfAuthor = Access.RoleInOrganisationOrOperator(
        Role.Editor, "the party that proposed it");
    private static readonly Access leadersOfSigner = Access.RoleInOrganisationOrOperator(Role.Leader, "the centre that gives it");
    private static readonly Access editorsOfCentre = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre");
    private static readonly Access staffOfCentre = Access.RoleInOrganisationOrOperator(Role.Reader, "the centre");

    public static Operation DiscoverConsultation { get; } = Operation.CreateWrite(
        "discoverConsultation", "Registers a public consultation, an oral hearing or an op-ed.", "consultations.write", 201).WithAccess(editorsOfOwner);
    public static Operation ListConsultations { get; } = Operation.CreateRead(
        "listConsultations", "Lists the consultations, sorted by deadline, the latest first.") with { Cost = RequestCosts.Page };
    public static Operation GetConsultation { get; } = Operation.CreateRead("getConsultation", "Returns a consultation.");
    public static Operation ChangeConsultation { get; } = Operation.CreateConditionalWrite(
        "changeConsultation", "Changes a consultation. A new deadline also moves the reminders.", "consultations.write")
        .WithAccess(editorsOfOwnerOrCoordinator);
    public static Operation OpenConsultation { get; } = Operation.CreateWrite(
        "openConsultation", "Opens a consultation for a joint response.", "consultations.write").WithAccess(editorsOfOwnerOrCoordinator);
    public static Operation CloseConsultation { get; } = Operation.CreateWrite(
        "closeConsultation", "Closes a consultation before its deadline.", "consultations.write").WithAccess(editorsOfOwner);
    public static Operation DeclineConsultation { get; } = Operation.CreateWrite(
        "declineConsultation", "Notes that a centre does not want to answer a consultation. Others still can.", "consultations.write").WithAccess(editorsOfCentre);
    public static Operation ReconsiderConsultation { get; } = Operation.CreateWrite(
        "reconsiderConsultation", "Takes back that a centre does not want to answer a consultation.", "consultations.write").WithAccess(editorsOfCentre);
    public static Operation BeginResponse { get; } = Operation.CreateWrite(
        "beginResponse", "Starts the joint response to a consultation.", "responses.write", 201).WithAccess(editorsOfOwnerOrCoordinator);
    public static Operation AddParty { get; } = Operation.CreateWrite(
        "addParty", "Adds a centre or a member organisation to the parties of a joint response.", "responses.write").WithAccess(editorsOfLead);
    public static Operation LeaveResponse { get; } = Operation.CreateWrite(
        "leaveResponse", "Leaves a joint response, or takes off a party that was asked by mistake.", "verdicts.write", 204)
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the response's lead, or the party that leaves (its leaders only)"));
    public static Operation HandOverResponse { get; } = Operation.CreateWrite(
        "handOverResponse", "Makes another participating centre the lead of a joint response.", "responses.write").WithAccess(editorsOfLead);
    public static Operation ChooseSpeakers { get; } = Operation.CreateWrite(
        "chooseSpeakers", "Says which parties speak at an oral hearing.", "responses.write").WithAccess(editorsOfLead);
    public static Operation GetResponse { get; } = Operation.CreateRead(
        "getResponse", "Returns a joint response. Only for participating organisations.", "responses.read").WithAccess(staffOfParticipants);
    public static Operation GetSection { get; } = Operation.CreateRead(
        "getSection", "Returns a section of a joint response.", "responses.read").WithAccess(staffOfParticipants);
    public static Operation PutSection { get; } = Operation.CreateConditionalPut(
        "putSection", "Creates or changes a section of a joint response.", "responses.write").WithAccess(editorsOfSection);
    public static Operation MoveSection { get; } = Operation.CreateWrite(
        "moveSection", "Moves a section of a joint response, or brings a deleted one back. Its number stays the same.", "responses.write").WithAccess(editorsOfLead);
    public static Operation DeleteSection { get; } = Operation.CreateWrite(
        "deleteSection", "Deletes a section from a joint response. Its versions stay.", "responses.write").WithAccess(editorsOfLead);
    public static Operation ListSectionVersions { get; } = Operation.CreateRead(
        "listSectionVersions", "Lists a section's versions and their authors, oldest first.", "responses.read").WithAccess(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation GetSectionVersion { get; } = Operation.CreateRead(
        "getSectionVersion", "Returns a version of a section.", "responses.read").WithAccess(staffOfParticipants);
    public static Operation BeginSigning { get; } = Operation.CreateWrite(
        "beginSigning", "Opens a joint response for the centres' verdicts.", "responses.write").WithAccess(editorsOfLead);
    public static Operation ReopenResponse { get; } = Operation.CreateWrite(
        "reopenResponse", "Returns a joint response to drafting, or discards its unsent file.", "responses.write").WithAccess(editorsOfLead);
    public static Operation AbandonResponse { get; } = Operation.CreateWrite(
        "abandonResponse", "Abandons a joint response, with a reason.", "responses.write").WithAccess(editorsOfLead);
    public static Operation RedactResponse { get; } = Operation.CreateWrite(
        "redactResponse", "Permanently removes texts of a joint response.", "responses.submit").WithAccess(editorsOfLead);
    public static Operation GetSectionDifference { get; } = Operation.CreateRead(
        "getSectionDifference", "Returns a word-by-word diff of two versions of a section.", "responses.read").WithAccess(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation ProposeAmendment { get; } = Operation.CreateWrite(
        "proposeAmendment", "Proposes a replacement for a range of a section's text.", "responses.write", 201).WithAccess(editorsOfParticipants);
    public static Operation ListAmendments { get; } = Operation.CreateRead(
        "listAmendments", "Lists the amendments to a joint response, oldest first.", "responses.read").WithAccess(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation GetAmendment { get; } = Operation.CreateRead(
        "getAmendment", "Returns an amendment with the current text, and any conflicts.", "responses.read").WithAccess(staffOfParticipants);
    public static Operation AcceptAmendment { get; } = Operation.CreateWrite(
        "acceptAmendment", "Accepts an amendment and merges it into the current text.", "responses.write").WithAccess(editorsOfSectionOrLead);
    public static Operation AcceptRewordedAmendment { get; } = Operation.CreateWrite(
        "acceptRewordedAmendment", "Accepts an amendment in your own wording.", "responses.write").WithAccess(editorsOfSectionOrLead);
    public static Operation RenewAmendment { get; } = Operation.CreateWrite(
        "renewAmendment", "Proposes an amendment that collides again, on the new text.", "responses.write", 201)
        .WithAccess(editorsOfAuthor);
    public static Operation RejectAmendment { get; } = Operation.CreateWrite(
        "rejectAmendment", "Rejects an amendment, with a reason.", "responses.write").WithAccess(editorsOfSectionOrLead);
    public static Operation ExplainAmendment { get; } = Operation.CreateWrite(
        "explainAmendment", "Says why an open amendment was proposed.", "responses.write").WithAccess(editorsOfAuthor);
    public static Operation WithdrawAmendment { get; } = Operation.CreateWrite(
        "withdrawAmendment", "Withdraws an open amendment, which becomes rejected.", "responses.write").WithAccess(editorsOfAuthor);
    public static Operation SetReplyDate { get; } = Operation.CreateWrite(
        "setReplyDate", "Sets or removes the day by which the lead wants feedback or verdicts.", "responses.write").WithAccess(editorsOfLead);
    public static Operation ReplyNothingToAdd { get; } = Operation.CreateWrite(
        "replyNothingToAdd", "Replies that a party has read the draft and wants no change, without signing it.", "responses.write").WithAccess(editorsOfCentre);
    public static Operation WriteComment { get; } = Operation.CreateWrite(
        "writeComment", "Adds a comment, a reply to a thread, or a message to all parties.", "responses.write", 201).WithAccess(editorsOfParticipants);
    public static Operation ListComments { get; } = Operation.CreateRead(
        "listComments", "Lists the comments on a section, oldest first.", "responses.read").WithAccess(staffOfParticipants) with { Cost = RequestCosts.Page };
    public static Operation DismissComment { get; } = Operation.CreateWrite(
        "dismissComment", "Records that a comment, and those before it in its thread, need no reply from a party.", "responses.write").WithAccess(editorsOfCentre);
    public static Operation ResolveThread { get; } = Operation.CreateWrite(
        "resolveThread", "Resolves a thread of comments.", "responses.write").WithAccess(editorsOfParticipants);
    public static Operation GetDifferenceSinceVerdict { get; } = Operation.CreateRead(
        "getDifferenceSinceVerdict", "Returns a word-by-word diff of the changes since a centre signed.", "responses.read").WithAccess(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation PutVerdict { get; } = Operation.CreateWrite(
        "putVerdict", "Records a centre's verdict on the version of a joint response that it has read.", "verdicts.write").WithAccess(leadersOfSigner);
    public static Operation ListFindings { get; } = Operation.CreateRead(
        "listFindings", "Lists possible personal data in a joint response.", "responses.read").WithAccess(staffOfParticipants) with { Cost = RequestCosts.Page };
    public static Operation ConfirmFinding { get; } = Operation.CreateWrite(
        "confirmFinding", "Confirms that a finding may be published. Needs a person's key.", "responses.write").WithAccess(editorsOfText);
    public static Operation ExportMarkdown { get; } = Operation.CreateRead(
        "exportMarkdown", "Exports a joint response as Markdown. Public after submission; before that, only for participating organisations.")
        with { Cost = 100 };
    public static Operation ExportHtml { get; } = Operation.CreateRead(
        "exportHtml", "Exports a joint response as HTML. Public after submission; before that, only for participating organisations.") with { Cost = 100 };
    public static Operation ExportDocx { get; } = Operation.CreateRead(
        "exportDocx", "Exports a joint response as .docx. Public after submission; before that, only for participating organisations.") with { Cost = 100 };
    public static Operation SubmitResponse { get; } = Operation.CreateWrite(
        "submitResponse",
        "Makes the file of a joint response. It is published and announced when it is marked as sent.", "responses.submit", 201).WithAccess(editorsOfLead);
    public static Operation GetSubmission { get; } = Operation.CreateRead("getSubmission", "Returns a submission and its outcome.");
    public static Operation ChangeSubmission { get; } = Operation.CreateConditionalWrite(
        "changeSubmission", "Marks a response as sent, or changes details of how it was sent and received.", "responses.submit").WithAccess(editorsOfLead);
    public static Operation GetSubmittedFile { get; } = Operation.CreateRead("getSubmittedFile", "Returns a submitted file, byte for byte.") with { Cost = 100 };
    public static Operation RecordOutcome { get; } = Operation.CreateConditionalWrite(
        "recordOutcome", "Records the outcome of a response, point by point.", "responses.submit").WithAccess(editorsOfLead);
    public static Operation FindSubmission { get; } = Operation.CreateRead("findSubmission", "Finds the submission of a file by its SHA-256 hash.");
    public static Operation ListNotices { get; } = Operation.CreateRead(
        "listNotices", "Lists a centre's notifications, oldest first. Only for its staff.", "notices.read").WithAccess(staffOfCentre)
        with { Cost = RequestCosts.Page };

    /// <summary>A key without a scope for responses sees what the public sees.</summary>
    public static Caller PublicIfLackingResponseScope(this Caller caller) => GetResponse.IsWithinScopesOf(caller) ? caller : Caller.Public;
}
