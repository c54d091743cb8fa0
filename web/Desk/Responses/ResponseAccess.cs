using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Members;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Decides which parts of a joint text's pages a caller sees.</summary>
internal static class ResponseAccess
{
    /// <summary>True for editors of the organisation that leads the response, and for operators.</summary>
    public static bool IsLead(this Caller by, ResponseView response) => by.MayEditFor(response.Lead);

    /// <summary>True for the lead, and for editors of the section's contributors.</summary>
    public static bool MaySeeVersions(this Caller by, ResponseView response, IEnumerable<OrganisationId> contributors) =>
        by.IsLead(response) || contributors.Any(by.MayEditFor);
}
