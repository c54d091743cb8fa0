namespace NetworkBackend.Consultations;

/// <summary>
/// What differs between a text that follows a plan and one that its lead finishes. It is derived and never stored.
/// Stored events are replayed under it, so a changed value can change who has signed a submitted text.
/// </summary>
internal sealed record JointTextRules
{
    private static readonly JointTextRules planned = new()
    {
        HasAutomaticStops = true,
        ContinuesAfterDeadline = false,
        CanFinishWhileSigning = false,
        CanCorrectWhileSigning = false,
        CorrectionLapsesEveryAnswer = false,
        ErasureLapsesAnswers = false,
        NamesNonSigners = NonSignerNaming.WithQuorum,
        PrintsAbstentionAsDissent = false,
        SenderMustSign = false,
        SignersReplaceSender = false,
    };

    private static readonly JointTextRules finishedByLead = new()
    {
        HasAutomaticStops = false,
        ContinuesAfterDeadline = true,
        CanFinishWhileSigning = true,
        CanCorrectWhileSigning = true,
        CorrectionLapsesEveryAnswer = true,
        ErasureLapsesAnswers = true,
        NamesNonSigners = NonSignerNaming.Always,
        PrintsAbstentionAsDissent = true,
        SenderMustSign = true,
        SignersReplaceSender = true,
    };

    /// <summary>True if the clock freezes the text, and ends the comments and the sign-off.</summary>
    public required bool HasAutomaticStops { get; init; }

    /// <summary>True if the work goes on after the deadline has closed the consultation.</summary>
    public required bool ContinuesAfterDeadline { get; init; }

    /// <summary>True if the quorum rule applies whenever the lead finishes, so that no sign-off has to end.</summary>
    public required bool CanFinishWhileSigning { get; init; }

    /// <summary>True if the text is discussed and corrected while the parties answer, and needs no freezing.</summary>
    public required bool CanCorrectWhileSigning { get; init; }

    /// <summary>True if a refusal to sign lapses with a correction too. A signature always does.</summary>
    public required bool CorrectionLapsesEveryAnswer { get; init; }

    /// <summary>True if answers lapse when abandoned work resumes with an erased section.</summary>
    public required bool ErasureLapsesAnswers { get; init; }

    public required NonSignerNaming NamesNonSigners { get; init; }

    /// <summary>True if an abstention is printed as a dissent without a statement.</summary>
    public required bool PrintsAbstentionAsDissent { get; init; }

    /// <summary>
    /// True if neither the letter nor its announcement goes out in the name of a lead that has not signed.
    /// </summary>
    public required bool SenderMustSign { get; init; }

    /// <summary>True if the signers stand at the head of a letter that must not name its lead.</summary>
    public required bool SignersReplaceSender { get; init; }

    public static JointTextRules Of(bool leadFinishes, JointTextKind kind)
    {
        var rules = leadFinishes ? finishedByLead : planned;
        if (kind != JointTextKind.OpEd)
        {
            return rules;
        }

        // The deadline of an op-ed is only its authors' aim, and a newspaper prints only their names.
        return rules with
        {
            HasAutomaticStops = false,
            NamesNonSigners = NonSignerNaming.Never,
            SenderMustSign = true,
        };
    }
}

/// <summary>When the final text names the parties that answered without signing.</summary>
internal enum NonSignerNaming
{
    Never,

    /// <summary>Not if the quorum is missed, and the text goes out for its signers only.</summary>
    WithQuorum,

    /// <summary>
    /// A lead that finishes the text must not be able to hide a party's refusal to sign by choosing a high quorum.
    /// </summary>
    Always,
}
