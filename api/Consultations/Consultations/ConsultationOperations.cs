using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Consultations;

internal static class ConsultationOperations
{
    private static readonly Access editorsOfOwner = Access.Of(Role.Editor, "the consultation's owner");
    private static readonly Access editorsOfOwnerOrCoordinator = Access.Of(
        Role.Editor, "the consultation's owner; until a response is begun, also a coordinator of the national network");
    private static readonly Access editorsOfLead = Access.Of(Role.Editor, "the response's lead");
    private static readonly Access staffOfParticipants = Access.Of(Role.Reader, "a centre that takes part in the response");
    private static readonly Access editorsOfSection = Access.Of(Role.Editor, "a centre that writes the section");
    private static readonly Access editorsOfSectionOrLead = Access.Of(
        Role.Editor, "the response's lead, or a centre that writes the section");
    private static readonly Access editorsOfText = Access.Of(
        Role.Editor, "the response's lead, or a centre that writes the section; for a statement, its centre");
    private static readonly Access editorsOfParticipants = Access.Of(Role.Editor, "a centre that takes part in the response");
    private static readonly Access leadersOfSigner = Access.Of(Role.Leader, "the centre that gives it");
    private static readonly Access editorsOfCentre = Access.Of(Role.Editor, "the centre");
    private static readonly Access staffOfCentre = Access.Of(Role.Reader, "the centre");

    public static Operation DiscoverConsultation { get; } = Operation.Write(
        "discoverConsultation", "Registers a public consultation, an oral hearing or an op-ed.", "consultations.write", 201).For(editorsOfOwner);
    public static Operation ListConsultations { get; } = Operation.Read(
        "listConsultations", "Lists the consultations, sorted by deadline, the latest first.") with { Cost = RequestCosts.Page };
    public static Operation GetConsultation { get; } = Operation.Read("getConsultation", "Returns a consultation.");
    public static Operation ChangeConsultation { get; } = Operation.Change(
        "changeConsultation", "Changes a consultation. A new deadline also moves the response's schedule.", "consultations.write")
        .For(editorsOfOwnerOrCoordinator);
    public static Operation OpenConsultation { get; } = Operation.Write(
        "openConsultation", "Opens a consultation for a joint response.", "consultations.write").For(editorsOfOwnerOrCoordinator);
    public static Operation CloseConsultation { get; } = Operation.Write(
        "closeConsultation", "Closes a consultation before its deadline.", "consultations.write").For(editorsOfOwner);
    public static Operation DeclineConsultation { get; } = Operation.Write(
        "declineConsultation", "Notes that a centre does not want to answer a consultation. Others still can.", "consultations.write").For(editorsOfCentre);
    public static Operation ReconsiderConsultation { get; } = Operation.Write(
        "reconsiderConsultation", "Takes back that a centre does not want to answer a consultation.", "consultations.write").For(editorsOfCentre);
    public static Operation BeginResponse { get; } = Operation.Write(
        "beginResponse", "Starts the joint response to a consultation.", "responses.write", 201).For(editorsOfOwnerOrCoordinator);
    public static Operation AddParty { get; } = Operation.Write(
        "addParty", "Adds a centre or a member organisation to the parties of a joint response.", "responses.write").For(editorsOfLead);
    public static Operation LeaveResponse { get; } = Operation.Write(
        "leaveResponse", "Leaves a joint response, or takes off a party that was asked by mistake.", "verdicts.write", 204)
        .For(Access.Of(Role.Editor, "the response's lead, or the party that leaves (its leaders only)"));
    public static Operation HandOverResponse { get; } = Operation.Write(
        "handOverResponse", "Makes another participating centre the lead of a joint response.", "responses.write").For(editorsOfLead);
    public static Operation ChooseSpeakers { get; } = Operation.Write(
        "chooseSpeakers", "Says which parties speak at an oral hearing.", "responses.write").For(editorsOfLead);
    public static Operation GetResponse { get; } = Operation.Read(
        "getResponse", "Returns a joint response. Only for participating organisations.", "responses.read").For(staffOfParticipants);
    public static Operation GetSection { get; } = Operation.Read(
        "getSection", "Returns a section of a joint response.", "responses.read").For(staffOfParticipants);
    public static Operation PutSection { get; } = Operation.Put(
        "putSection", "Creates or changes a section of a joint response.", "responses.write").For(editorsOfSection);
    public static Operation MoveSection { get; } = Operation.Write(
        "moveSection", "Moves a section of a joint response, or brings a deleted one back. Its number stays the same.", "responses.write").For(editorsOfLead);
    public static Operation DeleteSection { get; } = Operation.Write(
        "deleteSection", "Deletes a section from a joint response. Its versions stay.", "responses.write").For(editorsOfLead);
    public static Operation ListSectionVersions { get; } = Operation.Read(
        "listSectionVersions", "Lists a section's versions and their authors, oldest first.", "responses.read").For(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation GetSectionVersion { get; } = Operation.Read(
        "getSectionVersion", "Returns a version of a section.", "responses.read").For(staffOfParticipants);
    public static Operation FreezeResponse { get; } = Operation.Write(
        "freezeResponse", "Freezes the text of a joint response.", "responses.write").For(editorsOfLead);
    public static Operation BeginSigning { get; } = Operation.Write(
        "beginSigning", "Opens a joint response for the centres' verdicts.", "responses.write").For(editorsOfLead);
    public static Operation ReopenResponse { get; } = Operation.Write(
        "reopenResponse", "Returns a joint response to drafting, or discards its unsent file.", "responses.write").For(editorsOfLead);
    public static Operation AbandonResponse { get; } = Operation.Write(
        "abandonResponse", "Abandons a joint response, with a reason.", "responses.write").For(editorsOfLead);
    public static Operation RedactResponse { get; } = Operation.Write(
        "redactResponse", "Permanently removes texts of a joint response.", "responses.submit").For(editorsOfLead);
    public static Operation EndSigning { get; } = Operation.Write(
        "endSigning", "Ends the sign-off of a joint response when enough centres have signed, without waiting for the others.", "responses.write")
        .For(editorsOfLead);
    public static Operation GetSectionDifference { get; } = Operation.Read(
        "getSectionDifference", "Returns a word-by-word diff of two versions of a section.", "responses.read").For(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation ProposeAmendment { get; } = Operation.Write(
        "proposeAmendment", "Proposes a replacement for a range of a section's text.", "responses.write", 201).For(editorsOfParticipants);
    public static Operation ListAmendments { get; } = Operation.Read(
        "listAmendments", "Lists the amendments to a joint response, oldest first.", "responses.read").For(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation GetAmendment { get; } = Operation.Read(
        "getAmendment", "Returns an amendment with the current text, and any conflicts.", "responses.read").For(staffOfParticipants);
    public static Operation AcceptAmendment { get; } = Operation.Write(
        "acceptAmendment", "Accepts an amendment and merges it into the current text.", "responses.write").For(editorsOfSectionOrLead);
    public static Operation RenewAmendment { get; } = Operation.Write(
        "renewAmendment", "Proposes an amendment that collides again, on the new text.", "responses.write", 201)
        .For(Access.Of(Role.Editor, "the party that proposed it"));
    public static Operation RejectAmendment { get; } = Operation.Write(
        "rejectAmendment", "Rejects an amendment, with a reason.", "responses.write").For(editorsOfSectionOrLead);
    public static Operation WriteComment { get; } = Operation.Write(
        "writeComment", "Adds a comment to a section, or a reply to a thread.", "responses.write", 201).For(editorsOfParticipants);
    public static Operation ListComments { get; } = Operation.Read(
        "listComments", "Lists the comments on a section, oldest first.", "responses.read").For(staffOfParticipants) with { Cost = RequestCosts.Page };
    public static Operation ResolveThread { get; } = Operation.Write(
        "resolveThread", "Resolves a thread of comments.", "responses.write").For(editorsOfParticipants);
    public static Operation GetDifferenceSinceVerdict { get; } = Operation.Read(
        "getDifferenceSinceVerdict", "Returns a word-by-word diff of the changes since a centre signed.", "responses.read").For(staffOfParticipants)
        with { Cost = RequestCosts.Page };
    public static Operation PutVerdict { get; } = Operation.Write(
        "putVerdict", "Records a centre's verdict on the version of a joint response that it has read.", "verdicts.write").For(leadersOfSigner);
    public static Operation ListFindings { get; } = Operation.Read(
        "listFindings", "Lists possible personal data in a joint response.", "responses.read").For(staffOfParticipants) with { Cost = RequestCosts.Page };
    public static Operation ConfirmFinding { get; } = Operation.Write(
        "confirmFinding", "Confirms that a finding may be published. Needs a person's key.", "responses.write").For(editorsOfText);
    public static Operation ExportMarkdown { get; } = Operation.Read(
        "exportMarkdown", "Exports a joint response as Markdown. Public after submission; before that, only for participating organisations.")
        with { Cost = 100 };
    public static Operation ExportHtml { get; } = Operation.Read(
        "exportHtml", "Exports a joint response as HTML. Public after submission; before that, only for participating organisations.") with { Cost = 100 };
    public static Operation ExportDocx { get; } = Operation.Read(
        "exportDocx", "Exports a joint response as .docx. Public after submission; before that, only for participating organisations.") with { Cost = 100 };
    public static Operation SubmitResponse { get; } = Operation.Write(
        "submitResponse",
        "Fixes the submitted files of a joint response permanently, and publishes a joint update about it.", "responses.submit", 201).For(editorsOfLead);
    public static Operation GetSubmission { get; } = Operation.Read("getSubmission", "Returns a submission and its outcome.");
    public static Operation ChangeSubmission { get; } = Operation.Change(
        "changeSubmission", "Changes details of how a response was sent and received.", "responses.submit").For(editorsOfLead);
    public static Operation GetSubmittedFile { get; } = Operation.Read("getSubmittedFile", "Returns a submitted file, byte for byte.") with { Cost = 100 };
    public static Operation RecordOutcome { get; } = Operation.Change(
        "recordOutcome", "Records the outcome of a response, point by point.", "responses.submit").For(editorsOfLead);
    public static Operation FindSubmission { get; } = Operation.Read("findSubmission", "Finds the submission of a file by its SHA-256 hash.");
    public static Operation ListNotices { get; } = Operation.Read(
        "listNotices", "Lists a centre's notifications, oldest first. Only for its staff.", "notices.read").For(staffOfCentre)
        with { Cost = RequestCosts.Page };

    /// <summary>A key without a scope for responses sees what the public sees.</summary>
    public static Caller ForResponses(this Caller caller) => GetResponse.IsWithin(caller) ? caller : Caller.Public;
}
