using System.ComponentModel;
using NetworkBackend.Calendars;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="IActsWhenDue"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierDeadlineMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task Act(this IActsWhenDue grain, CancellationToken cancellation) => grain.RunDueWork(cancellation);
}
