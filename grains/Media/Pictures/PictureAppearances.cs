using NetworkBackend.Updates;

namespace NetworkBackend.Pictures;

/// <summary>Where a picture is shown. Asks the items that show it, because they know what a caller may see.</summary>
internal sealed class PictureAppearances(PictureId picture, IReadModel readModel, IGrainFactory grains)
{
    public async Task<bool> IsVisibleTo(Caller by, CancellationToken cancellation)
    {
        foreach (var use in await PictureUses.ListUses(readModel, picture, cancellation))
        {
            if (use.Audience == PictureAudience.Everybody)
            {
                return true;
            }

            if (by.Organisation is null)
            {
                return false;
            }

            if (await IsInItemVisibleToCaller(use.GrainType, use.Id, by, cancellation))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The uses of all copies of its photo, the current ones first.</summary>
    public async Task<ImmutableArray<PhotoUse>> ListUsesOfCopies(Caller by, CancellationToken cancellation)
    {
        var photo = await PhotoCopies.FindPhoto(readModel, picture, cancellation);
        var uses = photo is null ? [] : await PhotoCopies.ListUses(readModel, photo, cancellation);
        List<PhotoUse> named = [];
        foreach (var use in uses)
        {
            named.Add(use.Place == PhotoPlace.Activity ? await WithActivityTitle(use, by, cancellation) : use);
        }

        var sorted = named
            .OrderByDescending(it => it.IsCurrent)
            .ThenBy(it => it.Place)
            .ThenBy(it => it.Title, StringComparer.OrdinalIgnoreCase);
        return [.. sorted];
    }

    private async Task<PhotoUse> WithActivityTitle(PhotoUse use, Caller by, CancellationToken cancellation)
    {
        var activity = await grains.Activity(new(use.Item)).Get(by, cancellation);
        return use with { Title = activity.Value?.Profile.Title };
    }

    private async Task<bool> IsInItemVisibleToCaller(string kind, string id, Caller by, CancellationToken cancellation)
    {
        switch (kind)
        {
            case "update":
                var update = await grains.Update(new(id)).Get(by, cancellation);
                return update.Value?.Content.Pictures.Any(it => it.Id == picture) is true;
            case "activity":
                var activity = await grains.Activity(new(id)).Get(by, cancellation);
                return activity.Value?.Profile.Picture == picture;
            default:
                return false;
        }
    }
}
