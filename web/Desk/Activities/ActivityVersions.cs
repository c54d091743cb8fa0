using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Outcomes;
using NetworkBackend.Versions;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The versions of an activity's texts and programme. Its times and seats are no texts, and stay as they are.</summary>
internal sealed class ActivityVersions(IGrainFactory grains) : IWrittenTogether
{
    public const string Name = "aktivitet";

    public string Kind => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<ActivityId>() is not { } id
            || (await Versions(long.MaxValue, 1)).First() is not { } last
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
        )
        {
            return null;
        }

        var form = ActivityForm.Of(request, activity);
        return new(activity.Profile.Title, request.At.Links.Activity(id), last.Number)
        {
            Expected = activity.Revision,
            IsOpen = activity.State is not (ActivityState.Held or ActivityState.Reported),
            IsPublic = form.IsPublic,
            Before = async (before, limit) =>
                (await Versions(before, limit))
                    .OrEmpty()
                    .Select(it => new VersionInList(it.Number, it.By, it.IsErased)),
            Read = async number =>
                (await Versions(number + 1, 1)).First() is not { IsErased: false } earlier
                    ? null
                    : new(
                        [
                            .. form.TextsOf(earlier.Profile),
                            Field.Text(
                                request.At.Site.Words.Programme,
                                "program",
                                ProgrammeLines.Of(earlier.Programme, earlier.Starts, request.At.Words)
                            ),
                        ],
                        async (command, expected) =>
                            (await grains.Activity(id).Change(command, expected, Back(earlier), cancellation)).Refusal
                    ),
        };

        Task<Outcome<ImmutableArray<ActivityVersion>>> Versions(long before, int limit) =>
            grains.VersionQueries.OfActivity(request.By, id, before, limit, cancellation);

        ActivityChange Back(ActivityVersion earlier) =>
            new(
                form.Restore(earlier.Profile),
                Time: null,
                activity.Starts is { } starts ? ProgrammeLines.Moved(earlier.Programme, earlier.Starts, starts) : null,
                Organisers: null,
                Pools: null,
                Rules: null
            );
    }
}
