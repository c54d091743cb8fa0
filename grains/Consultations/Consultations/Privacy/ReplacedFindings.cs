using NetworkBackend.Formats.PersonalDataDetector;

namespace NetworkBackend.Consultations;

/// <summary>The findings of the section or statement that a new text replaces. Pure.</summary>
/// <remarks>
/// They come from a new scan of that text. The stored ones hold no words, and an earlier release may have found fewer.
/// </remarks>
internal sealed class ReplacedFindings
{
    private readonly KnownPassages _all = new();
    private readonly KnownPassages _confirmed = new();

    public ReplacedFindings(ImmutableArray<Finding> findings, ImmutableHashSet<FindingId> confirmed)
    {
        foreach (var finding in findings)
        {
            _all.Add(finding.CanonicalForm, finding.Mentions);
            if (confirmed.Contains(ResponseFindings.IdOf(finding)))
            {
                _confirmed.Add(finding.CanonicalForm, finding.Mentions);
            }
        }
    }

    /// <summary>For a text that replaces nothing.</summary>
    public static ReplacedFindings None { get; } = new(findings: [], confirmed: []);

    /// <summary>The new text's findings, as they are stored.</summary>
    public ImmutableArray<KnownFinding> Compare(ImmutableArray<Finding> findings) =>
        [
            .. findings.Select(it => new KnownFinding(ResponseFindings.IdOf(it), it.Kind)
            {
                IsCarriedOver = _all.Contains(it.CanonicalForm, it.Mentions),
                InheritsConfirmation = HasConfirmationFor(it),
            }),
        ];

    public bool HasConfirmationFor(Finding finding) => _confirmed.Contains(finding.CanonicalForm, finding.Mentions);
}
