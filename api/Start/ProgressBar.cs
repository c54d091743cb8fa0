using System.Globalization;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Shows progress: a growing bar on a terminal, or a line for every tenth if the output is redirected.
/// </summary>
internal sealed class ProgressBar(string things)
{
    private const int Width = 40;
    private int _shown = -1;

    public void Show(long done, long all)
    {
        var steps = Console.IsOutputRedirected ? 10 : Width;
        var isWatched = !Console.IsOutputRedirected;
        var step = all == 0 ? steps : (int)(done * steps / all);
        if (step == _shown)
        {
            return;
        }

        _shown = step;
        var text = string.Create(
            CultureInfo.InvariantCulture,
            $"[{new string('#', step * Width / steps), -Width}] {done} of {all} {things}"
        );
        Console.Write(isWatched ? $"\r{text}{(step == steps ? "\n" : "")}" : $"{text}\n");
    }
}
