namespace NetworkBackend.Tests.Restores;

/// <summary>A running clock that somebody can set. It begins on an ordinary day at nine in Norway.</summary>
internal sealed class JumpingClock : TimeProvider
{
    private TimeSpan _shift = TestClock.OrdinaryDay - TestClock.Now;

    public void Jump(TimeSpan by) => _shift += by;

    public override DateTimeOffset GetUtcNow() => TestClock.Now + _shift;
}
