using NetworkBackend.Activities;
using NetworkBackend.Attention;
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
                var page = await activity.Registrations(by, null, last?.Id, limit, cancellation);
                refusal ??= page.Refusal;
                return page.Succeeded ? page.Value : [];
            }
        );
        return refusal is null ? allRegistrations : refusal;
    }

    /// <summary>Returns those who may not have an e-mail.</summary>
    public static async Task<ImmutableDictionary<RegistrationId, MailTrouble>> ReadMailFailures(
        this IGrainFactory grains,
        IEnumerable<RegistrationView> among,
        CancellationToken cancellation
    ) =>
        (await grains.Attention.Undelivered([.. among.Select(it => it.Id)], cancellation)).ToImmutableDictionary(
            it => it.Registration,
            it => it.Trouble
        );
}
