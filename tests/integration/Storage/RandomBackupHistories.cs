using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Storage;

/// <summary>Nights, extra runs, upgrades, failed runs, restores and a wrong clock, compared with a model.</summary>
[Trait("Size", "rest")]
public sealed class RandomBackupHistories : IAsyncLifetime
{
    private const int Kept = 5;

    private readonly SteppingClock _clock = new(new(2026, 3, 1, 2, 15, 0, TimeSpan.Zero));
    private readonly Random _random = new(Trials.Seed);
    private readonly string _folder = Databases.CreateFolder();

    /// <summary>The backups that should exist, in the order in which they were really made.</summary>
    private readonly List<ExpectedBackup> _expected = [];
    private BackedUpInstallation _server = null!;
    private ExpectedBackup? _restoredSinceLastBackup;
    private int _events;
    private int _clockErrorInDays;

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

    private DateTime Today => _clock.GetUtcNow().UtcDateTime.Date;

    public async Task InitializeAsync() => _server = await BackedUpInstallation.Create(_folder, _clock);

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task the_expected_backups_remain_and_the_last_one_made_is_chosen()
    {
        var rounds = Trials.Size(3, 15, 240);
        Trials.Note($"backup histories: seed {Trials.Seed}, {rounds} rounds");
        Step[] steps = [.. Enum.GetValues<Step>(), Step.Night, Step.Extra, Step.Extra];
        await Take(Step.Night);
        for (var round = 0; round < rounds; round++)
        {
            _random.Shuffle(steps);
            foreach (var step in steps)
            {
                await Take(step);

                var remaining = new DirectoryInfo(_folder).GetDirectories().Select(it => it.Name);
                Assert.Equal(_expected.Select(it => it.Name).Order(), remaining.Order());
                await AssertChoice();
            }
        }
    }

    private async Task Take(Step step)
    {
        _clock.Step(TimeSpan.FromSeconds(1));
        switch (step)
        {
            case Step.Failure:
                await _server.FailNightlyJob(Kept);
                break;
            case Step.Restore:
                _restoredSinceLastBackup = _expected[_random.Next(_expected.Count)];
                _events = _restoredSinceLastBackup.Events;
                await _server.Restore(_restoredSinceLastBackup.Name);
                break;
            case Step.WrongClock:
                var error = _clockErrorInDays == 0 ? _random.GetItems<int>([-400, -3, 3, 28, 400], 1)[0] : 0;
                _clock.Step(TimeSpan.FromDays(error - _clockErrorInDays));
                _clockErrorInDays = error;
                break;
            case Step.Night:
                _clock.Step(TimeSpan.FromDays(1));
                await WriteAndBackUp(step);
                break;
            default:
                await WriteAndBackUp(step);
                break;
        }
    }

    private async Task WriteAndBackUp(Step cause)
    {
        await _server.WriteEvent();
        _events++;
        _restoredSinceLastBackup = null;
        if (cause == Step.Named)
        {
            _expected.Add(new($"named-{_random.NextInt64()}", cause, Today, _events));
            await _server.BackUpAs(_expected[^1].Name);
            return;
        }

        var name = await _server.RunNightlyJob(Kept);
        _expected.Add(new(name, Step.Extra, Today, _events));
        var extras = _expected.FindAll(IsBetweenFirstAndLast);
        while (FindNextToDelete(extras) is { } surplus)
        {
            _expected.Remove(surplus);
        }

        // The installer marks the backup after the job has run.
        if (cause == Step.Upgrade)
        {
            await File.WriteAllTextAsync(Path.Combine(_folder, name, BackupRetention.UpgradeMarker), "");
            _expected[^1] = _expected[^1] with { Cause = cause };
        }
    }

    private ExpectedBackup? FindNextToDelete(List<ExpectedBackup> extras)
    {
        var regular = _expected.FindAll(it => it.Cause != Step.Named);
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
        var sameDay = _expected.FindAll(it => it.Cause != Step.Named && it.Day == backup.Day);
        return sameDay.IndexOf(backup) > 0 && backup != sameDay[^1];
    }

    private async Task AssertChoice()
    {
        var newest = _expected[^1];
        Assert.Equal(newest.Name, await _server.ChooseForTrial());

        // A restore records only a position, which two histories can share.
        var hasUniquePosition = _expected.Count(it => it.Events == newest.Events) == 1;
        if (_restoredSinceLastBackup is null || (_restoredSinceLastBackup == newest && hasUniquePosition))
        {
            Assert.Equal(newest.Name, await _server.ChooseForRestore());
            return;
        }

        var refusal = await Assert.ThrowsAsync<StartRefusedException>(_server.ChooseForRestore);
        Assert.All(_expected, it => Assert.Contains(it.Name, refusal.Message, StringComparison.Ordinal));
    }
}
