using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>What the desk says after a form in a suggestion's card.</summary>
internal sealed class SuggestionMessages : IDeskMessages
{
    public static DeskMessage Reworded { get; } = new(
        "forslag-omskrevet",
        "Forslaget er godtatt med din ordlyd.",
        "Forslaget er godteke med din ordlyd.",
        "Suggestion accepted with your wording.");

    public static DeskMessage Explained { get; } = new(
        "forslag-begrunnet",
        "Begrunnelsen er lagret.",
        "Grunngivinga er lagra.",
        "Reason saved.");

    public static DeskMessage Withdrawn { get; } = new(
        "forslag-trukket",
        "Forslaget er trukket.",
        "Forslaget er trekt.",
        "Suggestion withdrawn.");

    public ImmutableArray<DeskMessage> Refusals { get; } =
    [
        new(
            "amendment.text_unchanged",
            "Ordlyden er den samme som teksten har nå. Skriv inn det du godtar, eller avvis forslaget.",
            "Ordlyden er den same som teksten har no. Skriv inn det du godtek, eller avvis forslaget.",
            "Your wording is the same as the current text. Edit it to include what you accept, or reject the suggestion."),
    ];
}
