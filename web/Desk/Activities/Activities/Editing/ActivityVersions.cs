using NetworkBackend.Activities;
using NetworkBackend.Versions;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>
/// The versions of an activity's texts and programme. Its times and seats are no texts, and stay as they are.
/// </summary>
internal sealed class ActivityVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "aktivitet";

    public string PathSegment => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await Versions(long.MaxValue, 1)).FirstOrNull() is not { } last
            || (await grains.Activity(id).GetWithActions(request.By, cancellation)).Value is not { } activity
        )
        {
            return null;
        }

        var form = ActivityForm.Build(request, activity);
        return new(activity.Profile.Title, request.Context.Links.Activity(id), last.Number)
        {
            ExpectedVersion = activity.Revision,
            IsEditable = activity.Allows(ActivityAction.Replan),
            IsPublic = form.IsPublic,
            ListVersionsBefore = async (before, limit) =>
                (await Versions(before, limit))
                    .OrEmpty()
                    .Select(it => new VersionInList(it.Number, it.By, it.IsErased)),
            ReadVersion = async number =>
                (await Versions(number + 1, 1)).FirstOrNull() is not { IsErased: false } earlier
                    ? null
                    : new(
                        [
                            .. form.TextFieldsOfVersion(earlier.Profile),
                            Field.TextArea(
                                request.Context.Site.Words.Programme,
                                "program",
                                ProgrammeLines.Format(earlier.Programme, earlier.Starts, request.Context.Words)
                            ),
                        ],
                        async (command, expected) =>
                            (await grains.Activity(id).Edit(command, expected, Back(earlier), cancellation)).Refusal
                    ),
        };

        Task<Outcome<ImmutableArray<ActivityVersion>>> Versions(long before, int limit) =>
            grains.VersionQueries.ListActivityVersions(request.By, id, before, limit, cancellation);

        ActivityChange Back(ActivityVersion earlier) =>
            new(
                form.WithTextsOfVersion(earlier.Profile),
                Time: null,
                activity.Starts is { } starts
                    ? ProgrammeLines.ShiftSessions(earlier.Programme, earlier.Starts, starts)
                    : null,
                Organisers: null,
                Pools: null,
                Rules: null
            );
    }
}
