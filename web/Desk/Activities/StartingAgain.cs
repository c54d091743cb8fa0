using NetworkBackend.Activities;
using NetworkBackend.Calendars;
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
    public static IEnumerable<OrganisationId> Elsewhere(DeskRequest request) =>
        request
            .Sessions.Select(session => session.Organisation)
            .OfType<OrganisationId>()
            .Where(other => other != request.Organisation && request.At.Site.Centres.Any(centre => centre.Id == other));

    /// <summary>Proposes the activity again, at the same time of the day. The new one belongs to the chosen centre.</summary>
    public static async Task<DeskResponse> Propose(
        IGrainFactory grains,
        DeskRequest request,
        ActivityView activity,
        Func<DeskRequest, Task<DeskResponse>> refused,
        CancellationToken cancellation
    )
    {
        if (HoursForm.Day(request.Text("dag")) is not { } day || activity.Starts is not { } before)
        {
            return await refused(request.With(request.At.Words.SayFirstDay));
        }

        var owner = OrganisationId.TryFrom(request.Text("hos"), out var chosen) ? chosen : request.Organisation;
        ActivityAgain again = new(
            new Moment(null, day.ToDateTime(TimeOnly.FromDateTime(NorwegianDates.Local(before)))),
            null,
            owner
        );
        var plan = await grains.Activity(activity.Id).Again(request.By, again, cancellation);
        if (!plan.Succeeded)
        {
            return await refused(request.With(plan.Refusal));
        }

        var id = request.Made<ActivityId>("act");
        var proposed = await grains
            .Activity(id)
            .Propose(
                request.Command() with
                {
                    By = await CallerAt(grains, request, owner, cancellation),
                },
                plan.Value,
                cancellation
            );
        return proposed.Succeeded
            ? DeskResponse.To(DeskLinks.Of(owner).Activity(id), ActivityMessages.Copied)
            : await refused(request.With(proposed.Refusal));
    }

    /// <summary>The same person, acting for another centre with the session that this browser has there.</summary>
    private static async Task<Caller> CallerAt(
        IGrainFactory grains,
        DeskRequest request,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        centre != request.Organisation
        && request.Sessions.FirstOrDefault(session => session.Organisation == centre) is { } session
        && KeyId.In(session.Key) is { } key
        && (await grains.ApiKey(key).Authenticate(session.Key, cancellation)).Value is { } there
            ? there
            : request.By;
}
