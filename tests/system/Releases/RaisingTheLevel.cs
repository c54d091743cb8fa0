using System.Globalization;
using System.Text.Json.Nodes;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Tests.Releases;

/// <summary>Releases of one compatibility level can share a cluster, so they must store and send the same.</summary>
/// <remarks>
/// <para>A new level needs a full stop (docs/design/storage.md#two-releases-at-once).</para>
/// <para>Rejected alternative: New features that stay off until all servers are upgraded. The code would need both the
/// old and the new behaviour of each changed rule, and the read model would have to be rebuilt while writes continue.
/// An installation with one server would still have downtime.</para>
/// <para>Rejected alternative: Orleans' interface versions (<c>[Version]</c>). They route a call to a compatible silo,
/// but do not make the values in calls, stored events or table rows compatible.</para>
/// <para>Rejected alternative: Two clusters on one database. Each grain would be active in both clusters, and the two
/// instances' writes would conflict.</para>
/// </remarks>
[Collection("releases")]
public class RaisingTheLevel
{
    private static Release Last => Release.Last;

    [Fact]
    public async Task changed_events_contracts_or_search_terms_need_a_higher_compatibility_level()
    {
        var level = await NumberIn(Last, "SELECT max(form) FROM schema_script");
        var changed = await StoredFormsChangedSince(Last);
        if (Differs(Last.Contracts, WireContract.Text()))
        {
            changed.Add("grain contracts");
        }

        Assert.True(
            changed.Count == 0 || Migrations.Form > level,
            $"The {string.Join(" and ", changed)} differ from {Last.Version}. Raise Migrations.Form, "
                + $"and add a migration that begins with \"-- form {level + 1}\"."
        );
    }

    [Theory, InlineData("sqlite"), InlineData("postgres")]
    public void the_highest_compatibility_level_in_the_migrations_equals_the_servers_level(string dialect) =>
        Assert.Equal(Migrations.Form, MigrationScript.LoadEmbedded(dialect).Max(it => it.CompatibilityLevel));

    [Fact]
    public async Task a_patch_release_has_no_migration_requiring_a_full_cluster_stop()
    {
        var isPatch = Version.Parse(Last.Version).ToString(2) == Version.Parse(Release.Current.Version).ToString(2);
        var stop = await FullStop.After(Last);

        Assert.False(isPatch && stop is not null, $"The migration {stop?.Name} belongs in a feature release.");
    }

    [Fact]
    public async Task changes_to_events_and_search_terms_are_detected_since_0_3_0() =>
        Assert.Equal(["events", "search terms"], await StoredFormsChangedSince(new("0.3.0")));

    [Fact]
    public void the_recorded_shape_of_an_event_includes_unset_fields_and_all_enum_values() =>
        Assert.Equal(
            """{"Note":"String","Kind":["Unspecified | Utc | Local"]}""",
            EventForms.Of(typeof(Example)).ToJsonString()
        );

    [Fact]
    public void the_serialised_event_shapes_equal_the_shapes_in_the_code() =>
        Assert.True(JsonNode.DeepEquals(EventForms.Now(), JsonNode.Parse(EventForms.Text())));

    private static async Task<List<string>> StoredFormsChangedSince(Release release)
    {
        List<string> changed = [];
        if (HaveEventsChanged(release))
        {
            changed.Add("events");
        }

        if (await NumberIn(release, "SELECT value FROM installation WHERE name = 'search-form'") != SearchTerms.Form)
        {
            changed.Add("search terms");
        }

        return changed;
    }

    private static bool HaveEventsChanged(Release release)
    {
        if (File.Exists(release.EventForms) && Differs(release.EventForms, EventForms.Text()))
        {
            return true;
        }

        return Differs(release.Events, RememberingEveryEvent.Text());
    }

    private static bool Differs(string goldenFile, string now) =>
        !JsonNode.DeepEquals(JsonNode.Parse(File.ReadAllText(goldenFile)), JsonNode.Parse(now));

    private static async Task<int> NumberIn(Release release, string query)
    {
        await using var data = GoldenData.Load(release);
        return Convert.ToInt32(data.Rows(query).Single()[0], CultureInfo.InvariantCulture);
    }

    internal sealed record Example(string Note)
    {
        public DateTimeKind? Kind { get; init; }

        public bool HasKind => Kind is not null;
    }
}
