using System.ComponentModel;
using NetworkBackend.Journals;

/// <summary>Keeps source compiling that calls methods which <see cref="ITells"/> had in earlier releases.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierOutboxMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<bool> Tell(this ITells grain, CancellationToken cancellation) =>
        grain.DispatchOutbox(cancellation);
}
