using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Persons;

public class ErasingAPerson
{
    private static readonly PersonId id = new("per-aaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly Person registered = Person.None.With(new PersonRegistered(kbt));
    private static readonly Person editor = registered.With(new AuthorityGranted(new("varres"), Role.Editor));
    private static readonly Person erased = editor.With(new PersonErased());
    private static readonly Caller oneself = TestCaller.Editor(new("varres"), id);

    private static Caller Leader(string organisation) => TestCaller.Leader(new OrganisationId(organisation));

    [Fact]
    public void the_person_or_the_operator_can_erase_a_person()
    {
        Assert.Equal([new PersonErased()], editor.Erase(oneself, id, operates: false).Events.ToArray());
        Assert.Equal([new PersonErased()], editor.Erase(Caller.System, id, operates: false).Events.ToArray());
    }

    [Theory]
    [InlineData("kbt", "person.not_found")]
    [InlineData("varres", "person.not_oneself")]
    [InlineData("bikuben", "person.not_found")]
    public void a_leader_cannot_erase_another_person(string organisation, string code) =>
        Assert.Equal(code, editor.Erase(Leader(organisation), id, operates: false).Refusal?.Code);

    [Fact]
    public void erasing_an_unknown_person_is_not_found() =>
        Assert.Equal(PersonRefusals.NotFound, Person.None.Erase(Caller.System, id, operates: false).Refusal);

    [Fact]
    public void erasing_a_person_twice_changes_nothing() =>
        Assert.True(erased.Erase(Caller.System, id, operates: false) is { Refusal: null, Events.IsEmpty: true });

    [Fact]
    public void erasing_a_person_ends_all_their_roles() =>
        Assert.Equal((Role.None, 0), (erased.RoleFor(new("varres")), erased.Authorities.Length));

    [Fact]
    public void an_erased_person_cannot_get_a_role_or_be_registered_again()
    {
        Assert.Equal(PersonRefusals.Erased, erased.GrantRole(Leader("kbt"), kbt, Role.Editor, new(true)).Refusal);
        Assert.Equal(PersonRefusals.Exists, erased.Register(Caller.System, new("Kari", null)).Refusal);
    }
}
