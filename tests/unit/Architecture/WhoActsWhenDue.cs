using NetworkBackend.Deadlines;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Tests.Architecture;

public class WhoActsWhenDue
{
    private static readonly IReadOnlyList<Type> acting =
    [
        .. Concepts.All.Where(it => Concepts.TablesOf(it).Contains(DeadlineRows.Table)),
    ];

    [Fact]
    public void exactly_the_concepts_with_due_times_have_a_grain_that_can_be_woken() =>
        Assert.Equal(
            acting.Select(Concepts.NameOf).Order(),
            Concepts
                .GrainClasses.Where(it => it.IsAssignableTo(typeof(IHasDeadlines)))
                .Select(it => Concepts.GrainTypeOf(it)!)
                .Order()
        );

    [Fact]
    public void the_check_finds_at_least_one_concept_with_due_times() => Assert.NotEmpty(acting);
}
