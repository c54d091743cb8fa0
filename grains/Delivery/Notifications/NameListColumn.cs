namespace NetworkBackend.Notifications;

/// <summary>Stores a list of names in one column, separated by line feeds.</summary>
internal static class NameListColumn
{
    public static string Join(IEnumerable<string> names) => string.Join('\n', names.Order(StringComparer.Ordinal));

    public static string[] Split(string column) => column.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
