using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>One of the amendments into which an edit was split, with its text to store.</summary>
internal sealed record EditPart(int Section, ProposedAmendment Amendment, StoredText Text)
{
    public static EditPart Of(int section, ProposedAmendment amendment) =>
        new(section, amendment, StoredTextFactory.ToSalted(amendment.Text));

    public bool IsRepeatOf(AmendmentView earlier) => earlier.Section == Section && earlier.Amendment == Amendment;

    public bool HasRangeOf(OpenAmendment other) =>
        (other.Section, other.BasedOn, other.From, other.To)
        == (Section, Amendment.BasedOn, Amendment.From, Amendment.To);

    public OpenAmendment ToOpenAmendment(int firstOfEdit) =>
        new(Id: 0, Section, Amendment.BasedOn, Amendment.From, Amendment.To, Text.Hash) { FirstOfEdit = firstOfEdit };
}
