namespace NetworkBackend.StaffTasks;

/// <summary>What another organisation has done.</summary>
public enum TaskEventKind
{
    /// <summary>What the task's type says, such as a comment or an application.</summary>
    Other,

    /// <summary>It said yes, and nothing more.</summary>
    Accepted,

    /// <summary>It said yes, with a comment or a reservation.</summary>
    Commented,

    /// <summary>It said no, or took back its yes.</summary>
    Declined,

    /// <summary>It said no in words to something that is published or scheduled.</summary>
    Objected,

    /// <summary>It changed an activity's time, place, format or state.</summary>
    Changed,

    /// <summary>It changed an activity's title.</summary>
    Renamed,

    /// <summary>It cancelled an activity.</summary>
    Cancelled,
}

/// <summary>One of the things that a task tells of. It never holds what anybody wrote.</summary>
/// <param name="Kind">What was done.</param>
/// <param name="From">The organisation that did it; null if that is not known.</param>
/// <param name="Number">
/// Its number within the item, which gets it an e-mail of its own. Events without a number share one e-mail.
/// </param>
[GenerateSerializer, Immutable, Alias("task-event")]
public sealed partial record TaskEvent(TaskEventKind Kind, OrganisationId? From, int? Number = null);

/// <summary>Why an organisation has a task.</summary>
public enum TaskOrigin
{
    /// <summary>Somebody else has done something, or the server has found something.</summary>
    Elsewhere,

    /// <summary>It follows from what the organisation has just done itself, so it is not e-mailed.</summary>
    OwnStep,

    /// <summary>It is the organisation's own step, and time has passed.</summary>
    Reminder,
}
