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
    /// <summary>The oldest data passes every migration, and the newest has every feature.</summary>
    public static TheoryData<string, string> OldestAndNewest => ToRows(Ends());

    public static TheoryData<string, string> Others => ToRows(AllData().Except(Ends()));

    /// <summary>The oldest release, the newest, and some that the seed draws.</summary>
    public static TheoryData<string> DrawnVersions
    {
        get
        {
            Release[] between = [.. Release.All[1..^1]];
            new Random(Trials.Seed).Shuffle(between);
            Release[] drawn = [Release.All[0], Release.All[^1], .. between.Take(Trials.Size(0, 1, between.Length))];
            return [.. drawn.Select(it => it.Version)];
        }
    }

    [Theory, MemberData(nameof(OldestAndNewest))]
    public Task the_oldest_and_newest_golden_data_verify_and_give_the_recorded_responses(
        string version,
        string variant
    ) => VerifyAndCompare(new(version), variant);

    [Theory, MemberData(nameof(Others)), Trait("Size", "long")]
    public Task all_other_golden_data_verifies_and_gives_the_recorded_responses(string version, string variant) =>
        VerifyAndCompare(new(version), variant);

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

    [Theory, MemberData(nameof(DrawnVersions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_without_snapshots(string version)
    {
        await using var data = GoldenData.Load(new(version));
        data.Run("DELETE FROM grain_state");

        await AnswersAsThen(version, data, data.Home);
    }

    [Theory, MemberData(nameof(DrawnVersions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_after_a_read_model_rebuild(string version)
    {
        await using var data = GoldenData.Load(new(version));
        data.Run(
            "DELETE FROM update_row; DELETE FROM feed_entry; DELETE FROM centre_row; INSERT INTO installation (name, value) VALUES ('rebuild-due', 'now')"
        );

        await AnswersAsThen(version, data, data.Home);
        Assert.Empty(data.Rows("SELECT name FROM installation WHERE name = 'rebuild-due'"));
    }

    [Theory, MemberData(nameof(DrawnVersions)), Trait("Size", "long")]
    public async Task golden_data_gives_the_recorded_responses_after_a_migration_to_postgres(string version)
    {
        Skipping.Unless(Databases.HasPostgres, PostgresServer.Missing);

        await using var data = GoldenData.Load(new(version));
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        var (code, said) = await data.Home.RunCommand([.. target.Places[2..], "--move-to", target.Folder]);
        Assert.True(code == 0, said);

        await AnswersAsThen(version, data, target);
    }

    private static IEnumerable<(string Version, string Variant)> AllData() =>
        Release.All.SelectMany(release => release.Variants.Select(variant => (release.Version, variant)));

    /// <summary>The first and the last data of each database.</summary>
    private static IEnumerable<(string Version, string Variant)> Ends() =>
        AllData()
            .Where(it => it.Variant is "" or "postgres")
            .GroupBy(it => it.Variant)
            .SelectMany(it => new[] { it.First(), it.Last() });

    private static TheoryData<string, string> ToRows(IEnumerable<(string Version, string Variant)> data)
    {
        TheoryData<string, string> rows = [];
        foreach (var (version, variant) in data)
        {
            rows.Add(version, variant);
        }

        return rows;
    }

    private static async Task VerifyAndCompare(Release release, string variant)
    {
        await using var data = await GoldenData.Load(release, variant);
        var isOnSqlite = variant.Length == 0;
        if (isOnSqlite)
        {
            Assert.NotEmpty(data.Rows("SELECT name FROM grain_state WHERE payload IS NOT NULL"));
        }

        Assert.Equal(0, (await data.Home.RunCommand("--verify")).Code);
        await AnswersAsThen(release.Version, data, data.Home, variant);
        if (isOnSqlite)
        {
            AssertSourcesOfAnnouncements(data);
            Assert.Equal(0, (await data.Home.RunCommand("--verify")).Code);
        }
    }

    private static void Same(string differences) => Assert.True(differences.Length == 0, differences);

    private static async Task AnswersAsThen(
        string version,
        GoldenData data,
        Installation installation,
        string variant = ""
    )
    {
        await using var server = await installation.StartAt(GoldenAnswers.TimeOf(new(version), variant));
        Same(await GoldenAnswers.Compare(new(version), server, data.OperatorKey, variant));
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
