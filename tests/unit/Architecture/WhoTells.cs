using NetworkBackend.Journals;

namespace NetworkBackend.Tests.Architecture;

public class WhoTells
{
    private static readonly IReadOnlyList<Type> telling = [.. Concepts.All.Where(Concepts.HasOutbox)];

    /// <summary>Others may be asked too: an update delivers what a release before 0.3.0 left in its outbox.</summary>
    [Fact]
    public void can_be_asked_to() =>
        Assert.Empty(
            telling.Except(
                Concepts.GrainClasses.Where(it => it.IsAssignableTo(typeof(ITells))).SelectMany(Concepts.WrittenBy)
            )
        );

    [Fact]
    public void is_somebody() => Assert.NotEmpty(telling);
}
