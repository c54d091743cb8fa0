namespace NetworkBackend.Activities;

/// <summary>
/// The link with which volunteers at the door record who comes to one activity. It gives no other access.
/// </summary>
/// <param name="Code">The secret code in it.</param>
/// <param name="Until">
/// When it ends; null while the activity is postponed or cancelled. It works again on a new date.
/// </param>
[GenerateSerializer, Immutable, Alias("door-link")]
public sealed partial record CheckInLink(string Code, DateTimeOffset? Until)
{
    /// <summary>Omits the code, so that logs never contain it.</summary>
    public override string ToString() => $"CheckInLink {{ Until = {Until} }}";
}

/// <summary>What people at the door see.</summary>
/// <param name="Activity">The activity, as everybody sees it.</param>
/// <param name="IsOpen">True from three hours before the beginning. There are no names before.</param>
/// <param name="People">Those who come to the door or wait for a seat.</param>
[GenerateSerializer, Immutable, Alias("door-view")]
public sealed partial record CheckInList(ActivityView Activity, bool IsOpen, ImmutableArray<CheckInParticipant> People)
{
    /// <summary>How many people have come, guests included.</summary>
    [Id(0)]
    public int Arrived { get; init; }

    /// <summary>How many people have a seat or an offer of one, guests included.</summary>
    [Id(1)]
    public int Expected { get; init; }

    /// <summary>True while recorded attendance can be reverted.</summary>
    [Id(2)]
    public bool AllowsUndo { get; init; }
}

/// <summary>A participant, as people at the door see them.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Name">The name; null if it was erased.</param>
/// <param name="Party">The number of people.</param>
[GenerateSerializer, Immutable, Alias("door-person")]
public sealed partial record CheckInParticipant(RegistrationId Id, string? Name, int Party, RegistrationState State);
