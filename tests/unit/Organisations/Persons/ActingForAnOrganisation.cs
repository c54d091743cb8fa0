using NetworkBackend.Centres;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Persons;

public class ActingForAnOrganisation
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly GrantContext context = new(true);
    private static readonly PersonDetails details = new("Kari Nordmann", "kari@example.org");
    private static readonly Person registered = Person.None.With(new PersonRegistered(kbt));
    private static readonly Person editor = registered.With(new AuthorityGranted(kbt, Role.Editor));

    private static Caller As(Role role, string organisation = "kbt") =>
        TestCaller.As(role, new OrganisationId(organisation));

    private static bool IsSo(Decision<PersonEvent> decision) => decision is { Refusal: null, Events.IsEmpty: true };

    [Theory]
    [InlineData(Role.Leader)]
    [InlineData(Role.Operator)]
    public void a_leader_or_operator_can_register_a_person(Role role) =>
        Assert.Equal([new PersonRegistered(kbt)], Person.None.Register(As(role), details).Events.ToArray());

    [Fact]
    public void a_persons_name_is_not_in_the_event_log() =>
        Assert.DoesNotContain(
            "Kari",
            JournalJson.Write(Person.None.Register(As(Role.Leader), details).Events[0] as PersonRegistered),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(Role.None)]
    [InlineData(Role.Reader)]
    [InlineData(Role.Editor)]
    public void roles_below_leader_cannot_register_a_person(Role role) =>
        Assert.Equal(PersonRefusals.NotALeader, Person.None.Register(As(role), details).Refusal);

    [Fact]
    public void registering_the_same_person_twice_is_refused() =>
        Assert.Equal(PersonRefusals.Exists, registered.Register(As(Role.Leader), details).Refusal);

    [Fact]
    public void a_person_without_a_name_is_refused() =>
        Assert.Equal(PersonRefusals.NoName, Person.None.Register(As(Role.Leader), details with { Name = " " }).Refusal);

    [Fact]
    public void a_leader_can_grant_a_role_in_the_organisation() =>
        Assert.Equal(
            [new AuthorityGranted(kbt, Role.Editor)],
            registered.GrantRole(As(Role.Leader), kbt, Role.Editor, context).Events.ToArray()
        );

    [Theory]
    [InlineData(Role.Leader, "varres")]
    [InlineData(Role.Editor, "kbt")]
    [InlineData(Role.None, "kbt")]
    public void only_the_organisations_leader_can_grant_or_revoke_a_role(Role role, string organisation)
    {
        Assert.Equal(
            PersonRefusals.NotTheirLeader,
            registered.GrantRole(As(role, organisation), kbt, Role.Editor, context).Refusal
        );
        Assert.Equal(PersonRefusals.NotTheirLeader, editor.RevokeRole(As(role, organisation), kbt).Refusal);
    }

    [Fact]
    public void an_unauthorised_caller_does_not_learn_whether_a_person_exists() =>
        Assert.Equal(
            PersonRefusals.NotTheirLeader,
            Person.None.GrantRole(As(Role.Editor), kbt, Role.Editor, context).Refusal
        );

    [Fact]
    public void granting_a_role_to_an_unknown_person_is_not_found() =>
        Assert.Equal(PersonRefusals.NotFound, Person.None.GrantRole(Caller.System, kbt, Role.Editor, context).Refusal);

    [Fact]
    public void granting_a_role_in_an_unknown_organisation_is_not_found() =>
        Assert.Equal(
            CentreRefusals.NotFound,
            registered.GrantRole(Caller.System, kbt, Role.Editor, context with { OrganisationExists = false }).Refusal
        );

    [Theory]
    [InlineData(Role.None)]
    [InlineData(Role.Operator)]
    public void granting_the_role_none_or_operator_is_refused(Role role) =>
        Assert.Equal(PersonRefusals.UnknownRole, registered.GrantRole(As(Role.Leader), kbt, role, context).Refusal);

    [Fact]
    public void granting_the_same_role_twice_changes_nothing() =>
        Assert.True(IsSo(editor.GrantRole(As(Role.Leader), kbt, Role.Editor, context)));

    [Fact]
    public void a_new_role_replaces_the_old_role_in_the_organisation() =>
        Assert.Equal(
            [new Authority(kbt, Role.Reader)],
            editor.With(new AuthorityGranted(kbt, Role.Reader)).Authorities.ToArray()
        );

    [Fact]
    public void a_revoked_role_ends_at_once() =>
        Assert.Equal(Role.None, editor.With(new AuthorityRevoked(kbt)).RoleFor(kbt));

    [Fact]
    public void revoking_a_role_keeps_roles_in_other_organisations() =>
        Assert.Equal(
            Role.Leader,
            editor
                .With(new AuthorityGranted(new("varres"), Role.Leader))
                .With(new AuthorityRevoked(kbt))
                .RoleFor(new("varres"))
        );

    [Fact]
    public void revoking_a_role_twice_changes_nothing() =>
        Assert.True(IsSo(editor.With(new AuthorityRevoked(kbt)).RevokeRole(As(Role.Leader), kbt)));

    [Fact]
    public void revoking_the_role_of_an_unknown_person_is_not_found() =>
        Assert.Equal(PersonRefusals.NotFound, Person.None.RevokeRole(As(Role.Leader), kbt).Refusal);
}
