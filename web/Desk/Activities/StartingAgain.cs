using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Starts an activity again on another day, here or at another centre of the same person.</summary>
internal static class StartingAgain
{
    /// <summary>The caller's other centres, as far as this browser is signed in to them.</summary>
    public static IEnumerable<OrganisationId> Elsewhere(DeskRequest it) =>
        it
            .Sessions.Select(session => session.Organisation)
            .OfType<OrganisationId>()
            .Where(other => other != it.Organisation && it.At.Site.Centres.Any(centre => centre.Id == other));

    /// <summary>Proposes the activity again, at the same time of the day. The new one belongs to the chosen centre.</summary>
    public static async Task<DeskResponse> Propose(
        IGrainFactory grains,
        DeskRequest it,
        ActivityView activity,
        Func<DeskRequest, Task<DeskResponse>> refused,
        CancellationToken cancellation
    )
    {
        if (HoursForm.Day(it.Text("dag")) is not { } day || activity.Starts is not { } before)
        {
            return await refused(it.With(it.At.Words.SayFirstDay));
        }

        var owner = OrganisationId.TryFrom(it.Text("hos"), out var chosen) ? chosen : it.Organisation;
        ActivityAgain again = new(
            new(null, day.ToDateTime(TimeOnly.FromDateTime(NorwegianDates.Local(before)))),
            null,
            owner
        );
        var plan = await grains.Activity(activity.Id).Again(it.By, again, cancellation);
        if (!plan.Succeeded)
        {
            return await refused(it.With(plan.Refusal));
        }

        var id = it.Made<ActivityId>("act");
        var proposed = await grains
            .Activity(id)
            .Propose(
                it.Command() with
                {
                    By = await CallerAt(grains, it, owner, cancellation),
                },
                plan.Value,
                cancellation
            );
        return proposed.Succeeded
            ? DeskResponse.To($"/desk/{owner}/aktiviteter/{id}", "ny-av-denne")
            : await refused(it.With(proposed.Refusal));
    }

    /// <summary>The same person, acting for another centre with the session that this browser has there.</summary>
    private static async Task<Caller> CallerAt(
        IGrainFactory grains,
        DeskRequest it,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        centre != it.Organisation
        && it.Sessions.FirstOrDefault(session => session.Organisation == centre) is { } session
        && KeyId.In(session.Key) is { } key
        && (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value is { } there
            ? there
            : it.By;
}
