using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>Reads the caller's name and e-mail address.</summary>
internal static class OwnDetails
{
    private const int MaxColleagues = 200;

    /// <summary>
    /// A session cannot read a person who also acts for another organisation, but it sees the colleagues, as they all do.
    /// </summary>
    public static async Task<PersonDetails?> Read(DeskRequest request, CancellationToken cancellation)
    {
        if (request.By.Person is not { } person)
        {
            return null;
        }

        var grains = request.Context.Grains;
        if (await grains.Person(person).Get(request.By, cancellation) is { Succeeded: true } found)
        {
            return found.Value.Details;
        }

        var staff = await grains.PersonQueries.ListStaff(
            request.By,
            request.Organisation,
            null,
            MaxColleagues,
            cancellation
        );
        return staff.Succeeded ? staff.Value.FirstOrDefault(colleague => colleague.Person == person)?.Details : null;
    }
}
