namespace NetworkBackend.Activities;

/// <summary>All changes since a participant signed up, or was last called.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Aspects">What they have touched.</param>
/// <param name="Dates">The dates by which the participant knew the changed days, and those of additional days.</param>
/// <param name="NewStarts">When the moved and the additional days begin.</param>
/// <param name="AreAll">True if no coming day is as it was.</param>
[GenerateSerializer, Immutable, Alias("untold-change")]
public sealed partial record UntoldChange(
    RegistrationId Id,
    ScheduleAspects Aspects,
    ImmutableArray<DateOnly> Dates,
    ImmutableArray<DateTimeOffset> NewStarts,
    bool AreAll
)
{
    /// <summary>True if the only news is that these days take place after all.</summary>
    [Id(0)]
    public bool IsRestoration { get; init; }

    /// <summary>True if it is a cancellation that was undone on the same day, before any call was recorded.</summary>
    [Id(1)]
    public bool IsUndone { get; init; }

    /// <summary>True if all its dates, old and new, are over, so that nobody needs to hear of it.</summary>
    [Id(2)]
    public bool IsOver { get; init; }
}

/// <summary>A call that an organiser has recorded, and can undo.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Kinds">What the call has settled.</param>
/// <param name="Change">The changes that it was about; null for none.</param>
/// <param name="Messages">The <see cref="SentMessageView.Number"/> of each message that it was about.</param>
[GenerateSerializer, Immutable, Alias("completed-call")]
public sealed partial record CompletedCall(
    RegistrationId Id,
    ImmutableArray<FollowUpKind> Kinds,
    UntoldChange? Change,
    ImmutableArray<int> Messages
);

/// <summary>What calls to an activity's participants are about.</summary>
/// <param name="Changes">The changes that no call has passed on. E-mails do not count.</param>
/// <param name="Calls">The calls since the last change or message, oldest first.</param>
[GenerateSerializer, Immutable, Alias("call-log")]
public sealed partial record CallLog(ImmutableArray<UntoldChange> Changes, ImmutableArray<CompletedCall> Calls)
{
    /// <summary>No changes and no calls.</summary>
    public static CallLog Empty { get; } = new(Changes: [], Calls: []);
}

/// <summary>The request to put a participant back on the list of calls.</summary>
/// <param name="Id">The registration.</param>
[GenerateSerializer, Immutable, Alias("call-reversal")]
public sealed partial record CallReversal(RegistrationId Id);
