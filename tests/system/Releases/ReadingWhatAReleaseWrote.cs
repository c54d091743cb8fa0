using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Backups;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// The program of this build on the data of each release. What was answered then is answered now; more may be.
/// </summary>
[Collection("releases")]
public class ReadingWhatAReleaseWrote
{
    public static TheoryData<string> Versions => Release.Versions;

    public static TheoryData<string, string> Variants => OtherData(Release.All);

    /// <summary>
    /// The oldest data passes every migration, and the newest has every feature. A short run reads the releases between
    /// them only on PostgreSQL.
    /// </summary>
    public static TheoryData<string> VersionsOnSqlite =>
        Trials.AreLong ? Versions : [Release.All[0].Version, Release.All[^1].Version];

    [Theory, MemberData(nameof(VersionsOnSqlite))]
    public async Task a_releases_golden_data_verifies_and_gives_the_recorded_responses(string version)
    {
        await using var data = GoldenData.Load(new(version));
        Assert.NotEmpty(data.Rows("SELECT name FROM grain_state WHERE payload IS NOT NULL"));

        Assert.Equal(0, (await data.Home.RunCommand("--verify")).Code);
        await AnswersAsThen(version, data, data.Home);
        AssertSourcesOfAnnouncements(data);
        Assert.Equal(0, (await data.Home.RunCommand("--verify")).Code);
    }

    /// <summary>Tasks and e-mail about activities come from these rows. Older releases lack some tables.</summary>
    [Fact, Trait("Size", "long")]
    public async Task an_upgrade_notifies_no_host_organiser_or_participant()
    {
        const string Version = "0.7.0";
        const string Query = """
            SELECT item, organisation, role FROM mention WHERE state = 'unanswered'
            UNION ALL SELECT activity, value, kind FROM activity_label WHERE kind = 'unaware'
            UNION ALL SELECT activity, registration, kind FROM follow_up
            UNION ALL SELECT centre, seq, type FROM activity_notice
            UNION ALL SELECT registration, seq, type FROM registration_notice
            """;
        await using var data = GoldenData.Load(new(Version));
        var before = Notifications();

        await AnswersAsThen(Version, data, data.Home);

        Assert.NotEmpty(before);
        Assert.Empty(Notifications().Except(before));
        Assert.Empty(data.Rows("SELECT item FROM mention WHERE changes > 0"));

        string[] Notifications() => [.. data.Rows(Query).Select(it => string.Join(' ', it))];
    }

    [PostgresTheory, MemberData(nameof(Variants))]
    public async Task each_variant_of_a_releases_golden_data_verifies_and_gives_the_recorded_responses(
        string version,
        string variant
    )
    {
        Release release = new(version);
        await using var data = await GoldenData.Load(release, variant);

        Assert.Equal(0, (await data.Home.RunCommand("--verify")).Code);
        await using var server = await data.Home.StartAt(GoldenAnswers.TimeOf(release, variant));
        Same(await GoldenAnswers.Compare(release, server, data.OperatorKey, variant));
    }

    [Theory, MemberData(nameof(Versions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_without_snapshots(string version)
    {
        await using var data = GoldenData.Load(new(version));
        data.Run("DELETE FROM grain_state");

        await AnswersAsThen(version, data, data.Home);
    }

    [Theory, MemberData(nameof(Versions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_after_a_read_model_rebuild(string version)
    {
        await using var data = GoldenData.Load(new(version));
        data.Run(
            "DELETE FROM update_row; DELETE FROM feed_entry; DELETE FROM centre_row; INSERT INTO installation (name, value) VALUES ('rebuild-due', 'now')"
        );

        await AnswersAsThen(version, data, data.Home);
        Assert.Empty(data.Rows("SELECT name FROM installation WHERE name = 'rebuild-due'"));
    }

    [Theory, MemberData(nameof(Versions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_after_a_migration_to_postgres(string version)
    {
        Skipping.Unless(Databases.HasPostgres, PostgresServer.Missing);

        await using var data = GoldenData.Load(new(version));
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        var (code, said) = await data.Home.RunCommand([.. target.Places[2..], "--move-to", target.Folder]);
        Assert.True(code == 0, said);

        await AnswersAsThen(version, data, target);
    }

    /// <summary>
    /// What was written on PostgreSQL. Long runs add what was written without Orleans, as long as a release could run
    /// that way.
    /// </summary>
    private static TheoryData<string, string> OtherData(IEnumerable<Release> releases)
    {
        TheoryData<string, string> others = [];
        foreach (var release in releases)
        {
            foreach (var variant in release.Variants.Where(it => it == "postgres" || (Trials.AreLong && it.Length > 0)))
            {
                others.Add(release.Version, variant);
            }
        }

        return others;
    }

    private static void Same(string differences) => Assert.True(differences.Length == 0, differences);

    private static async Task AnswersAsThen(string version, GoldenData data, Installation installation)
    {
        await using var server = await installation.StartAt(GoldenAnswers.TimeOf(new(version)));
        Same(await GoldenAnswers.Compare(new(version), server, data.OperatorKey));
        Assert.Equal(0, await server.Stop());
    }

    /// <summary>The id of an announcement follows from its source, which checks what the upgrade has stored.</summary>
    private static void AssertSourcesOfAnnouncements(GoldenData data)
    {
        var activities = data.Rows("SELECT id FROM activity_row").Select(it => (string)it[0]);
        var texts = data.Rows("SELECT id FROM consultation_row").Select(it => (string)it[0]);
        var sources = activities
            .Select(it => (Id: it, Update: ActivityAnnouncement.IdFor(new(it)).Value))
            .Concat(texts.Select(it => (Id: it, Update: SubmissionAnnouncement.IdFor(new(it)).Value)))
            .ToArray();
        var updates = data.Rows("SELECT id, COALESCE(announced_activity, announced_text, '') FROM update_row");

        Assert.Contains(updates, it => it[1] is not "");
        foreach (var update in updates)
        {
            var source = sources.FirstOrDefault(it => $"{update[0]}".StartsWith(it.Update, StringComparison.Ordinal));
            Assert.Equal(source.Id ?? "", update[1]);
        }
    }
}
