using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Formats.Prose;
using NetworkBackend.PersonalData;
using NetworkBackend.Weekly;

namespace NetworkBackend.Shared.Texts;

/// <summary>Replaces a program's public reason for a change if it may have personal data, as "Kari er syk" has. Pure.</summary>
/// <remarks>
/// <para>The desk asks staff instead. Contact details stay, because a reason has them so that people can use them.</para>
/// <para>Rejected alternative: Refusing the request. The check has false alarms, and often nobody watches the program,
/// so people would come to something that is cancelled.</para>
/// </remarks>
internal static class ProgramReasons
{
    private const string Replacement = "Ta kontakt hvis du lurer på noe.";

    /// <summary>The reason to publish.</summary>
    public static string Screen(Command command, string reason) =>
        IsFromProgram(command) && HasPersonalData(reason) ? Replacement : reason;

    /// <summary>The exceptions with the reasons to publish. A stored reason stays, because staff may have approved it.</summary>
    /// <param name="stored">Null if there are none.</param>
    public static ImmutableArray<WeeklyException> Screen(
        Command command,
        ImmutableArray<WeeklyException> sent,
        WeeklyTimes? stored
    )
    {
        var storedReasons = (stored?.Exceptions ?? []).Select(it => it.Reason).ToHashSet(StringComparer.Ordinal);
        return [.. sent.Select(ScreenUnlessStored)];

        WeeklyException ScreenUnlessStored(WeeklyException exception) =>
            exception.Reason is { } reason && !storedReasons.Contains(reason)
                ? exception with
                {
                    Reason = Screen(command, reason),
                }
                : exception;
    }

    /// <summary>The server's own commands have no fingerprint. They pass on what staff have approved, as for a calendar.</summary>
    private static bool IsFromProgram(Command command) => !command.IsFromDesk && command.Fingerprint.Length > 0;

    private static bool HasPersonalData(string reason)
    {
        // Composing throws for an invalid character, which is refused later.
        var composed = Characters.IndexOfFirstInvalid(reason) is null ? reason.Normalize() : reason;
        return PersonalDataInLinks
            .FindInTextAndLinks(composed, findsNames: false)
            .Any(it => it.Passage.Kind is FindingKind.IdentityNumber or FindingKind.HealthOfAPerson);
    }
}
