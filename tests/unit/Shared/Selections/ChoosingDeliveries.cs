using NetworkBackend.Changes;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Selections;

public sealed class ChoosingDeliveries
{
    [Theory]
    [InlineData(null, false, "withdrawn", "", "")]
    [InlineData(null, true, "centres_changed", "published", "centres_changed")]
    [InlineData(true, true, "centres_changed", "published", "")]
    [InlineData(true, true, "revised redacted", "", "revised redacted!")]
    [InlineData(true, false, "revised", "withdrawn", "revised!")]
    [InlineData(true, false, "revised", "published", "")]
    [InlineData(true, false, "published withdrawn", "", "withdrawn!")]
    [InlineData(false, false, "revised redacted", "", "redacted!")]
    [InlineData(false, true, "revised", "withdrawn", "")]
    public void delivered_changes_depend_on_the_item_entering_or_leaving_the_selection(
        bool? was,
        bool now,
        string happened,
        string subscribed,
        string delivered
    )
    {
        var changes = happened
            .Split(' ')
            .Select(
                (type, seq) =>
                    new ChangeEntry(
                        seq,
                        $"update.{type}",
                        "update",
                        "upd-1",
                        1,
                        default,
                        type is "withdrawn" or "redacted"
                    )
            );
        var chosen = new ItemChanges([.. changes], was, now).ChangesToDeliver(
            subscribed == "" ? [] : [$"update.{subscribed}"]
        );
        Assert.Equal(
            delivered,
            string.Join(' ', chosen.Select(it => it.Type["update.".Length..] + (it.Deleted ? "!" : "")))
        );
    }
}
