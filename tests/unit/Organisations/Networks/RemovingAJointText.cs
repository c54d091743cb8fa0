using NetworkBackend.Consultations;
using NetworkBackend.Networks;

namespace NetworkBackend.Tests.Networks;

public class RemovingAJointText
{
    private const string Stream = "consultation/h:example";

    private static readonly NetworkId network = new("fjorden");
    private static readonly StoredText reason = new("hash", Title: "", Summary: "", Body: "Utenfor tema");

    private static readonly Consultation shown = Consultation.None with
    {
        State = ConsultationState.Open,
        Owner = new("kbt"),
        Profile = Consultation.None.Profile with { Network = network },
    };

    [Fact]
    public void removing_a_text_from_a_network_that_does_not_show_the_text_is_refused() =>
        Assert.Equal(NetworkRefusals.NoSuchItem, shown.RemoveNetwork(new("dalen"), reason).Refusal);

    [Fact]
    public void only_the_owner_can_acknowledge_a_removal_and_erase_its_reason()
    {
        var removed = shown.With(shown.RemoveNetwork(network, reason).Events);
        var editor = TestCaller.Editor(shown.Owner);

        var erasure = Assert.Single(removed.AcknowledgeNetworkRemoval(editor, network, Stream).Statements);

        Assert.True(erasure.ErasesTextWithHash!("hash"));
        Assert.False(erasure.ErasesFieldTexts);
        Assert.NotNull(
            removed.AcknowledgeNetworkRemoval(editor with { Organisation = new("sagatun") }, network, Stream).Refusal
        );
    }

    [Fact]
    public void a_restore_repeats_the_removal_from_the_network_once()
    {
        ResponseRemovals removals = new();
        var events = shown.RemoveNetwork(network, reason).Events;
        var step = Assert.Single(
            removals.RemovalsIn(new(shown, events, shown.With(events), Caller.System, DateOnly.MinValue))
        );

        var restored = shown.With(
            removals.DecideRepeatedRemoval(shown, step, new(Stream, DateTimeOffset.UnixEpoch)).Events
        );

        Assert.Null(restored.Profile.Network);
        Assert.Empty(removals.DecideRepeatedRemoval(restored, step, new(Stream, DateTimeOffset.UnixEpoch)).Events);
    }
}
