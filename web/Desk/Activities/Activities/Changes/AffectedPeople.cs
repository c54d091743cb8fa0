using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>The participants whom a change would affect, by how they are notified.</summary>
/// <param name="ActivityBeforeChange">
/// The activity before the change; null if the caller may not know which it is.
/// </param>
/// <param name="AllParticipants">
/// All of them. The other lists are empty if the caller may not see names just now.
/// </param>
/// <param name="ToEmail">Those who get an e-mail.</param>
/// <param name="ToCall">The others.</param>
/// <param name="CanSendMail">False if the installation sends no e-mail.</param>
public sealed record AffectedPeople(
    ActivityView? ActivityBeforeChange,
    ImmutableArray<AffectedParticipant> AllParticipants,
    ImmutableArray<RegistrationView> ToEmail,
    ImmutableArray<RegistrationView> ToCall,
    bool CanSendMail
)
{
    /// <summary>How many get an e-mail, whether or not the caller sees their names.</summary>
    public int MailCount { get; init; }

    public int CallCount => AllParticipants.Length - MailCount;

    internal static async Task<AffectedPeople> Load(
        DeskRequest request,
        ActivityView? activity,
        ImmutableArray<AffectedParticipant> affected,
        CancellationToken cancellation
    )
    {
        var grains = request.Context.Grains;
        var allRegistrations = activity is null
            ? []
            : (await grains.Activity(activity.Id).ReadAllRegistrations(request.By, cancellation)).OrEmpty();
        RegistrationView[] people = [.. allRegistrations.IntersectBy(affected.Select(it => it.Id), it => it.Id)];
        var hasMail = (
            await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation)
        ).IsAvailable;
        var mailed = affected.Where(it => hasMail && it.HasEmail).Select(it => it.Id).ToHashSet();
        var undelivered = await grains.NotificationSettings.ListUndeliveredMail([.. mailed], cancellation);
        mailed.ExceptWith(undelivered.Select(it => it.Registration));
        var byMail = people.ToLookup(it => mailed.Contains(it.Id));
        return new(activity, affected, [.. byMail[true]], [.. byMail[false]], hasMail) { MailCount = mailed.Count };
    }
}
