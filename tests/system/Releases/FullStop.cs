using System.Globalization;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Tests.Releases;

/// <summary>Whether a release can be in one cluster with this version. Only the migrations say that.</summary>
internal static class FullStop
{
    /// <summary>
    /// The first migration after a release for which all its processes have to stop; null if there is none.
    /// </summary>
    public static async Task<MigrationScript?> After(Release release)
    {
        await using var data = GoldenData.Load(release);
        return After(
            data.Rows("SELECT number FROM schema_script")
                .Select(it => Convert.ToInt32(it[0], CultureInfo.InvariantCulture))
                .ToHashSet()
        );
    }

    /// <summary>The same after the migrations with these numbers.</summary>
    public static MigrationScript? After(IReadOnlySet<int> known)
    {
        var scripts = MigrationScript.LoadEmbedded("postgres");
        var form = scripts.Where(it => known.Contains(it.Number)).Max(it => it.CompatibilityLevel);
        return scripts.FirstOrDefault(it =>
            !known.Contains(it.Number) && (it.NeedsRebuild || it.CompatibilityLevel > form)
        );
    }
}
