using System.Diagnostics;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Adds SQL to traces, as PostgreSQL's driver does by itself. The values of parameters are left out.</summary>
internal static class SqliteTracing
{
    /// <summary>The name of the activity source.</summary>
    public const string Name = "NetworkBackend.Sqlite";

    private static readonly ActivitySource source = new(Name);

    /// <summary>Starts one span for statements that run together; null unless the parent is sampled.</summary>
    public static Activity? StartSpan(Activity? parent, IEnumerable<string> statements)
    {
        if (parent is not { Recorded: true })
        {
            return null;
        }

        var span = source.StartActivity("sqlite", ActivityKind.Client, parent.Context);
        span?.SetTag("db.system.name", "sqlite");
        span?.SetTag("db.query.text", string.Join(";\n", statements.Distinct()));
        return span;
    }
}
