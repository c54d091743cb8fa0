using NetworkBackend.Activities;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Reads complete lists of registrations.</summary>
internal static class RegistrationReader
{
    /// <summary>Returns all registrations in order of arrival.</summary>
    public static async Task<Outcome<ImmutableArray<RegistrationView>>> ReadAllRegistrations(
        this IActivityGrain activity,
        Caller by,
        CancellationToken cancellation
    )
    {
        Refusal? refusal = null;
        var allRegistrations = await PaginatedLists.ReadAll<RegistrationView>(
            async (last, limit) =>
            {
                var page = await activity.ListRegistrations(by, null, last?.Id, limit, cancellation);
                refusal ??= page.Refusal;
                return page.Succeeded ? page.Value : [];
            }
        );
        return refusal is null ? allRegistrations : refusal;
    }
}
