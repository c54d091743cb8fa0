namespace NetworkBackend.OpeningHours;

/// <summary>A day's opening hours as the public may be told them.</summary>
/// <param name="Hours">The hours. They are uncertain unless people can walk in, or the centre is closed.</param>
/// <param name="IsSpecial">True if the day differs from other weeks.</param>
[GenerateSerializer, Immutable, Alias("stated-day")]
public sealed partial record StatedDay(OpeningDay Hours, bool IsSpecial)
{
    /// <summary>True if the centre is certainly closed all day.</summary>
    public bool IsClosed => Hours is { Openings.IsEmpty: true, IsUncertain: false };
}
