namespace NetworkBackend.Activities;

/// <summary>Something that a caller can do with a registration.</summary>
public enum RegistrationAction
{
    /// <summary>Accept the offered seats.</summary>
    AcceptOffer,

    /// <summary>Confirm the registration after a change of format or schedule.</summary>
    Confirm,

    /// <summary>Ask for the other attendance mode.</summary>
    SwitchMode,

    /// <summary>Change the number of people.</summary>
    Resize,

    Cancel,

    /// <summary>Record attendance.</summary>
    CheckIn,

    /// <summary>Revert the recorded attendance.</summary>
    UndoCheckIn,
}

/// <summary>Asks what a caller can do with some registrations.</summary>
/// <param name="Registrations">Their ids.</param>
/// <param name="Day">The day of a course to record attendance for; null for the current one.</param>
[GenerateSerializer, Immutable, Alias("participant-actions-query")]
public sealed partial record ParticipantActionsQuery(
    ImmutableArray<RegistrationId> Registrations,
    DateOnly? Day = null
);

/// <summary>What a caller can do with one registration now.</summary>
/// <param name="Actions">The allowed actions.</param>
[GenerateSerializer, Immutable, Alias("registration-actions")]
public sealed partial record RegistrationActions(RegistrationId Id, ImmutableArray<RegistrationAction> Actions);

/// <summary>What a caller can do with participants now.</summary>
/// <param name="Registrations">Those of the requested registrations that the caller may manage.</param>
/// <param name="ChecksInAddedPeople">True if <see cref="ParticipantAddition.HasCome"/> records attendance now.</param>
[GenerateSerializer, Immutable, Alias("participant-actions")]
public sealed partial record ParticipantActions(
    ImmutableArray<RegistrationActions> Registrations,
    bool ChecksInAddedPeople
)
{
    /// <summary>Returns the allowed actions by registration.</summary>
    public ILookup<RegistrationId, RegistrationAction> ByRegistration() =>
        Registrations
            .SelectMany(it => it.Actions, (registration, action) => (registration.Id, Action: action))
            .ToLookup(it => it.Id, it => it.Action);
}
