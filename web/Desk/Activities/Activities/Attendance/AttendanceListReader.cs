using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Loads an attendance list, or one row of it. Both are null for a caller who may not see them.</summary>
internal sealed class AttendanceListReader(IGrainFactory grains) : ISingleton
{
    public async Task<AttendanceListModel?> ReadList(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var grain = grains.Activity(id);
        var activity = await grain.GetWithActions(request.By, cancellation);
        var registrations = await grain.ReadAllRegistrations(request.By, cancellation);
        if (!activity.Succeeded || !registrations.Succeeded)
        {
            return null;
        }

        var mail = await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation);
        var list = await BuildModel(request, activity.Value, registrations.Value, cancellation);
        var followUps = await grain.ListParticipantsToContact(request.By, mail.IsAvailable, cancellation);
        list = list with
        {
            CanSendMail = mail.IsAvailable,
            CheckInLink = await grain.GetCheckInLink(request.By, cancellation),
            FollowUps = followUps.Where(it => it.Kind != FollowUpKind.Needs).ToLookup(it => it.Id, it => it.Kind),
            ChangedNeeds = [.. followUps.Where(it => it.Kind == FollowUpKind.Needs).Select(it => it.Id)],
            Messages = await grain.ListSentMessages(request.By, cancellation),
        };
        return list with { Calls = await CallList.Load(request, list, cancellation) };
    }

    public async Task<AttendanceListModel?> ReadRow(
        DeskRequest request,
        ActivityId id,
        RegistrationId person,
        CancellationToken cancellation
    )
    {
        var activity = await grains.Activity(id).Get(request.By, cancellation);
        var registration = await grains.Activity(id).GetRegistration(request.By, person, cancellation);
        if (!activity.Succeeded || !registration.Succeeded)
        {
            return null;
        }

        var row = await BuildModel(request, activity.Value, [registration.Value], cancellation);
        return row with { Address = row.Address with { Person = null } };
    }

    private async Task<AttendanceListModel> BuildModel(
        DeskRequest request,
        ActivityView activity,
        ImmutableArray<RegistrationView> registrations,
        CancellationToken cancellation
    )
    {
        var address = AttendanceListAddress.Read(request, activity.Id);
        var day = SelectDay(activity, address.Day, request.Context.Site.Now);
        ImmutableArray<RegistrationId> ids = [.. registrations.Select(it => it.Id)];
        var undelivered = await grains.NotificationSettings.ListUndeliveredMail(ids, cancellation);
        ParticipantActionsQuery query = new(ids, day);
        var actions = await grains
            .Activity(activity.Id)
            .ListAllowedRegistrationActions(request.By, query, cancellation);
        return new(activity, registrations, actions.ByRegistration(), address with { Day = day })
        {
            ChecksInAddedPeople = actions.ChecksInAddedPeople,
            UndeliveredMail = undelivered.ToImmutableDictionary(it => it.Registration),
        };
    }

    /// <summary>The chosen day, or the one that it is; null for an activity of one day.</summary>
    private static DateOnly? SelectDay(ActivityView activity, DateOnly? chosen, DateTimeOffset now)
    {
        if (activity.Days.IsDefaultOrEmpty)
        {
            return null;
        }

        return chosen is { } day && activity.Days.Contains(day) ? day : activity.DayAt(NorwegianDates.ToLocal(now));
    }
}
