using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>New versions of sections, and the notices to those whose texts they replace.</summary>
internal sealed partial record JointResponse
{
    public Decision<ConsultationEvent> ApplyEdit(ResponseWorkContext work, SectionEdit edit) =>
        WriteSection(work, edit.BasedOn, edit.Section, edit.ReplacedAuthor, edit.Request.Confirmed)
            .WithFallbackRefusal(SectionTextFields.All.Check(edit.Request))
            .Storing(edit.Text);

    /// <summary>Creates or replaces a section, based on one of its versions; 0 for a new section.</summary>
    public Decision<ConsultationEvent> WriteSection(
        ResponseWorkContext work,
        int basedOn,
        Section writtenSection,
        OrganisationId? replaced = null,
        IEnumerable<FindingId>? confirmed = null
    )
    {
        var current = Sections.FirstOrDefault(it => it.Number == writtenSection.Number);
        if (CheckCanWrite(work, current) is { } refusal)
        {
            return refusal;
        }

        var next = AsNextSectionVersion(current, writtenSection);
        var changesContributors = current is not null && !next.Contributors.SequenceEqual(current.Contributors);
        if (changesContributors && !work.By.MayEditFor(Lead))
        {
            return ConsultationRefusals.ContributorsAreTheLeads;
        }

        var conflict = current is null
            ? CheckNewSection(next.Number, basedOn)
            : CheckBasedOnCurrentVersion(current, basedOn);
        var invalid = CheckInput(next, Parties) ?? conflict;
        if (invalid is not null)
        {
            return invalid;
        }

        if (current is not null && IsUnchanged(current, next))
        {
            return Decision.AlreadySo;
        }

        return ValidateCorrectionAndConfirmFindings(
            work.By,
            NewVersionEvents(work.By, next, replaced),
            next,
            confirmed ?? []
        );
    }

    /// <summary>Why the caller cannot write a section, or add one if it is null; null if they can.</summary>
    public Refusal? CheckCanWrite(ResponseWorkContext work, Section? section) =>
        (CheckIsPartyEditor(work.By) ?? work.ClosedRefusal) switch
        {
            { } refusal => refusal,
            _ when AcceptsVerdicts && work.By.MayEditFor(Lead) => null,
            _ when State != ResponseState.Drafting => ConsultationRefusals.NotDrafting,
            _ when section is null => CheckIsLead(work.By),
            _ => CheckIsContributor(work.By, section),
        };

    /// <summary>Writes the version that an amendment makes of a section. Only the text changes.</summary>
    /// <param name="confirmed">The findings in the merged text that the caller confirms.</param>
    public Decision<ConsultationEvent> WriteAmendedSection(
        Caller by,
        Section current,
        Section merged,
        AmendmentAccepted accepted,
        IEnumerable<FindingId> confirmed
    )
    {
        var next = merged with
        {
            Title = current.Title,
            Contributors = current.Contributors,
            Version = current.Version + 1,
            Source = current.Source,
        };
        return CheckInput(merged, Parties)
            ?? ValidateCorrectionAndConfirmFindings(by, [new SectionWritten(next), accepted], merged, confirmed);
    }

    /// <summary>Notes that an organisation knows that its text was replaced.</summary>
    public Decision<ConsultationEvent> AcknowledgeReplacedText(Caller by, OrganisationId organisation, int section) =>
        CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(organisation) => CommonRefusals.NotAnEditor,
            _ => ReplacedTexts.Acknowledge(organisation, section),
        };

    public SectionView ViewOf(int section, string text) =>
        new(Sections[section - 1].Summary, text) { PartyChanges = PartyChangeCount };

    /// <summary>The events of a new version of a section.</summary>
    /// <param name="replaced">The organisation whose text the caller decided to replace; null if there is none.</param>
    private ImmutableArray<ConsultationEvent> NewVersionEvents(Caller by, Section written, OrganisationId? replaced)
    {
        var acknowledged = ReplacedTexts.Acknowledge(by.Organisation, written.Number);
        var notified =
            replaced is { } author && Parties.Contains(author)
                ? ReplacedTexts.Notify(author, written, by.Organisation)
                : [];
        return [new SectionWritten(written), .. acknowledged, .. notified];
    }

    private Section AsNextSectionVersion(Section? current, Section writtenSection) =>
        writtenSection with
        {
            Contributors = writtenSection.Contributors.IsEmpty
                ? current?.Contributors ?? Parties
                : writtenSection.Contributors,
            Version = (current?.Version ?? 0) + 1,
            Source = writtenSection.Source ?? current?.Source,

            // Signatures outlast a new version with the same text, so that must look the same.
            AllowsFootnotes = (current?.Hash == writtenSection.Hash ? current : writtenSection).AllowsFootnotes,
        };

    /// <summary>The same text is a change if it brings back an erased or deleted section.</summary>
    private bool IsUnchanged(Section current, Section next)
    {
        var isInText = IsCurrentSection(current.Number) && !RedactedHashes.Contains(current.Stored);
        return isInText && next.Equals(current with { Version = next.Version });
    }

    private Refusal? CheckNewSection(int number, int basedOn) =>
        basedOn switch
        {
            > 0 => ConsultationRefusals.NoSection,
            _ when number != Sections.Length + 1 => ConsultationRefusals.NotTheNextSection(Sections.Length + 1),
            _ when Sections.Length == MaxSections => ConsultationRefusals.TooManySections,
            _ => null,
        };

    private static Refusal? CheckBasedOnCurrentVersion(Section current, int basedOn) =>
        basedOn switch
        {
            0 => CommonRefusals.AlreadyExists(current.Version),
            _ when basedOn != current.Version => CommonRefusals.StaleVersion(current.Version),
            _ => null,
        };
}
