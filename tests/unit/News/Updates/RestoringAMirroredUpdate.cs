using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class RestoringAMirroredUpdate
{
    private static readonly DateTimeOffset noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private static readonly Update published = new() { State = UpdateState.Published, Owner = new("kbt"), External = new("hash", []) };

    [Theory]
    [InlineData(false, true)]
    [InlineData(false, false)]
    [InlineData(true, false)]
    public void repeats_a_withdrawal_and_locks_only_after_that_of_staff(bool wasDeleted, bool isAtSource)
    {
        var backup = wasDeleted ? published.With(new UpdateWithdrawn("first", noon, AtSource: true)) : published;
        UpdateWithdrawn lost = new("second", noon, isAtSource);
        UpdateRemovals removals = new();
        var step = removals.In(new(backup, [lost], backup.With(lost), backup.SystemEditor, default)).Single(it => !it.IsReversed);

        var restored = backup.With(removals.Repeat(backup, step, new RemovalContext("update/u:upd-aaaaaaaa", noon)).Events);

        Assert.Equal((UpdateState.Withdrawn, !isAtSource), (restored.State, restored.IsLocked));
    }
}
