using System.Globalization;
using NetworkBackend.Restores;

namespace NetworkBackend.Shared.Removals;

/// <summary>Names a hidden part in its task. The words stay in the item's history, where erasures reach them.</summary>
/// <param name="Version">The last version of the item that showed it.</param>
internal sealed record HiddenPartKey(string Key, long Version)
{
    /// <summary>The column <c>detail</c> of its task.</summary>
    public string TaskDetail => string.Create(CultureInfo.InvariantCulture, $"{Key}@{Version}");

    /// <summary>Null for the task of a field that was erased.</summary>
    public static HiddenPartKey? Parse(string taskDetail) =>
        taskDetail.Split('@') is [var key, var version]
            ? new(key, long.Parse(version, CultureInfo.InvariantCulture))
            : null;

    /// <summary>Ends the tasks about earlier hidings of a part.</summary>
    public static Statement EndTasksStatement(string stream, string key) =>
        Statement.Of($"DELETE FROM restore_task WHERE stream = {stream} AND detail LIKE {$"{key}@%"}");

    /// <inheritdoc cref="RemovalRows.StaffTaskStatement"/>
    public Statement TaskStatement(OrganisationId? organisation, string stream) =>
        RemovalRows.StaffTaskStatement(organisation, RestoreTaskTypes.Texts, stream, TaskDetail);
}
