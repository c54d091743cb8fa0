using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Persons;

/// <summary>Leaders make keys for their staff, so they must not take people of others among them.</summary>
public class GivingSomebodyARole
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly OrganisationId varres = new("varres");
    private static readonly GrantContext context = new(true);
    private static readonly Caller leader = TestCaller.Leader(kbt);
    private static readonly Person own = Person.None.With(new PersonRegistered(kbt));
    private static readonly Person operators = Person.None.With(new PersonRegistered(null));

    private static string? Refused(Person person, Role role = Role.Reader, GrantContext? known = null) =>
        person.GrantRole(leader, kbt, role, known ?? context).Refusal?.Code;

    [Fact]
    public void a_leader_can_give_a_role_to_a_person_registered_by_the_same_organisation() => Assert.Null(Refused(own));

    [Fact]
    public void giving_a_role_to_another_organisations_person_gets_the_same_refusal_as_an_unknown_person()
    {
        var refusal = Person.None.GrantRole(leader, kbt, Role.Reader, context).Refusal;

        Assert.Equal("person.not_found", refusal?.Code);
        Assert.Equal(
            refusal,
            Person.None.With(new PersonRegistered(varres)).GrantRole(leader, kbt, Role.Reader, context).Refusal
        );
        Assert.Equal(refusal, operators.GrantRole(leader, kbt, Role.Reader, context).Refusal);
        Assert.Equal(
            refusal,
            own.With(new AuthorityGranted(varres, Role.Reader)).GrantRole(leader, kbt, Role.Reader, context).Refusal
        );
        Assert.Equal(refusal, own.GrantRole(leader, kbt, Role.Reader, context with { HasOperatorKey = true }).Refusal);
    }

    [Fact]
    public void a_leader_cannot_raise_a_role_that_an_operator_gave()
    {
        var editor = operators.With(new AuthorityGranted(kbt, Role.Editor));

        Assert.Equal("staff.needs_operator", Refused(editor, Role.Leader));
        Assert.Null(Refused(editor, Role.Editor));
        Assert.Null(Refused(editor, Role.Reader));
        Assert.Null(editor.RevokeRole(leader, kbt).Refusal);
    }

    [Fact]
    public void an_operator_can_give_a_role_to_any_person() =>
        Assert.Null(
            own.With(new AuthorityGranted(varres, Role.Reader))
                .GrantRole(Caller.System, kbt, Role.Leader, context with { HasOperatorKey = true })
                .Refusal
        );

    [Fact]
    public void a_leader_cannot_revoke_a_role_in_another_organisation() =>
        Assert.Equal(
            "staff.not_leader",
            own.With(new AuthorityGranted(varres, Role.Reader)).RevokeRole(leader, varres).Refusal?.Code
        );
}
