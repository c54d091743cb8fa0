using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class HidingAnUnlistedActivity
{
    private static readonly ActivityView listed = ActivityViews.Of(
        new("act-aaaaaaaaaaaa"),
        Confirmed,
        reason: null,
        Reader(Sagatun)
    );
    private static readonly ActivityView unlisted = listed with { IsUnlisted = true };

    [Fact]
    public void an_unlisted_activity_is_hidden_from_another_centre() =>
        Assert.Null(ActivityViews.HideIfUnlisted(unlisted, Confirmed, Editor(Bikuben)));

    [Fact]
    public void an_unlisted_activity_is_shown_to_a_co_organiser() =>
        Assert.Same(unlisted, ActivityViews.HideIfUnlisted(unlisted, Confirmed, Reader(Kbt)));

    [Fact]
    public void a_listed_activity_is_shown_to_another_centre() =>
        Assert.Same(listed, ActivityViews.HideIfUnlisted(listed, Confirmed, Editor(Bikuben)));
}
