using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The hashes of erased texts.</summary>
    public ImmutableHashSet<string> Redacted { get; init; } = [];

    /// <summary>Why the caller cannot erase texts; null if they can.</summary>
    public Refusal? CannotRedact(Caller by) => ForLead(by);

    /// <summary>The hashes of the texts in an event that a redaction concerns.</summary>
    /// <param name="change">The event.</param>
    /// <param name="title">The hash of the event's own texts: the title of a section.</param>
    /// <param name="it">The redaction.</param>
    public IEnumerable<string> TextsOf(ConsultationEvent change, string? title, ResponseRedaction it)
    {
        string?[] texts = (it.Part, change) switch
        {
            (ResponsePart.Section, SectionWritten { Section: var section }) when section.Number == it.Number && IsMeant(section, it) => [section.Stored, title],
            (ResponsePart.Comment, Commented comment) when comment.Id == it.Number => [comment.Stored],
            (ResponsePart.Amendment, AmendmentProposed { Amendment: var amendment }) when amendment.Id == it.Number => [amendment.Stored],
            (ResponsePart.Amendment, AmendmentRejected amendment) when amendment.Id == it.Number => [amendment.ReasonHash],
            (ResponsePart.Verdict, VerdictGiven { Verdict: var given }) when given.Centre == it.Centre && !(IsUnderWay && IsCurrent(given)) => [given.TextHash],
            (ResponsePart.Reason, ResponseReopened reopened) => [reopened.ReasonHash],
            (ResponsePart.Reason, ResponseAbandoned abandoned) => [abandoned.ReasonHash],
            (ResponsePart.File, ResponseFileFixed { File: var file }) when file.Stored == FixedFile?.Stored => [file.Stored, file.Facts.Sender],
            (_, ResponseSubmitted { Submission: var sent }) when it.Part == ResponsePart.File || IsInFile(it) =>
                [sent.Stored, it.Part == ResponsePart.File ? sent.Facts.Sender : null],
            _ => [],
        };
        return texts.OfType<string>();
    }

    /// <summary>The text in an event, and where a redaction of it is recorded; null if the event has none. Titles of sections are texts of their own.</summary>
    public static (string Hash, ResponseRedacted Place)? PlaceOf(ConsultationEvent change)
    {
        return change switch
        {
            SectionWritten { Section: var it } => At(it.Stored, ResponsePart.Section, it.Number, it.Version),
            Commented it => At(it.Stored, ResponsePart.Comment, it.Id),
            AmendmentProposed { Amendment: var it } => At(it.Stored, ResponsePart.Amendment, it.Id),
            AmendmentRejected it => At(it.ReasonHash, ResponsePart.Amendment, it.Id),
            VerdictGiven { Verdict: { TextHash: { } text } it } => (text, new(ResponsePart.Verdict, null, null, it.Centre, [], "")),
            ResponseReopened it => At(it.ReasonHash, ResponsePart.Reason),
            ResponseAbandoned { ReasonHash: { } reason } => At(reason, ResponsePart.Reason),
            ResponseSubmitted { Submission: var it } => At(it.Stored, ResponsePart.File),
            _ => null,
        };

        static (string Hash, ResponseRedacted Place) At(string hash, ResponsePart part, int? number = null, int? version = null) =>
            (hash, new(part, number, version, null, [], ""));
    }

    /// <param name="by">The caller.</param>
    /// <param name="it">The requested redaction.</param>
    /// <param name="texts">The hashes of all texts that it concerns, also of erased ones.</param>
    public Decision<ConsultationEvent> Redact(Caller by, ResponseRedaction it, ImmutableArray<string> texts) =>
        CannotRedact(by) is { } refusal ? refusal
        : texts.IsEmpty ? ConsultationRefusals.NoSuchText
        : texts.Any(Standing(it).Contains) ? ConsultationRefusals.TextStillStands
        : texts.RemoveAll(Redacted.Contains) is { IsEmpty: false } hit ? new ResponseRedacted(it.Part, it.Number, it.Version, it.Centre, hit, it.Reason)
        : Decision.AlreadySo;

    private JointResponse With(ResponseRedacted it) => this with
    {
        Redacted = Redacted.Union(it.Hashes),
        Sections = [.. Sections.Select(section => it.Part == ResponsePart.Section && section.Number == it.Number && section.Version == it.Version
            ? section with { Title = "" } : section)],
        OpenAmendments = it.Part == ResponsePart.Amendment ? OpenAmendments.RemoveAll(open => open.Id == it.Number) : OpenAmendments,
    };

    /// <summary>
    /// The texts that others read or sign now. Nobody could write them anew once the response has ended, so that what is named can then be erased too.
    /// </summary>
    private HashSet<string> Standing(ResponseRedaction it) =>
    [
        .. Parts.Where(section => IsUnderWay || it.Part != ResponsePart.Section || section.Number != it.Number || section.Version != it.Version)
            .Select(section => section.Stored),
        .. Verdicts.Where(given => IsUnderWay || it.Part != ResponsePart.Verdict || given.Centre != it.Centre).Select(given => given.TextHash).OfType<string>(),
    ];

    private bool IsMeant(Section section, ResponseRedaction it) =>
        it.Version is { } version ? section.Version == version : section.Version < Sections[section.Number - 1].Version;

    private bool IsCurrent(CentreVerdict given) => Verdicts.Any(it => it.Centre == given.Centre && it.TextHash == given.TextHash);

    /// <summary>True if the submitted file contains what is erased.</summary>
    private bool IsInFile(ResponseRedaction it) => it.Part is ResponsePart.Verdict or ResponsePart.Title
        || (it.Part == ResponsePart.Section && Sections.Any(section => section.Number == it.Number && section.Version == it.Version));
}
