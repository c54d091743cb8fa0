namespace NetworkBackend.Formats.Diff;

/// <summary>
/// Finds removed and added elements of two sequences, with Myers' algorithm from both ends in linear memory. If the
/// sequences differ so much that the shortest result would take too long, it continues from the farthest point found:
/// the result is still correct, only longer.
/// </summary>
internal sealed class EditScript(int[] before, int[] after)
{
    // The maximum number of elements to compare, which takes a fraction of a second.
    private const int Budget = 16_000_000;

    private readonly int _maxSteps = Math.Clamp(Budget / (before.Length + after.Length + 1), 64, 1024);
    private readonly Diagonals _forward = new(before.Length, after.Length);
    private readonly Diagonals _backward = new(before.Length, after.Length);
    private readonly Stack<EditGraphBox> _open = [];

    /// <summary>For each element of the first sequence, whether it was removed.</summary>
    public bool[] Removed { get; } = new bool[before.Length];

    /// <summary>For each element of the second sequence, whether it was added.</summary>
    public bool[] Added { get; } = new bool[after.Length];

    /// <summary>Compares a part of one sequence with a part of the other.</summary>
    public void MarkDifferencesIn(EditGraphBox wholeBox)
    {
        _open.Push(wholeBox);
        while (_open.TryPop(out var box))
        {
            box = TrimCommonEnds(box);
            if (box.Width == 0 || box.Height == 0)
            {
                Removed.AsSpan(box.Left..box.Right).Fill(true);
                Added.AsSpan(box.Top..box.Bottom).Fill(true);
            }
            else
            {
                var (x, y) = FindMiddlePoint(box);
                _open.Push(box with { Left = x, Top = y });
                _open.Push(box with { Right = x, Bottom = y });
            }
        }
    }

    private EditGraphBox TrimCommonEnds(EditGraphBox box)
    {
        var (left, right, top, bottom) = box;
        while (left < right && top < bottom && before[left] == after[top])
        {
            left++;
            top++;
        }

        while (left < right && top < bottom && before[right - 1] == after[bottom - 1])
        {
            right--;
            bottom--;
        }

        return new(left, right, top, bottom);
    }

    /// <summary>A point on a shortest path, or after too many steps the one farthest from its starting point.</summary>
    private (int X, int Y) FindMiddlePoint(EditGraphBox box)
    {
        _forward.BeginSearch(box, box.Left - box.Top, box.Left);
        _backward.BeginSearch(box, box.Right - box.Bottom, box.Right);
        var isOdd = ((box.Width - box.Height) & 1) != 0;
        for (var steps = 1; steps <= _maxSteps; steps++)
        {
            if (StepForward(box, isOdd) is { } met)
            {
                return met;
            }

            if (StepBackward(box, !isOdd) is { } metBack)
            {
                return metBack;
            }
        }

        var ahead = _forward.FarthestPoint(box);
        var behind = _backward.NearestPoint(box);
        return ahead.X + ahead.Y - box.Left - box.Top > box.Right + box.Bottom - behind.X - behind.Y ? ahead : behind;
    }

    private (int X, int Y)? StepForward(EditGraphBox box, bool meets)
    {
        _forward.WidenRange(-1);
        for (var diagonal = _forward.Highest; diagonal >= _forward.Lowest; diagonal -= 2)
        {
            var x = Math.Max(_forward[diagonal - 1] + 1, _forward[diagonal + 1]);
            while (x < box.Right && x - diagonal < box.Bottom && before[x] == after[x - diagonal])
            {
                x++;
            }

            _forward[diagonal] = x;
            if (meets && _backward.IsInRange(diagonal) && _backward[diagonal] <= x)
            {
                return (x, x - diagonal);
            }
        }

        return null;
    }

    private (int X, int Y)? StepBackward(EditGraphBox box, bool meets)
    {
        _backward.WidenRange(int.MaxValue);
        for (var diagonal = _backward.Highest; diagonal >= _backward.Lowest; diagonal -= 2)
        {
            var x = Math.Min(_backward[diagonal - 1], _backward[diagonal + 1] - 1);
            while (x > box.Left && x - diagonal > box.Top && before[x - 1] == after[x - diagonal - 1])
            {
                x--;
            }

            _backward[diagonal] = x;
            if (meets && _forward.IsInRange(diagonal) && x <= _forward[diagonal])
            {
                return (x, x - diagonal);
            }
        }

        return null;
    }
}

/// <summary>
/// A range of one sequence, from left to right, and a range of the other, from top to bottom. Right and bottom are
/// exclusive.
/// </summary>
internal readonly record struct EditGraphBox(int Left, int Right, int Top, int Bottom)
{
    public int Width => Right - Left;

    public int Height => Bottom - Top;
}
