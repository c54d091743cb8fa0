using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>
/// Parties sign the title, issuer and reference with the text. The authors of an op-ed can erase its title.
/// </summary>
internal sealed partial record Consultation
{
    public bool IsTitleErased { get; init; }

    /// <summary>Refuses a verdict from a page that was opened before the title, issuer or reference changed.</summary>
    public Refusal? CheckHeadlineUnchanged(GivenVerdict verdict)
    {
        var isCurrent =
            (verdict.Title ?? Profile.Title) == Profile.Title
            && (verdict.Issuer ?? Profile.Issuer) == Profile.Issuer
            && (verdict.Reference is null || !ReplacesPrintedReference(verdict.Reference, Profile.Reference));
        return isCurrent ? null : ConsultationRefusals.HeadlineChangedSinceRead();
    }

    /// <param name="redaction">The request.</param>
    /// <param name="texts">
    /// The hashes of all texts that it concerns. For the headline, that is the submitted file.
    /// </param>
    public Decision<ConsultationEvent> RedactResponseTextOrTitle(
        Caller by,
        ResponseRedaction redaction,
        ImmutableArray<string> texts
    )
    {
        var unerased = texts.RemoveAll(Response.RedactedHashes.Contains);
        Decision<ConsultationEvent> decision = Response.CheckCanRedact(by) switch
        {
            { } refusal => refusal,
            _ when redaction.Part != ResponsePart.Title => Response.Redact(by, redaction, texts),
            _ when !IsOpEd => ConsultationRefusals.NoSuchText,
            _ when Response.State != ResponseState.Submitted => ConsultationRefusals.TextStillStands,
            _ => EraseTitle(unerased, redaction.Reason),
        };
        return decision
            .WithFallbackRefusal(CommandTextFields.RedactionReason.Check(redaction.Reason))
            .Erasing(unerased);
    }

    /// <summary>
    /// A restore can repeat this on an op-ed that is not printed yet, which then needs a new headline.
    /// </summary>
    public Decision<ConsultationEvent> EraseTitle(ImmutableArray<string> texts, string reason)
    {
        if (IsTitleErased)
        {
            return Decision.AlreadySo;
        }

        return ImmutableArray.Create<ConsultationEvent>(
            ProfileChangedEvent(Profile with { Title = ErasedTexts.Untitled }),
            new ResponseRedacted(ResponsePart.Title, Number: null, Version: null, Centre: null, texts, reason)
        );
    }

    /// <summary>
    /// An event of its own, so that the changes that earlier releases recorded leave their verdicts valid.
    /// </summary>
    private ImmutableArray<ConsultationEvent> WithVerdictsLapsedIfHeadlineChanged(ConsultationChanged change)
    {
        var isAnotherLetter =
            change.Profile.Title != Profile.Title
            || change.Profile.Issuer != Profile.Issuer
            || ReplacesPrintedReference(Profile.Reference, change.Profile.Reference);
        return isAnotherLetter ? [change, .. Response.LapseVerdictsOnHeadlineChange()] : [change];
    }

    private static (string Title, string Issuer, string? Reference) TitleIssuerAndReferenceOf(
        ConsultationProfile profile
    ) => (profile.Title, profile.Issuer, profile.Reference);

    /// <summary>
    /// Filling in a forgotten reference replaces nothing that the parties have read. An op-ed prints none.
    /// </summary>
    private bool ReplacesPrintedReference(string? before, string? after)
    {
        var wasPrinted = !IsOpEd && !string.IsNullOrWhiteSpace(before);
        return wasPrinted && after != before;
    }
}
