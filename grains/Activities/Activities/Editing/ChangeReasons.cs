using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>The public reason for a change of format or schedule, as it is stored. Pure.</summary>
internal static class ChangeReasons
{
    /// <summary>Normalises what somebody has typed, and screens a program's. The result may be empty.</summary>
    public static Outcome<StoredText> Prepare(Command command, string typed)
    {
        var (normalised, refusal) = NormalisedText.Normalise(ProgramReasons.Screen(command, typed));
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
