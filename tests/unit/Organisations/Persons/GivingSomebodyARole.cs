using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Persons;

/// <summary>Leaders make keys for their staff, so they must not take people of others among them.</summary>
public class GivingSomebodyARole
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly OrganisationId varres = new("varres");
    private static readonly GrantContext facts = new(true);
    private static readonly Caller leader = TestCaller.Leader(kbt);
    private static readonly Person own = Person.None.With(new PersonRegistered(kbt));
    private static readonly Person operators = Person.None.With(new PersonRegistered(null));

    private static string? Refused(Person person, Role role = Role.Reader, GrantContext? known = null) =>
        person.GrantRole(leader, kbt, role, known ?? facts).Refusal?.Code;

    [Fact]
    public void is_for_the_leader_whose_organisation_registered_them() => Assert.Null(Refused(own));

    [Fact]
    public void is_refused_for_people_of_others_as_if_there_were_nobody()
    {
        var refusal = Person.None.GrantRole(leader, kbt, Role.Reader, facts).Refusal;

        Assert.Equal("person.not_found", refusal?.Code);
        Assert.Equal(
            refusal,
            Person.None.With(new PersonRegistered(varres)).GrantRole(leader, kbt, Role.Reader, facts).Refusal
        );
        Assert.Equal(refusal, operators.GrantRole(leader, kbt, Role.Reader, facts).Refusal);
        Assert.Equal(
            refusal,
            own.With(new AuthorityGranted(varres, Role.Reader)).GrantRole(leader, kbt, Role.Reader, facts).Refusal
        );
        Assert.Equal(refusal, own.GrantRole(leader, kbt, Role.Reader, facts with { HasOperatorKey = true }).Refusal);
    }

    [Fact]
    public void is_not_raised_where_an_operator_gave_the_first()
    {
        var editor = operators.With(new AuthorityGranted(kbt, Role.Editor));

        Assert.Equal("staff.needs_operator", Refused(editor, Role.Leader));
        Assert.Null(Refused(editor, Role.Editor));
        Assert.Null(Refused(editor, Role.Reader));
        Assert.Null(editor.RevokeRole(leader, kbt).Refusal);
    }

    [Fact]
    public void is_for_operators_in_any_case() =>
        Assert.Null(
            own.With(new AuthorityGranted(varres, Role.Reader))
                .GrantRole(Caller.System, kbt, Role.Leader, facts with { HasOperatorKey = true })
                .Refusal
        );

    [Fact]
    public void is_refused_to_a_leader_elsewhere_who_would_end_one() =>
        Assert.Equal(
            "staff.not_leader",
            own.With(new AuthorityGranted(varres, Role.Reader)).RevokeRole(leader, varres).Refusal?.Code
        );
}
