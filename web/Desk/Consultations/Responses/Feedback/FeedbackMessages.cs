using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Feedback;

/// <summary>What the desk says about reply dates and replies to a draft.</summary>
internal sealed class FeedbackMessages : IDeskMessages
{
    public static DeskMessage ReplyDateSaved { get; } = new(
        "svarfrist-lagret",
        "Svarfristen er lagret.",
        "Svarfristen er lagra.",
        "Reply date saved.");

    public static DeskMessage RepliedNothingToAdd { get; } = new(
        "ingen-innspill",
        "Dere har svart at dere ikke har noe å legge til. Det er ikke en signatur.",
        "De har svara at de ikkje har noko å leggje til. Det er ikkje ein signatur.",
        "You have replied that you have nothing to add. This is not a signature.");

    public ImmutableArray<DeskMessage> Refusals { get; } =
    [
        new(
            "response.reply_date_invalid",
            "Velg i dag eller en senere dag som svarfrist, eller la feltet stå tomt.",
            "Vel i dag eller ein seinare dag som svarfrist, eller lat feltet stå tomt.",
            "Choose today or a later day as the reply date, or leave it blank."),
        new(
            "response.no_feedback_asked",
            "Runden med innspill er over. Les teksten, og svar på om dere står bak den.",
            "Runden med innspel er over. Les teksten, og svar på om de står bak han.",
            "The round of feedback is over. Read the text, then sign or decline."),
    ];
}
