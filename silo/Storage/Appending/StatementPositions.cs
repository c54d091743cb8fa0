using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Silo.Storage.Appending;

internal static class StatementPositions
{
    /// <summary>Replaces the placeholder for the position with that of the event.</summary>
    public static Statement At(this Statement statement, long position) =>
        statement.Values.Contains(EventPosition.OfThisEvent)
            ? statement with
            {
                Values = [.. statement.Values.Select(value => value is EventPosition ? position : value)],
            }
            : statement;
}
