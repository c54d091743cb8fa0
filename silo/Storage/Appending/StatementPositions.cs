namespace NetworkBackend.Silo.Storage.Appending;

internal static class StatementPositions
{
    /// <summary>Replaces the placeholder for the position with that of the event.</summary>
    public static Statement WithEventPosition(this Statement statement, long position)
    {
        if (!statement.Values.Contains(EventPosition.OfThisEvent))
        {
            return statement;
        }

        return statement with
        {
            Values = [.. statement.Values.Select(value => value is EventPosition ? position : value)],
        };
    }
}
