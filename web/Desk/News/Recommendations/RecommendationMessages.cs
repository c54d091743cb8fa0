using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>What the desk says about recommendations.</summary>
internal sealed class RecommendationMessages : IDeskMessages
{
    public static DeskMessage Saved { get; } =
        new("anbefaling-ok", "Anbefalingen er lagret.", "Tilrådinga er lagra.", "Recommendation saved.");

    public static DeskMessage Removed { get; } =
        new("anbefaling-fjernet-ok", "Anbefalingen er fjernet.", "Tilrådinga er fjerna.", "Recommendation removed.");

    public static DeskMessage AnswerSaved { get; } =
        new("anbefaling-svar-ok", "Svaret er lagret.", "Svaret er lagra.", "Response saved.");

    public static DeskMessage FollowUpSaved { get; } =
        new("oppfolging-ok", "Oppfølgingen er lagret.", "Oppfølginga er lagra.", "Follow-up saved.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("recommendations.no_text", "Skriv teksten først.", "Skriv teksten først.", "Enter some text first."),
        new(
            "recommendations.no_service",
            "Skriv hvilken tjeneste det gjelder.",
            "Skriv kva teneste det gjeld.",
            "Enter the name of the service."),
        new(
            "recommendations.no_date",
            "Velg en dag da dere ser på det igjen.",
            "Vel ein dag då de ser på det att.",
            "Choose a review date."),
        new("recommendations.date_past", "Velg en dag som kommer.", "Vel ein dag som kjem.", "Choose a date in the future."),
        new(
            "recommendations.too_many",
            "Det er plass til 50 anbefalinger. Slå sammen noen.",
            "Det er plass til 50 tilrådingar. Slå saman nokre.",
            "A report can have up to 50 recommendations. Try combining some."),
        new(
            "recommendations.not_published",
            "Publiser rapporten først, så tjenesten kan lese den.",
            "Publiser rapporten først, så tenesta kan lese han.",
            "Publish the report first so that the service can read it."),
        new(
            "recommendations.answered",
            "Tjenesten har svart på denne, så den kan ikke fjernes. Rett teksten i stedet.",
            "Tenesta har svara på denne, så ho kan ikkje fjernast. Rett teksten i staden.",
            "The service has already responded, so this cannot be removed. Edit the wording instead."),
        new(
            "recommendations.not_service",
            "Tjenesten svarer selv på denne.",
            "Tenesta svarar sjølv på denne.",
            "Only the service can respond to this recommendation."),
    ];
}
