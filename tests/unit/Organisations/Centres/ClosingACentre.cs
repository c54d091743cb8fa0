using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Tests.Centres;

public class ClosingACentre
{
    private static readonly OrganisationId id = new("kbtt");
    private static readonly OrganisationId right = new("kbt");
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ClosingContext quiet = new(HasUpcomingItems: false, HasNewsSources: false, IsSuccessorOpen: true);
    private static readonly Centre centre = Centre.None.With(
        new CentreCreated(
            new(
                CentreKind.Local,
                "KBTT",
                Summary: null,
                Place: null,
                Region: null,
                Site: null,
                Departments: [],
                Values: [],
                Board: null
            )
        )
    );
    private static readonly Centre closed = centre.With(new CentreClosed(new(noon, right)));

    private static Decision<CentreEvent> Close(
        ClosingContext context,
        OrganisationId? successor = null,
        Centre? of = null
    ) => (of ?? centre).Close(Caller.System, id, successor, context, noon.AddDays(1));

    [Fact]
    public void names_the_one_to_go_to_instead() =>
        Assert.Equal([new CentreClosed(new(noon.AddDays(1), right))], Close(quiet, right).Events.ToArray());

    [Fact]
    public void twice_changes_nothing() => Assert.Empty(Close(quiet, right, closed).Events);

    [Fact]
    public void can_name_another_successor_later() =>
        Assert.Equal([new CentreClosed(new(noon, null))], Close(quiet, null, closed).Events.ToArray());

    [Fact]
    public void is_refused_to_its_own_leader() =>
        Assert.Equal(CentreRefusals.OperatorsClose, centre.Close(TestCaller.Leader(id), id, null, quiet, noon).Refusal);

    [Fact]
    public void is_refused_while_people_would_come_in_vain() =>
        Assert.Equal(CentreRefusals.ExpectsPeople, Close(quiet with { HasUpcomingItems = true }).Refusal);

    [Fact]
    public void is_refused_while_news_is_imported() =>
        Assert.Equal(CentreRefusals.HasSources, Close(quiet with { HasNewsSources = true }).Refusal);

    [Fact]
    public void leads_nobody_to_itself_or_to_a_closed_one()
    {
        Assert.Equal(CentreRefusals.NoSuccessor, Close(quiet, id).Refusal);
        Assert.Equal(CentreRefusals.NoSuccessor, Close(quiet with { IsSuccessorOpen = false }, right).Refusal);
    }

    [Fact]
    public void can_be_undone()
    {
        Assert.Null(closed.With(Assert.Single(closed.Reopen(Caller.System).Events)).Closing);
        Assert.Empty(centre.Reopen(Caller.System).Events);
    }
}
