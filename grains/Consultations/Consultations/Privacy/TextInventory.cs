namespace NetworkBackend.Consultations;

/// <summary>
/// All texts that a joint response has ever had: the parts that they form, and what an erasure takes.
/// </summary>
/// <remarks>
/// When staff search their organisation's joint texts, such as consultation responses, the server reads the history of
/// every one. It uses no search index, because an index would be one more copy to erase. The search therefore gets
/// slower as the organisation takes part in more joint texts.
/// </remarks>
internal sealed class TextInventory(JointResponse response, ImmutableArray<RecordedText> texts)
{
    /// <summary>The texts that a party's staff may search, by part. The file only repeats other parts.</summary>
    public ILookup<TextPart, RecordedText> SearchablePartsFor(Caller by) =>
        texts.Where(it => it.Role != TextRole.File && MaySearch(by, it)).ToLookup(PartOf);

    /// <summary>The request that erases a part; null if it would be refused.</summary>
    public ResponseRedaction? RedactionFor(TextPart part, RecordedText text, Caller by)
    {
        if (text.RedactablePart is not { } namedPart)
        {
            return null;
        }

        var version = part.Kind == TextPartKind.Section ? text.SectionVersion : null;
        ResponseRedaction redaction = new(namedPart, part.Number, version, part.Party, Reason: "")
        {
            KeepsLastStatement = part.Kind == TextPartKind.EarlierStatements,
        };
        return response.Redact(by, redaction, [text.Hash]).Refusal is null ? redaction : null;
    }

    /// <summary>The hashes of the texts that a redaction names and of their copies, including erased ones.</summary>
    public ImmutableArray<string> HashesErasedBy(ResponseRedaction redaction)
    {
        var namedTexts = texts.Where(it => IsNamedByRedaction(it, redaction));
        var files = texts.Where(it => it.Role == TextRole.File && AffectsSubmittedFile(redaction));
        return [.. namedTexts.Concat(files).Select(it => it.Hash).Union(AmendmentsErasedWith(redaction))];
    }

    private bool IsNamedByRedaction(RecordedText text, ResponseRedaction redaction)
    {
        if (text.RedactablePart != redaction.Part)
        {
            return false;
        }

        return text.Role switch
        {
            TextRole.Section => text.PartNumber == redaction.Number && IsNamedVersion(text, redaction),
            TextRole.Comment or TextRole.Amendment => text.PartNumber == redaction.Number,
            TextRole.Statement => text.StatementAuthor == redaction.Centre && !IsKeptStatement(text, redaction),
            TextRole.Contact => text.Hash == response.CurrentContact,
            _ => true,
        };
    }

    private bool IsNamedVersion(RecordedText text, ResponseRedaction redaction) =>
        redaction.Version is { } version
            ? text.SectionVersion == version
            : !IsLastVersion(text.PartNumber, text.SectionVersion);

    private bool IsKeptStatement(RecordedText text, ResponseRedaction redaction) =>
        LastVerdictWith(text) is { } verdict && (redaction.KeepsLastStatement || response.IsVerdictInForce(verdict));

    private bool AffectsSubmittedFile(ResponseRedaction redaction) =>
        redaction.Part switch
        {
            ResponsePart.Title => true,
            ResponsePart.Verdict => !redaction.KeepsLastStatement,
            ResponsePart.Section => IsLastVersion(redaction.Number, redaction.Version),
            _ => false,
        };

    /// <summary>An amendment repeats the text of its section.</summary>
    private IEnumerable<string> AmendmentsErasedWith(ResponseRedaction redaction)
    {
        if (redaction.Part != ResponsePart.Section)
        {
            return [];
        }

        var proposals = texts
            .Select(it => it.ProposingAmendment)
            .OfType<OpenAmendment>()
            .Where(it => it.Section == redaction.Number);
        var erased = proposals.Where(it => IsErasedWithSection(it, redaction)).Select(it => (int?)it.Id).ToHashSet();
        var hashes = texts
            .Where(it => it.Role == TextRole.Amendment && erased.Contains(it.PartNumber))
            .Select(it => it.Hash);

        // Early releases stored equal texts once, so an amendment can be the very text of a section that stays.
        return hashes.Except(texts.Where(it => it.Role != TextRole.Amendment).Select(it => it.Hash));
    }

    /// <summary>
    /// The last version takes every amendment. The earlier ones leave those that the lead must still decide.
    /// </summary>
    private bool IsErasedWithSection(OpenAmendment amendment, ResponseRedaction redaction)
    {
        if (redaction.Version is not null)
        {
            return IsLastVersion(redaction.Number, redaction.Version);
        }

        var isOpen = response.Amendments.Open.Any(it => it.Id == amendment.Id);
        return !isOpen && !IsLastVersion(amendment.Section, amendment.BasedOn);
    }

    /// <summary>
    /// No page shows a replaced statement, so only its author and the lead, which can erase it, find it.
    /// </summary>
    private bool MaySearch(Caller by, RecordedText text)
    {
        if (text.Role != TextRole.Statement || text.StatementAuthor == by.Organisation)
        {
            return true;
        }

        var isReplaced = LastVerdictWith(text) is null;
        return !isReplaced || response.CheckCanRedact(by) is null;
    }

    private TextPart PartOf(RecordedText text) => new(KindOf(text), text.PartNumber, text.StatementAuthor);

    private TextPartKind KindOf(RecordedText text) =>
        text.Role switch
        {
            TextRole.Section when IsLastVersion(text.PartNumber, text.SectionVersion) => TextPartKind.Section,
            TextRole.Section => TextPartKind.EarlierVersions,
            TextRole.Statement when LastVerdictWith(text) is null => TextPartKind.EarlierStatements,
            TextRole.Statement => TextPartKind.Statement,
            TextRole.Comment => TextPartKind.Comment,
            TextRole.Amendment => TextPartKind.Amendment,
            TextRole.Reason => TextPartKind.Reasons,
            TextRole.Contact => TextPartKind.Contact,
            TextRole.Receipt => TextPartKind.Receipt,
            _ => throw new InvalidOperationException($"{text.Role} is no part of its own"),
        };

    private bool IsLastVersion(int? section, int? version) =>
        response.Sections.Any(it => it.Number == section && it.Version == version);

    private CentreVerdict? LastVerdictWith(RecordedText statement) =>
        response.Verdicts.FirstOrDefault(it => it.Centre == statement.StatementAuthor && it.TextHash == statement.Hash);
}
