using NetworkBackend.Persons;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>Names the people who wrote something: colleagues by their name, others by their centre.</summary>
internal sealed class AuthorNameLookup(IGrainFactory grains)
{
    private const int MaxStaff = 500;

    /// <summary>The names of the caller's colleagues.</summary>
    public async Task<ImmutableDictionary<PersonId, string>> LoadColleagueNames(
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var staff = request.Context.Organisation is { } ownOrganisation
            ? (await grains.PersonQueries.ListStaff(request.By, ownOrganisation, null, MaxStaff, cancellation)).Value
            : [];
        return (staff.IsDefault ? [] : staff)
            .Where(one => one.Details?.Name is { Length: > 0 })
            .ToImmutableDictionary(one => one.Person, one => one.Details!.Name);
    }

    /// <summary>The name of an author; null for the operator and for programs.</summary>
    public static string? NameOf(Authorship author, ImmutableDictionary<PersonId, string> colleagues, DeskContext at) =>
        author switch
        {
            { Person: { } person } when colleagues.TryGetValue(person, out var name) => name,
            { Organisation: { } organisation } => at.Site.NameOf(organisation),
            _ => null,
        };

    /// <summary>True for what the caller wrote, perhaps in another tab.</summary>
    public static bool IsCaller(Authorship author, DeskContext at) =>
        author.Person is { } person && person == at.By.Person;
}
