namespace NetworkBackend.Web.Front;

/// <summary>The room that a town's name takes on the map, in the units of <c>norway.svg</c>.</summary>
/// <param name="Y">The middle of its line.</param>
internal sealed record MapLabel(int Left, int Right, int Y)
{
    private const int LineHeight = 15;
    private const int LetterWidth = 9;
    private const int Gap = 12;

    /// <summary>East of this lies the north, which has land on the right.</summary>
    private const int MaxSouthernX = 100;

    private static readonly int[] verticalShifts = [0, -9, 9];

    /// <summary>The places beside a town's point, the best one first.</summary>
    public static IEnumerable<MapLabel> CandidatesFor(TownOnMap town)
    {
        var width = town.Name.Length * LetterWidth;
        MapLabel left = new(town.X - Gap - width, town.X - Gap, town.Y);
        MapLabel right = new(town.X + Gap, town.X + Gap + width, town.Y);
        MapLabel[] sides = town.X > MaxSouthernX ? [left] : [right, left];
        return sides.SelectMany(side => verticalShifts.Select(shift => side with { Y = side.Y + shift }));
    }

    public bool Overlaps(MapLabel? other) =>
        other is not null && Math.Abs(Y - other.Y) < LineHeight && Left < other.Right && other.Left < Right;

    public bool Covers(TownOnMap town) =>
        Math.Abs(Y - town.Y) < Gap && town.X > Left - (Gap / 2) && town.X < Right + (Gap / 2);
}
