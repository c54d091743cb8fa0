using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;

namespace NetworkBackend.Tests.Networks;

public class PuttingANetwork
{
    private static readonly NetworkId id = new("nett");
    private static readonly NetworkProfile profile = new(
        NetworkKind.Learning,
        "Rogaland",
        ["Ni mål"],
        new(2016, 4, 1),
        new(2017, 12, 31)
    );
    private static readonly Network network = Network.None.With(new NetworkCreated(profile));
    private static readonly Caller leader = TestCaller.Leader(new OrganisationId("kbt"));

    private static Refusal? No(NetworkProfile changed) =>
        network.Put(Caller.System, id, changed, context: default).Refusal;

    [Fact]
    public void the_operator_can_create_a_network() =>
        Assert.Equal(
            [new NetworkCreated(profile)],
            Network.None.Put(Caller.System, id, profile, context: default).Events.ToArray()
        );

    [Fact]
    public void a_leader_who_creates_a_network_makes_the_organisation_its_founder() =>
        Assert.Equal(
            new NetworkCreated(profile, leader.Organisation),
            Network.None.Put(leader, id, profile, context: default).Events.Single()
        );

    [Fact]
    public void an_editor_cannot_create_a_network() =>
        Assert.Equal(
            NetworkRefusals.NotTheOperator,
            Network.None.Put(leader with { Role = Role.Editor }, id, profile, context: default).Refusal
        );

    [Fact]
    public void only_the_operator_can_change_the_kind_a_national_networks_period_or_reopen_a_network()
    {
        NetworkContext lastDay = new(profile.To!.Value, IsCallerLeaderOfCoordinator: true, IsNameTaken: true);
        var longer = profile with { To = new(2019, 1, 1) };
        var national = Network.None.With(new NetworkCreated(profile with { Kind = NetworkKind.National }));

        Assert.Null(network.Put(leader, id, longer, lastDay).Refusal);
        Assert.Null(national.Put(leader, id, national.Profile! with { Purpose = "Dele" }, lastDay).Refusal);
        Assert.Equal(
            NetworkRefusals.NotTheOperator,
            network.Put(leader, id, longer, lastDay with { Today = new(2018, 1, 1) }).Refusal
        );
        Assert.Equal(
            NetworkRefusals.NotTheOperator,
            network.Put(leader, id, profile with { Kind = NetworkKind.Regional }, lastDay).Refusal
        );
        Assert.Equal(
            NetworkRefusals.NotTheOperator,
            national.Put(leader, id, longer with { Kind = NetworkKind.National }, lastDay).Refusal
        );
        Assert.Equal(
            NetworkRefusals.EndsInThePast,
            network.Put(leader, id, profile with { To = new(2017, 1, 1) }, lastDay).Refusal
        );
        Assert.Equal(
            NetworkRefusals.NameTaken,
            network.Put(leader, id, profile with { Name = "Agder" }, lastDay).Refusal
        );
    }

    [Theory]
    [InlineData("på vei")]
    [InlineData(" PÅ-VEI! ")]
    [InlineData("Pa\u030A vei")]
    [InlineData("På\u200Bvei 🌱")]
    public void different_spellings_of_a_name_count_as_the_same_network_name(string name) =>
        Assert.Equal(NetworkNames.ComparisonKeyOf("På vei"), NetworkNames.ComparisonKeyOf(name));

    [Fact]
    public void a_leader_of_a_non_coordinator_cannot_change_the_network() =>
        Assert.Equal(NetworkRefusals.NotTheOperator, network.Put(leader, id, profile, context: default).Refusal);

    [Fact]
    public void putting_the_same_profile_twice_changes_nothing() =>
        Assert.True(
            network.Put(Caller.System, id, profile with { Goals = ["Ni mål"] }, context: default)
                is { Refusal: null, Events.IsEmpty: true }
        );

    [Fact]
    public void the_operator_can_change_a_networks_goals() =>
        Assert.IsType<NetworkChanged>(
            network.Put(Caller.System, id, profile with { Goals = ["Ti mål"] }, context: default).Events.Single()
        );

    [Fact]
    public void a_network_without_a_name_is_refused() =>
        Assert.Equal(NetworkRefusals.NoName, No(profile with { Name = "" }));

    [Fact]
    public void a_network_that_ends_before_its_start_is_refused() =>
        Assert.Equal(NetworkRefusals.EndsBeforeItBegins, No(profile with { To = new(2016, 3, 31) }));

    [Fact]
    public void a_network_can_end_on_its_first_day() => Assert.Null(No(profile with { To = profile.From }));

    [Fact]
    public void a_learning_network_without_an_end_date_is_refused() =>
        Assert.Equal(NetworkRefusals.NoEnd, No(profile with { To = null }));

    [Theory]
    [InlineData(NetworkKind.National)]
    [InlineData(NetworkKind.Regional)]
    public void other_kinds_of_network_need_no_end_date(NetworkKind kind) =>
        Assert.Null(No(profile with { Kind = kind, To = null }));

    [Theory]
    [InlineData("2017-12-31T22:59:59Z", "2017-12-31")]
    [InlineData("2017-12-31T23:00:00Z", "2018-01-01")]
    [InlineData("2017-06-30T21:59:59Z", "2017-06-30")]
    [InlineData("2017-06-30T22:00:00Z", "2017-07-01")]
    public void an_instant_is_converted_to_its_date_in_oslo(string time, string day) =>
        Assert.Equal(DateOnly.Parse(day, null), Oslo.DayOf(DateTimeOffset.Parse(time, null)));
}
