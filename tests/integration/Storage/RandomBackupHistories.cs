using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Storage;

/// <summary>Nights, extra runs, upgrades, failed runs, restores and a wrong clock, compared with a model.</summary>
[Trait("Size", "rest")]
public sealed class RandomBackupHistories : IAsyncLifetime
{
    private const int Kept = 5;

    private readonly SteppingClock clock = new(new(2026, 3, 1, 2, 15, 0, TimeSpan.Zero));
    private readonly Random random = new(Trials.Seed);
    private readonly string folder = Databases.Folder();

    /// <summary>The backups that should exist, in the order in which they were really made.</summary>
    private readonly List<ExpectedBackup> expected = [];
    private BackedUpInstallation server = null!;
    private ExpectedBackup? restoredSinceLastBackup;
    private int events;
    private int clockErrorInDays;

    private enum Step
    {
        Night,
        Extra,
        Named,
        Upgrade,
        Failure,
        Restore,
        WrongClock,
    }

    private sealed record ExpectedBackup(string Name, Step Cause, DateTime Day, int Events);

    private DateTime Today => clock.GetUtcNow().UtcDateTime.Date;

    public async Task InitializeAsync() => server = await BackedUpInstallation.Create(folder, clock);

    public async Task DisposeAsync()
    {
        await server.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task the_expected_backups_remain_and_the_last_one_made_is_chosen()
    {
        var rounds = Trials.Size(3, 40, 240);
        Trials.Note($"backup histories: seed {Trials.Seed}, {rounds} rounds");
        Step[] steps = [.. Enum.GetValues<Step>(), Step.Night, Step.Extra, Step.Extra];
        await Take(Step.Night);
        for (var round = 0; round < rounds; round++)
        {
            random.Shuffle(steps);
            foreach (var step in steps)
            {
                await Take(step);

                var remaining = new DirectoryInfo(folder).GetDirectories().Select(it => it.Name);
                Assert.Equal(expected.Select(it => it.Name).Order(), remaining.Order());
                await AssertChoice();
            }
        }
    }

    private async Task Take(Step step)
    {
        clock.Step(TimeSpan.FromSeconds(1));
        switch (step)
        {
            case Step.Failure:
                await server.FailNightlyJob(Kept);
                break;
            case Step.Restore:
                restoredSinceLastBackup = expected[random.Next(expected.Count)];
                events = restoredSinceLastBackup.Events;
                await server.Restore(restoredSinceLastBackup.Name);
                break;
            case Step.WrongClock:
                var error = clockErrorInDays == 0 ? random.GetItems<int>([-400, -3, 3, 28, 400], 1)[0] : 0;
                clock.Step(TimeSpan.FromDays(error - clockErrorInDays));
                clockErrorInDays = error;
                break;
            case Step.Night:
                clock.Step(TimeSpan.FromDays(1));
                await WriteAndBackUp(step);
                break;
            default:
                await WriteAndBackUp(step);
                break;
        }
    }

    private async Task WriteAndBackUp(Step cause)
    {
        await server.WriteEvent();
        events++;
        restoredSinceLastBackup = null;
        if (cause == Step.Named)
        {
            expected.Add(new($"named-{random.NextInt64()}", cause, Today, events));
            await server.BackUpAs(expected[^1].Name);
            return;
        }

        var name = await server.RunNightlyJob(Kept);
        expected.Add(new(name, Step.Extra, Today, events));
        var extras = expected.FindAll(IsBetweenFirstAndLast);
        while (FindNextToDelete(extras) is { } surplus)
        {
            expected.Remove(surplus);
        }

        // The installer marks the backup after the job has run.
        if (cause == Step.Upgrade)
        {
            await File.WriteAllTextAsync(Path.Combine(folder, name, BackupRetention.UpgradeMarker), "");
            expected[^1] = expected[^1] with { Cause = cause };
        }
    }

    private ExpectedBackup? FindNextToDelete(List<ExpectedBackup> extras)
    {
        var regular = expected.FindAll(it => it.Cause != Step.Named);
        var ordinary = regular.FindAll(it => it.Cause != Step.Upgrade || AgeOf(it) > 7);
        var places = ordinary.Count == regular.Count ? Kept : Kept - 1;
        if (ordinary.Count <= places)
        {
            return null;
        }

        return AgeOf(regular[0]) >= 30 ? regular[0] : ordinary.Find(extras.Contains) ?? ordinary[0];

        int AgeOf(ExpectedBackup backup) => Math.Abs((Today - backup.Day).Days);
    }

    private bool IsBetweenFirstAndLast(ExpectedBackup backup)
    {
        var sameDay = expected.FindAll(it => it.Cause != Step.Named && it.Day == backup.Day);
        return sameDay.IndexOf(backup) > 0 && backup != sameDay[^1];
    }

    private async Task AssertChoice()
    {
        var newest = expected[^1];
        Assert.Equal(newest.Name, await server.ChooseForTrial());

        // A restore records only a position, which two histories can share.
        var hasUniquePosition = expected.Count(it => it.Events == newest.Events) == 1;
        if (restoredSinceLastBackup is null || (restoredSinceLastBackup == newest && hasUniquePosition))
        {
            Assert.Equal(newest.Name, await server.ChooseForRestore());
            return;
        }

        var refusal = await Assert.ThrowsAsync<StartRefusedException>(server.ChooseForRestore);
        Assert.All(expected, it => Assert.Contains(it.Name, refusal.Message, StringComparison.Ordinal));
    }
}
