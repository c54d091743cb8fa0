using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The participants whom a change would touch, by how they hear of it.</summary>
/// <param name="Activity">The activity before the change; null if the caller may not know which it is.</param>
/// <param name="Affected">All of them. The other lists are empty if the caller may not see names just now.</param>
/// <param name="Mailed">Those who get an e-mail.</param>
/// <param name="ToRing">The others.</param>
/// <param name="HasMail">False if the installation sends no e-mail.</param>
public sealed record AffectedPeople(
    ActivityView? Activity,
    ImmutableArray<AffectedParticipant> Affected,
    ImmutableArray<RegistrationView> Mailed,
    ImmutableArray<RegistrationView> ToRing,
    bool HasMail
)
{
    /// <summary>How many get an e-mail, whether or not the caller sees their names.</summary>
    public int Mails { get; init; }

    public int Calls => Affected.Length - Mails;

    internal static async Task<AffectedPeople> Of(
        DeskRequest request,
        ActivityView? activity,
        ImmutableArray<AffectedParticipant> affected,
        CancellationToken cancellation
    )
    {
        var grains = request.At.Grains;
        var all = activity is null
            ? []
            : (await grains.Activity(activity.Id).AllRegistrations(request.By, cancellation)).OrEmpty();
        RegistrationView[] people = [.. all.IntersectBy(affected.Select(it => it.Id), it => it.Id)];
        var hasMail = (await grains.Attention.Mail(request.By, request.Organisation, cancellation)).IsAvailable;
        var mailed = affected.Where(it => hasMail && it.HasEmail).Select(it => it.Id).ToHashSet();
        var undelivered = await grains.Attention.Undelivered([.. mailed], cancellation);
        mailed.ExceptWith(undelivered.Select(it => it.Registration));
        var byMail = people.ToLookup(it => mailed.Contains(it.Id));
        return new(activity, affected, [.. byMail[true]], [.. byMail[false]], hasMail) { Mails = mailed.Count };
    }
}
