using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Removals;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>A calendar's entry turns private after the backup that is then restored.</summary>
public class RestoringAPrivateEntry
{
    private static readonly DateOnly today = DateOnly.FromDateTime(Noon.Date);

    [Theory, InlineData(false), InlineData(true)]
    public void the_activity_is_unlisted_again_and_can_still_return(bool isHeld)
    {
        var backup = isHeld ? Opened.Held() : Opened;
        var hiding = backup.SetPrivate(Editor(Sagatun), isPrivate: true, Noon).Events;
        ActivityRemovals removals = new();
        var logged = removals.RemovalsIn(new(backup, hiding, backup.With(hiding), Caller.System, today));
        var step = Removal.Parse(logged.Single().ErasureLogKey);

        var restored = backup.With(removals.DecideRepeatedRemoval(backup, step, new("", Noon)).Events);

        Assert.False(restored.IsListed);
        Assert.Empty(restored.SetPrivate(Editor(Sagatun), isPrivate: true, Noon).Events);
        Assert.True(restored.With(restored.SetPrivate(Editor(Sagatun), isPrivate: false, Noon).Events).IsListed);
    }

    [Theory, InlineData(OfferingState.Published), InlineData(OfferingState.Paused)]
    public void the_offering_is_hidden_again_and_returns_to_its_earlier_state(OfferingState state)
    {
        var backup = Offering.None with { Owner = Sagatun, State = state, Facts = WantedOfferingFields.Defaults };
        var hiding = backup.SetPrivate(Editor(Sagatun), isPrivate: true, Noon).Events;
        OfferingRemovals removals = new();
        var logged = removals.RemovalsIn(new(backup, hiding, backup.With(hiding), Caller.System, today));
        var step = Removal.Parse(logged.Single().ErasureLogKey);

        var restored = backup.With(removals.DecideRepeatedRemoval(backup, step, new("", Noon)).Events);

        Assert.False(restored.IsPublic);
        Assert.Empty(restored.SetPrivate(Editor(Sagatun), isPrivate: true, Noon).Events);
        Assert.Equal(state, restored.With(restored.SetPrivate(Editor(Sagatun), isPrivate: false, Noon).Events).State);
    }
}
