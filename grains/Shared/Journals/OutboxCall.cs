namespace NetworkBackend.Shared.Journals;

/// <summary>An outbox message without content, which has the sweeper call <c>DispatchOutbox</c> on a grain.</summary>
internal static class OutboxCall
{
    /// <summary>The message belongs to no event of that grain, so the time takes the place of a version.</summary>
    public static Statement EnqueueStatement(IAddressable grain, DateTimeOffset now) =>
        EnqueueStatement(grain.GetGrainId().ToString(), now);

    /// <summary>The same for the grain of a stream.</summary>
    public static Statement EnqueueStatement(string stream, DateTimeOffset now) =>
        Statement.Of(
            $"""
            INSERT INTO untold (stream, version, message, at)
            VALUES ({stream}, {now.UtcTicks}, {"{}"}, {now}) ON CONFLICT DO NOTHING
            """
        );
}
