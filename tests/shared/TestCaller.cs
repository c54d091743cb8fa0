using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests;

/// <summary>
/// Callers with a role in an organisation, and neither scopes nor a key. Without a person, the caller is a program.
/// </summary>
internal static class TestCaller
{
    public static Caller Reader(OrganisationId organisation, PersonId? person = null) =>
        As(Role.Reader, organisation, person);

    public static Caller Editor(OrganisationId organisation, PersonId? person = null) =>
        As(Role.Editor, organisation, person);

    public static Caller Leader(OrganisationId organisation, PersonId? person = null) =>
        As(Role.Leader, organisation, person);

    public static Caller As(Role role, OrganisationId organisation, PersonId? person = null) =>
        new(person, organisation, role, Scopes: [], Key: null);
}
