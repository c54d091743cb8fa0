namespace NetworkBackend.Consultations;

/// <summary>
/// How a text names its parties. It is derived and never stored. A text that ended under the timetable of a release
/// before 0.15.0 keeps that release's rules, so that it reads as it did. Stored events are replayed under them, so a
/// changed value can change who has signed a submitted text.
/// </summary>
internal sealed record JointTextRules
{
    private static readonly JointTextRules endedUnderTimetable = new()
    {
        CorrectionLapsesEveryAnswer = false,
        ErasureLapsesAnswers = false,
        NamesNonSigners = NonSignerNaming.WithQuorum,
        PrintsAbstentionAsDissent = false,
        SenderMustSign = false,
        SignersReplaceSender = false,
    };

    private static readonly JointTextRules current = new()
    {
        CorrectionLapsesEveryAnswer = true,
        ErasureLapsesAnswers = true,
        NamesNonSigners = NonSignerNaming.Always,
        PrintsAbstentionAsDissent = true,
        SenderMustSign = true,
        SignersReplaceSender = true,
    };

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
        var rules = leadFinishes ? current : endedUnderTimetable;
        if (kind != JointTextKind.OpEd)
        {
            return rules;
        }

        // A newspaper prints only the names of an op-ed's authors.
        return rules with
        {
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
