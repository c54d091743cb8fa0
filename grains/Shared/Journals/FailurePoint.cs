using System.Diagnostics;
#if FAILURE_POINTS
using System.Globalization;
#endif

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Named places where a test build can crash, wait or fail. <c>NETWORK_FAILURE_POINT</c> selects one:
/// <c>name:kill[:n]</c> at the n-th visit, <c>name:wait:milliseconds</c>, or <c>name:throw</c>. Other builds do not
/// contain them.
/// </summary>
internal static class FailurePoint
{
    /// <summary>Marks a place in the code.</summary>
    /// <param name="isMeant">False for a visit that should not count.</param>
    [Conditional("FAILURE_POINTS")]
    public static void TriggerIfSelected(string name, bool isMeant = true)
    {
#if FAILURE_POINTS
        if (isMeant && plan is { } planned && planned.Name == name)
        {
            planned.TriggerIfDue();
        }
#endif
    }
#if FAILURE_POINTS

    private static readonly PlannedFailure? plan = PlannedFailure.Parse(
        Environment.GetEnvironmentVariable("NETWORK_FAILURE_POINT")
    );

    /// <summary>The selected place and action.</summary>
    internal sealed class PlannedFailure(string name, string action, int number)
    {
        private int _visits;

        public string Name => name;

        public static PlannedFailure? Parse(string? text)
        {
            var parts = (text ?? string.Empty).Split(':');
            return parts switch
            {
                [""] => null,
                [var name, "kill"] => new(name, "kill", 1),
                [var name, "kill" or "wait", var number]
                    when int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value) => new(
                    name,
                    parts[1],
                    value
                ),
                [var name, "throw"] => new(name, "throw", 0),
                _ => throw new FormatException(
                    $"NETWORK_FAILURE_POINT '{text}' is not name:kill[:n], name:wait:milliseconds or name:throw"
                ),
            };
        }

        public void TriggerIfDue()
        {
            switch (action)
            {
                case "kill" when Interlocked.Increment(ref _visits) == number:
                    using (var self = Process.GetCurrentProcess())
                    {
                        self.Kill();
                    }

                    break;
                case "wait":
                    using (var never = new ManualResetEventSlim())
                    {
                        never.Wait(number);
                    }

                    break;
                case "throw":
                    throw new IOException($"failure point {name}");
            }
        }
    }
#endif
}
