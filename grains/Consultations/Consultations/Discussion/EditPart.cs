using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>An amendment to propose, with its salted texts. An edit has one for each changed paragraph.</summary>
internal sealed record EditPart(int Section, ProposedAmendment Amendment, StoredText Text)
{
    /// <summary>Each part stores its own, so that erasing one amendment leaves the others whole.</summary>
    public StoredText? Explanation { get; private init; }

    /// <param name="explanation">Normalised; null for none.</param>
    public static EditPart Of(int section, ProposedAmendment amendment, string? explanation = null) =>
        new(section, amendment, StoredTextFactory.ToSalted(amendment.Text))
        {
            Explanation = explanation is null ? null : StoredTextFactory.ToSalted(explanation),
        };

    public bool IsRepeatOf(AmendmentView earlier) => earlier.Section == Section && earlier.Amendment == Amendment;

    public bool HasRangeOf(OpenAmendment other) =>
        (other.Section, other.BasedOn, other.From, other.To)
        == (Section, Amendment.BasedOn, Amendment.From, Amendment.To);

    public OpenAmendment ToOpenAmendment(int? firstOfEdit) =>
        new(Id: 0, Section, Amendment.BasedOn, Amendment.From, Amendment.To, Text.Hash) { FirstOfEdit = firstOfEdit };
}
