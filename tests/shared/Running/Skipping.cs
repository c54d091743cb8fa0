using System.Diagnostics.CodeAnalysis;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Running;

/// <summary>Skips a test that has begun. xunit 2 itself can only skip a test when it discovers it.</summary>
internal static class Skipping
{
    /// <summary>Ends the test as skipped unless the condition holds. The reason follows the word "because".</summary>
    public static void Unless([DoesNotReturnIf(false)] bool condition, string reason)
    {
        if (!condition)
        {
            throw new SkippedException(reason);
        }
    }

    /// <summary>The reason, if the test ended by being skipped. Null for a real failure.</summary>
    public static string? ReasonOf(ITestFailed failed)
    {
        var isSkipped = failed.ExceptionTypes[0] == typeof(SkippedException).FullName;
        return isSkipped ? failed.Messages[0] : null;
    }
}

/// <summary>Reports the test that throws it as skipped.</summary>
internal sealed class SkippedException(string reason) : XunitException(reason);
