using NetworkBackend.Weekly;

namespace NetworkBackend.Shared.Texts;

/// <summary>Chooses what people read about a cancellation, a move or a closing. The sender decides. Pure.</summary>
/// <remarks>
/// <para>A reason that is not public is never stored, so every stored reason is public.</para>
/// <para>Rejected alternative: Refusing a reason that is not public. Often nobody watches the program, so people would
/// come to something that is cancelled.</para>
/// </remarks>
internal static class PublicReasons
{
    /// <summary>What people read instead of a reason that is not public.</summary>
    public const string General = "Ta kontakt hvis du lurer på noe.";

    public static string GeneralIn(string? language) =>
        language switch
        {
            "en" => "Please get in touch if you have any questions.",
            "nn" => "Ta kontakt om du lurer på noko.",
            _ => General,
        };

    /// <param name="isPublic">What the sender says; null if it says nothing.</param>
    /// <param name="isStored">True if the sender sends back a stored reason.</param>
    public static bool MayPublish(string? reason, bool? isPublic, bool isStored) =>
        string.IsNullOrWhiteSpace(reason) || (isPublic ?? isStored);

    /// <summary>An exception that is added to the stored ones, with the reason to publish.</summary>
    /// <param name="stored">Null if there are none.</param>
    public static WeeklyException Choose(WeeklyException sent, WeeklyTimes? stored) =>
        ChooseAmong(sent, stored?.Exceptions ?? [], omitted: []);

    /// <summary>Exceptions that replace the stored ones, with the reasons to publish.</summary>
    /// <param name="stored">Null if there are none.</param>
    public static ImmutableArray<WeeklyException> Choose(ImmutableArray<WeeklyException> sent, WeeklyTimes? stored)
    {
        var storedExceptions = stored?.Exceptions ?? [];
        var omitted = storedExceptions.RemoveAll(exception => sent.Any(it => HaveSameDays(it, exception)));
        return [.. sent.Select(it => ChooseAmong(it, storedExceptions, omitted))];
    }

    /// <param name="omitted">The stored exceptions that are left out. Their reasons can move to new days.</param>
    private static WeeklyException ChooseAmong(
        WeeklyException sent,
        ImmutableArray<WeeklyException> stored,
        ImmutableArray<WeeklyException> omitted
    )
    {
        var isShownAlready = stored.Any(it => it.Reason == sent.Reason && ShareADay(it, sent));
        var isMoved = omitted.Any(it => it.Reason == sent.Reason) && !stored.Any(it => HaveSameDays(it, sent));
        var reason = MayPublish(sent.Reason, sent.ReasonIsPublic, isShownAlready || isMoved) ? sent.Reason : General;
        return sent with { Reason = reason, ReasonIsPublic = null };
    }

    private static bool HaveSameDays(WeeklyException one, WeeklyException other) =>
        one.Date == other.Date && one.Last == other.Last;

    private static bool ShareADay(WeeklyException one, WeeklyException other) =>
        one.Date <= other.Last && other.Date <= one.Last;
}
