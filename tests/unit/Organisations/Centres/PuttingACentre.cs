using NetworkBackend.Centres;

namespace NetworkBackend.Tests.Centres;

public class PuttingACentre
{
    private static readonly OrganisationId id = new("kbt");
    private static readonly CentreProfile profile = new(
        CentreKind.Regional,
        "KBT",
        null,
        "Trondheim",
        "Midt-Norge",
        "https://kbt.no",
        ["Fagskole"],
        ["medvirkning"],
        new(Mandate: null, Seats: 7, TermEnds: null)
    );
    private static readonly Centre centre = Centre.None.With(new CentreCreated(profile));

    private static Caller As(Role role, string organisation = "kbt") =>
        TestCaller.As(role, new OrganisationId(organisation));

    private static Refusal? No(CentreProfile changed) =>
        centre.Put(As(Role.Leader), id, changed, context: default).Refusal;

    private static Decision<CentreEvent> New(Caller by) => Centre.None.Put(by, id, profile, context: default);

    [Fact]
    public void the_operator_can_create_a_centre() =>
        Assert.Equal([new CentreCreated(profile)], New(Caller.System).Events.ToArray());

    [Fact]
    public void a_leader_cannot_create_a_centre() =>
        Assert.Equal(CentreRefusals.NotTheOperator, New(As(Role.Leader)).Refusal);

    [Fact]
    public void an_editor_can_change_the_centres_profile() =>
        Assert.IsType<CentreChanged>(
            centre.Put(As(Role.Editor), id, profile with { Name = "KBT Midt" }, context: default).Events.Single()
        );

    [Theory]
    [InlineData(Role.Reader, "kbt")]
    [InlineData(Role.Leader, "varres")]
    [InlineData(Role.None, "kbt")]
    public void readers_and_other_organisations_cannot_change_the_profile(Role role, string organisation) =>
        Assert.Equal(
            CentreRefusals.NotAnEditor,
            centre.Put(As(role, organisation), id, profile with { Name = "Annet" }, context: default).Refusal
        );

    [Fact]
    public void putting_the_same_profile_twice_changes_nothing()
    {
        var again = centre.Put(
            As(Role.Leader),
            id,
            profile with
            {
                Departments = ["Fagskole"],
                Values = ["medvirkning"],
            },
            context: default
        );
        Assert.Equal((null, true), (again.Refusal, again.Events.IsEmpty));
    }

    [Fact]
    public void a_new_order_of_the_centres_values_is_a_change() =>
        Assert.NotEmpty(
            centre
                .Put(As(Role.Leader), id, profile with { Values = ["åpenhet", "medvirkning"] }, context: default)
                .Events
        );

    [Theory]
    [InlineData("")]
    [InlineData("  ")]
    public void a_centre_without_a_name_is_refused(string name) =>
        Assert.Equal(CentreRefusals.NoName, No(profile with { Name = name }));

    [Theory]
    [InlineData("kbt.no")]
    [InlineData("javascript:alert(1)")]
    [InlineData("file:///etc/passwd")]
    [InlineData("")]
    public void a_website_that_is_not_an_absolute_web_url_is_refused(string site) =>
        Assert.Equal(CentreRefusals.SiteNotAnAddress, No(profile with { Site = site }));

    [Fact]
    public void a_centre_without_a_website_is_accepted() => Assert.Null(No(profile with { Site = null }));

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void a_board_with_fewer_than_one_seat_is_refused(int seats) =>
        Assert.Equal(CentreRefusals.NoSeats, No(profile with { Board = new(null, seats, null) }));

    [Fact]
    public void a_board_without_a_number_of_seats_is_accepted() =>
        Assert.Null(No(profile with { Board = new("Styrer", null, null) }));
}
