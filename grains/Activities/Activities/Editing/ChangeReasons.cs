using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>The public reason for a change of format or schedule, as it is stored. Pure.</summary>
internal static class ChangeReasons
{
    /// <summary>What somebody has typed if it is public, or else the general sentence.</summary>
    /// <param name="stored">The activity's current reason; null for none.</param>
    public static string Choose(string typed, bool? isPublic, string? stored, string? language)
    {
        var isStored = stored is not null && Prepare(typed).Value?.Body == stored;
        return PublicReasons.MayPublish(typed, isPublic, isStored) ? typed : PublicReasons.GeneralIn(language);
    }

    /// <summary>Normalises a reason that is public. The result may be empty.</summary>
    public static Outcome<StoredText> Prepare(string reason)
    {
        var (normalised, refusal) = NormalisedText.Normalise(reason);
        return normalised is null ? refusal! : StoredTextFactory.FromBody(normalised.Text.Trim());
    }

    /// <summary>The reason for a change that nobody has explained.</summary>
    public static string GeneralIn(string language) =>
        language switch
        {
            "en" => "The organiser has changed the programme.",
            "nn" => "Arrangøren har endra programmet.",
            _ => "Arrangøren har endret programmet.",
        };
}
