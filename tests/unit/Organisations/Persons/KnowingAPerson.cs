using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Persons;

/// <summary>A person whom KBT registered.</summary>
public class KnowingAPerson
{
    private static readonly PersonId id = new("per-aaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly OrganisationId varres = new("varres");
    private static readonly Person registered = Person.None.With(new PersonRegistered(kbt));
    private static readonly Person moved = registered.With(new AuthorityGranted(varres, Role.Editor));
    private static readonly Person atBoth = moved.With(new AuthorityGranted(kbt, Role.Editor));

    private static Caller By(string organisation, Role role, PersonId? person = null) =>
        TestCaller.As(role, new OrganisationId(organisation), person);

    private static string? Refused(Person of, Caller by, bool operates = false) =>
        of.CheckVisible(by, id, operates)?.Code;

    [Theory]
    [InlineData("kbt", Role.Leader, null)]
    [InlineData("kbt", Role.Editor, "person.not_found")]
    [InlineData("varres", Role.Leader, "person.not_found")]
    public void only_leaders_of_the_registering_organisation_can_read_a_new_person(
        string organisation,
        Role role,
        string? refused
    ) => Assert.Equal(refused, Refused(registered, By(organisation, role)));

    [Theory]
    [InlineData("kbt", Role.Leader, "person.not_found")]
    [InlineData("varres", Role.Leader, null)]
    [InlineData("varres", Role.Editor, "person.not_found")]
    public void a_former_employers_leader_gets_not_found(string organisation, Role role, string? refused) =>
        Assert.Equal(refused, Refused(moved, By(organisation, role)));

    [Fact]
    public void the_registering_leader_gets_not_found_once_the_person_is_an_operator() =>
        Assert.Equal("person.not_found", Refused(registered, By("kbt", Role.Leader), operates: true));

    [Fact]
    public void a_person_can_read_their_own_record() => Assert.Null(Refused(moved, By("varres", Role.Reader, id)));

    /// <summary>A leader of one organisation can make such a key.</summary>
    [Fact]
    public void a_personal_key_cannot_read_its_person_while_the_person_has_a_role_elsewhere()
    {
        Assert.Equal("person.acts_elsewhere", Refused(atBoth, By("kbt", Role.Reader, id)));
        Assert.Equal("person.acts_elsewhere", Refused(moved, By("varres", Role.Reader, id), operates: true));
        Assert.False(atBoth.IsSelfOrOperator(By("kbt", Role.Leader, id), id, operates: false));
        Assert.False(moved.IsSelfOrOperator(By("varres", Role.Leader, id), id, operates: true));
    }

    [Fact]
    public void a_colleague_who_is_not_a_leader_gets_not_found() =>
        Assert.Equal("person.not_found", Refused(moved, By("varres", Role.Editor, new PersonId("per-bbbbbbbb"))));

    [Fact]
    public void the_public_gets_not_found_for_a_person() =>
        Assert.Equal("person.not_found", Refused(moved, Caller.Public));

    [Fact]
    public void even_the_operator_gets_not_found_for_an_unknown_person() =>
        Assert.Equal("person.not_found", Refused(Person.None, Caller.System));
}
