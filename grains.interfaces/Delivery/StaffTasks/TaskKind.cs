namespace NetworkBackend.StaffTasks;

/// <summary>Where a task stands at the desk and in e-mails, from first to last.</summary>
public enum TaskGroup
{
    /// <summary>Somebody may come to harm, or come in vain, if it waits.</summary>
    Urgent,

    /// <summary>Another organisation asks for a yes or no.</summary>
    Invitation,

    /// <summary>Anything else that staff have to do.</summary>
    Work,

    /// <summary>It only tells of something, and needs no answer.</summary>
    Notice,
}

/// <summary>The page of the desk on which a task is done.</summary>
public enum TaskPage
{
    /// <summary>The page of the update, joint text, activity, offering or network.</summary>
    Item,

    /// <summary>The recommendations of a report.</summary>
    Recommendations,

    /// <summary>The updates that have what was erased from another one.</summary>
    SimilarUpdates,

    /// <summary>The participants of an activity.</summary>
    Participants,

    /// <summary>Other organisations' items that name the centre.</summary>
    Mentions,

    /// <summary>The activities and offerings that lack a place or an audience.</summary>
    UnclearItems,

    /// <summary>The centre's own details.</summary>
    CentreProfile,

    Hours,

    /// <summary>The sources of imported news.</summary>
    Sources,

    /// <summary>What to check after a restore.</summary>
    Restore,

    Keys,

    /// <summary>The calendar that the centre follows.</summary>
    Calendar,
}

/// <summary>Who can complete a task.</summary>
public enum ClearedBy
{
    /// <summary>Staff, or a program with a key.</summary>
    Anyone,

    /// <summary>Only a person.</summary>
    Person,
}

/// <summary>Who is e-mailed about a task.</summary>
public enum MailedTo
{
    /// <summary>It is shown only at the desk.</summary>
    Nobody,

    /// <summary>
    /// The staff who have turned on notifications. A no is always e-mailed as for <see cref="Centre"/>.
    /// </summary>
    Staff,

    /// <summary>Those staff, or the centre's public address if there are none.</summary>
    Centre,

    /// <summary>
    /// As for <see cref="Staff"/>, but only time causes the task, so its e-mail is called a reminder.
    /// </summary>
    StaffAsReminder,
}

/// <summary>What all tasks of one type have in common. <see cref="TaskKinds"/> lists them.</summary>
/// <param name="Type">One of <see cref="TaskTypes"/>.</param>
/// <param name="Group">Where its tasks are listed.</param>
/// <param name="Page">Where they are done.</param>
/// <param name="ClearedBy">Who can complete them.</param>
/// <param name="MailedTo">Who is e-mailed about them.</param>
[GenerateSerializer, Immutable, Alias("task-kind")]
public sealed partial record TaskKind(
    string Type,
    TaskGroup Group,
    TaskPage Page,
    ClearedBy ClearedBy,
    MailedTo MailedTo
);
