using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>The folder has last night's backup, and somebody has written since.</summary>
[Trait("Size", "rest")]
public sealed class ChoosingABackup : IAsyncLifetime
{
    private const string Nightly = "2026-03-01T02-15-00Z";
    private const string Nested = "by-hand/2026-03-01T11-15-00Z";

    private readonly SteppingClock _clock = new(new(2026, 3, 1, 2, 15, 0, TimeSpan.Zero));
    private readonly string _folder = Databases.CreateFolder();
    private BackedUpInstallation _server = null!;

    public async Task InitializeAsync()
    {
        _server = await BackedUpInstallation.Create(_folder, _clock);
        await _server.WriteEvent();
        await _server.RunNightlyJob();
        await _server.WriteEvent();
        _clock.Step(TimeSpan.FromHours(9));
    }

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory, InlineData("moving-day"), InlineData("0 før 1.2.0"), InlineData(Nested)]
    public async Task a_named_backup_of_an_earlier_release_is_ordered_by_its_manifest(string name)
    {
        await _server.BackUpAs(name);
        File.Delete(Path.Combine(_folder, name, BackupOrder.FileName));

        Assert.Equal(Path.GetFileName(name), await _server.ChooseForRestore());
        Assert.Equal(Path.GetFileName(name), await _server.ChooseForTrial());
    }

    [Fact]
    public async Task a_named_backup_from_a_slow_clock_is_the_newest_or_without_its_order_makes_the_choice_unclear()
    {
        _clock.Step(TimeSpan.FromDays(-9));
        await _server.BackUpAs("slow");
        Assert.Equal("slow", await _server.ChooseForRestore());

        File.Delete(Path.Combine(_folder, "slow", BackupOrder.FileName));
        var refusal = await Assert.ThrowsAsync<StartRefusedException>(_server.ChooseForRestore);

        Assert.Matches($"(?s)clock.*Nothing was changed.*{Nightly}.*1 events.*slow.*2 events", refusal.Message);
    }

    [Fact]
    public async Task a_restore_names_each_skipped_backup_and_a_trial_fails_on_damaged_files()
    {
        foreach (var name in new[] { "cut", "bare", "x.damaged", "y.part-0a1b2c3d" })
        {
            await _server.BackUpAs(name);
        }

        Assert.Equal("bare", await _server.ChooseForTrial());
        await File.WriteAllTextAsync(Path.Combine(_folder, "cut", DataFiles.Anchors), "another\n");
        File.Delete(Path.Combine(_folder, "bare", Manifest.Name));
        _server.Output.Clear();

        Assert.Equal(Nightly, await _server.ChooseForRestore());
        Assert.Matches(
            "y.part.*interrupted.*\n.*x.damaged.*not intact.*\n.*bare.*manifest.*\n.*cut.*changed or damaged",
            string.Join('\n', _server.Output)
        );
        await Assert.ThrowsAsync<StartRefusedException>(_server.ChooseForTrial);
    }

    [Fact]
    public async Task a_new_machine_skips_its_own_backup()
    {
        await using var newMachine = await BackedUpInstallation.Create(_folder, _clock);
        await newMachine.WriteEvent();
        var own = await newMachine.RunNightlyJob();

        Assert.Equal(Nightly, await newMachine.ChooseForRestore());
        Assert.Matches($"{own}.*new machine", Assert.Single(newMachine.Output));
    }

    [Fact]
    public async Task writes_on_the_old_server_after_a_rehearsed_move_make_the_choice_unclear()
    {
        await using var newMachine = await BackedUpInstallation.Create(_folder, _clock);
        await newMachine.Restore(Nightly);

        // The time of a restore comes from the shared test clock.
        _clock.Step(TestClock.Provider.GetUtcNow().AddDays(1) - _clock.GetUtcNow());
        await _server.WriteEvent();
        await _server.BackUpAs("moving-day");
        _clock.Step(TimeSpan.FromHours(9));
        var rehearsed = await newMachine.RunNightlyJob();

        var refusal = await Assert.ThrowsAsync<StartRefusedException>(newMachine.ChooseForRestore);

        Assert.Matches($"(?s)kept running.*{rehearsed}.*moving-day", refusal.Message);
    }

    [Fact]
    public async Task a_nested_backup_with_damaged_anchors_is_named_by_a_restore_and_fails_a_trial()
    {
        await _server.BackUpAs(Nested);
        await File.WriteAllTextAsync(Path.Combine(_folder, Nested, DataFiles.Anchors), "another\n");

        Assert.Equal(Nightly, await _server.ChooseForRestore());
        Assert.Matches("by-hand.*changed or damaged", Assert.Single(_server.Output));
        await Assert.ThrowsAsync<StartRefusedException>(_server.ChooseForTrial);
    }

    [Fact]
    public async Task a_nested_backup_is_chosen_if_the_folder_has_no_other()
    {
        await _server.BackUpAs(Nested);
        Directory.Delete(Path.Combine(_folder, Nightly), recursive: true);
        await using var newMachine = await BackedUpInstallation.Create(_folder, _clock);

        Assert.Equal(Path.GetFileName(Nested), await _server.ChooseForRestore());
        Assert.Equal(Path.GetFileName(Nested), await newMachine.ChooseForRestore());
    }

    [Fact]
    public async Task an_abandoned_backup_is_restored_only_by_name()
    {
        await _server.BackUpAs("abandoned");
        await _server.Restore(Nightly);

        var refusal = await Assert.ThrowsAsync<StartRefusedException>(_server.ChooseForRestore);
        Assert.Matches($"(?s)earlier restore.*abandoned.*{Nightly}", refusal.Message);
        Assert.Equal("abandoned", await _server.ChooseForTrial());

        await _server.Restore("abandoned");
        Assert.Equal("abandoned", await _server.ChooseForRestore());
    }
}
