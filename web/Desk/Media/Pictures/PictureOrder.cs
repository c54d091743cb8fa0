using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>The order of an update's pictures in its form, as ids separated by spaces.</summary>
internal static class PictureOrder
{
    /// <summary>The hidden field with the order.</summary>
    public const string Name = "bilder";

    /// <summary>The hidden field with the order that editing started from.</summary>
    public const string Before = "var-bilder";

    /// <summary>The buttons that move a picture. Their value is the number of steps, and the id.</summary>
    public const string Move = "flytt";

    /// <summary>A form can have too many pictures until staff have removed some, but not any number.</summary>
    private const int MaxPictures = 10 * UpdatePicture.Most;

    public static ImmutableArray<PictureId> Parse(string ids) =>
        [
            .. ids.Split(' ')
                .Where(it => PictureId.TryFrom(it, out _))
                .Distinct()
                .Take(MaxPictures)
                .Select(it => new PictureId(it)),
        ];

    /// <summary>The typed order, with what colleagues have added and removed since the form was opened.</summary>
    public static ImmutableArray<PictureId> MergeConcurrentChanges(
        ImmutableArray<PictureId> before,
        ImmutableArray<PictureId> typedPictures,
        ImmutableArray<PictureId> storedPictures
    )
    {
        if (typedPictures.Take(before.Length).SequenceEqual(before))
        {
            return [.. storedPictures.Union(typedPictures.Skip(before.Length))];
        }

        var removed = before.Except(storedPictures);
        var added = storedPictures.Except(before);
        return [.. typedPictures.Except(removed).Union(added)];
    }

    /// <summary>The order after one of the buttons.</summary>
    public static ImmutableArray<PictureId> ApplyMoveButton(ImmutableArray<PictureId> order, string button)
    {
        if (button.Split(' ') is not [var distance, var id] || !short.TryParse(distance, out var steps))
        {
            return order;
        }

        var from = order.IndexOf(new PictureId(id));
        return from < 0
            ? order
            : order.RemoveAt(from).Insert(Math.Clamp(from + steps, 0, order.Length - 1), order[from]);
    }

    /// <summary>Puts a picture into the place of another, or first if there was none. Null removes the other.</summary>
    public static ImmutableArray<PictureId> ReplacePicture(
        ImmutableArray<PictureId> order,
        PictureId? old,
        PictureId? replacement
    )
    {
        if (old == replacement)
        {
            return order;
        }

        var place = old is null ? 0 : Math.Max(0, order.IndexOf(old.Value));
        var others = order.RemoveAll(it => it == old);
        return replacement is { } id && !others.Contains(id) ? others.Insert(place, id) : others;
    }
}
