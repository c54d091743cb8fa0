using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Formats.Prose;
using NetworkBackend.PersonalData;
using NetworkBackend.Weekly;

namespace NetworkBackend.Shared.Texts;

/// <summary>Replaces a program's public reason for a change if it may have personal data, as "Kari er syk" has. Pure.</summary>
/// <remarks>
/// <para>The desk asks staff instead. Contact details stay, because a reason has them so that people can use them.</para>
/// <para>Rejected alternative: Refusing the request. The check has false alarms, and nobody may watch the program, so
/// people would come to something that is cancelled.</para>
/// </remarks>
internal static class ProgramReasons
{
    public const string Replacement = "Ta kontakt hvis du lurer på noe.";

    /// <summary>The reason to publish.</summary>
    public static string Screen(Command command, string reason)
    {
        var isFromProgram = !command.IsFromDesk && command.By != Caller.System;
        return isFromProgram && HasPersonalData(reason) ? Replacement : reason;
    }

    /// <summary>The exception with the reason to publish.</summary>
    public static WeeklyException Screen(Command command, WeeklyException exception) =>
        exception.Reason is { } reason ? exception with { Reason = Screen(command, reason) } : exception;

    /// <summary>The times with the reasons to publish. A stored reason stays, because staff may have approved it.</summary>
    /// <param name="stored">Null if there are none.</param>
    public static WeeklyTimes Screen(Command command, WeeklyTimes sent, WeeklyTimes? stored)
    {
        var storedReasons = (stored?.Exceptions ?? []).Select(it => it.Reason).ToHashSet(StringComparer.Ordinal);
        var exceptions = sent.Exceptions.Select(it => storedReasons.Contains(it.Reason) ? it : Screen(command, it));
        return sent with { Exceptions = [.. exceptions] };
    }

    private static bool HasPersonalData(string reason)
    {
        // Composing throws for an invalid character, which is refused later.
        var composed = Characters.IndexOfFirstInvalid(reason) is null ? reason.Normalize() : reason;
        return PersonalDataInLinks
            .FindInTextAndLinks(composed, findsNames: false)
            .Any(it => it.Passage.Kind is FindingKind.IdentityNumber or FindingKind.HealthOfAPerson);
    }
}
