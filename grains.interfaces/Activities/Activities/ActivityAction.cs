namespace NetworkBackend.Activities;

/// <summary>Something that a caller can do with an activity. A request can still be refused for its content.</summary>
public enum ActivityAction
{
    /// <summary>Correct its texts, read its participants, write minutes and ask for an evaluation.</summary>
    Organise,

    /// <summary>Change more than its texts, such as its days and seats.</summary>
    Replan,

    /// <summary>Propose dates, and choose one.</summary>
    ProposeDates,

    /// <summary>Say which of the proposed dates suit the caller's organisation.</summary>
    AnswerDates,

    /// <summary>Accept the invitation to co-organise.</summary>
    Accept,

    /// <summary>Decline the invitation, or stop co-organising.</summary>
    Leave,

    /// <summary>Publish the draft. Times that are missing come in the same request.</summary>
    Publish,

    OpenSignUp,

    /// <summary>Enter the hours, without which nobody can be signed up.</summary>
    EnterHours,

    Cancel,

    Postpone,

    /// <summary>Undo a cancellation or postponement, and keep the dates.</summary>
    Resume,

    /// <summary>Register somebody by name.</summary>
    AddParticipant,

    /// <summary>Send a message to the participants.</summary>
    SendMessage,

    /// <summary>Make a link for volunteers at the door.</summary>
    MakeDoorLink,

    /// <summary>Mark it as held, record its head count and publish its report.</summary>
    Report,

    /// <summary>Copy it to another day, with the same length.</summary>
    Copy,

    /// <summary>Take an invitation back, or remove an organiser.</summary>
    RemoveOrganiser,
}
