using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Architecture;

public class WhoTells
{
    private static readonly IReadOnlyList<Type> telling = [.. Concepts.All.Where(Concepts.HasOutbox)];

    /// <summary>Others may be asked too: an update delivers what a release before 0.3.0 left in its outbox.</summary>
    [Fact]
    public void every_concept_with_an_outbox_has_a_grain_that_can_deliver_the_outbox() =>
        Assert.Empty(
            telling.Except(
                Concepts
                    .GrainClasses.Where(it => it.IsAssignableTo(typeof(IOutboxOwner)))
                    .SelectMany(Concepts.WrittenBy)
            )
        );

    [Fact]
    public void the_check_finds_at_least_one_concept_with_an_outbox() => Assert.NotEmpty(telling);
}
