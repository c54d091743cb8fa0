using NetworkBackend.Calendars;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Tests.Architecture;

public class WhoActsWhenDue
{
    private static readonly IReadOnlyList<Type> acting =
    [
        .. Concepts.All.Where(it => Concepts.TablesOf(it).Contains(Deadlines.Table)),
    ];

    [Fact]
    public void can_be_woken_up() =>
        Assert.Equal(
            acting.Select(Concepts.NameOf).Order(),
            Concepts
                .GrainClasses.Where(it => it.IsAssignableTo(typeof(IActsWhenDue)))
                .Select(it => Concepts.GrainTypeOf(it)!)
                .Order()
        );

    [Fact]
    public void is_somebody() => Assert.NotEmpty(acting);
}
