namespace NetworkBackend.Formats.Diff;

/// <summary>
/// The farthest point that a search has reached on each diagonal of a box. Reused by later searches to avoid
/// allocations.
/// </summary>
internal sealed class Diagonals(int width, int height)
{
    private readonly int[] _reached = new int[width + height + 3];
    private readonly int _zero = height + 1;
    private int _minDiagonal;
    private int _maxDiagonal;

    public int Lowest { get; private set; }

    public int Highest { get; private set; }

    public int this[int diagonal]
    {
        get => _reached[_zero + diagonal];
        set => _reached[_zero + diagonal] = value;
    }

    public bool IsInRange(int diagonal) => diagonal >= Lowest && diagonal <= Highest;

    public void BeginSearch(EditGraphBox box, int diagonal, int reached)
    {
        _minDiagonal = box.Left - box.Bottom;
        _maxDiagonal = box.Right - box.Top;
        Lowest = Highest = diagonal;
        this[diagonal] = reached;
    }

    /// <summary>
    /// Adds one diagonal on each side. At the corners of the box it removes one instead, because a step uses only every
    /// second diagonal.
    /// </summary>
    /// <param name="nothing">The value of a diagonal that the search has not reached.</param>
    public void WidenRange(int nothing)
    {
        if (Lowest > _minDiagonal)
        {
            this[--Lowest - 1] = nothing;
        }
        else
        {
            Lowest++;
        }

        if (Highest < _maxDiagonal)
        {
            this[++Highest + 1] = nothing;
        }
        else
        {
            Highest--;
        }
    }

    /// <summary>The reached point farthest from the start of the box.</summary>
    public (int X, int Y) FarthestPoint(EditGraphBox box) => ReachedPoints(box).MaxBy(it => it.X + it.Y);

    /// <summary>The reached point nearest to the start of the box.</summary>
    public (int X, int Y) NearestPoint(EditGraphBox box) => ReachedPoints(box).MinBy(it => it.X + it.Y);

    private IEnumerable<(int X, int Y)> ReachedPoints(EditGraphBox box)
    {
        for (var diagonal = Highest; diagonal >= Lowest; diagonal -= 2)
        {
            var x = Math.Clamp(
                this[diagonal],
                Math.Max(box.Left, box.Top + diagonal),
                Math.Min(box.Right, box.Bottom + diagonal)
            );
            yield return (x, x - diagonal);
        }
    }
}
