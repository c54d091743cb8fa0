namespace NetworkBackend.Consultations;

/// <summary>Something that a caller can do with a joint text.</summary>
public enum ResponseAction
{
    /// <summary>Write or correct at least one section.</summary>
    WriteSection,

    AddSection,

    /// <summary>Move and delete sections, and bring them back.</summary>
    ArrangeSections,

    /// <summary>Comment, and propose amendments.</summary>
    Discuss,

    /// <summary>Accept or reject at least one open amendment.</summary>
    DecideAmendment,

    /// <summary>Propose an own open amendment again, if it collides.</summary>
    RenewAmendment,

    /// <summary>Confirm at least one finding of possible personal data.</summary>
    ConfirmFinding,

    /// <summary>Ask the parties for their verdicts.</summary>
    BeginSigning,

    /// <summary>Give or change the own verdict.</summary>
    GiveVerdict,

    /// <summary>Open the text again. If its file is fixed, this only discards the file.</summary>
    Reopen,

    /// <summary>Give up the text.</summary>
    Abandon,

    /// <summary>Make the final file.</summary>
    Submit,

    /// <summary>Record the receipt and the outcome.</summary>
    ChangeSubmission,

    AddParty,

    /// <summary>Make another party the lead.</summary>
    HandOver,

    /// <summary>Choose who speaks at the oral hearing.</summary>
    ChooseSpeakers,

    /// <summary>Leave the text.</summary>
    Leave,

    /// <summary>Erase texts.</summary>
    Redact,

    /// <summary>Confirm that the fixed file was sent, which publishes it.</summary>
    ConfirmSending,

    /// <summary>Set, change or remove the reply date.</summary>
    SetReplyDate,

    /// <summary>Reply that the own organisation has nothing to add to the draft.</summary>
    ReplyNothingToAdd,
}
