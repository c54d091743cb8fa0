using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>What the desk says about recommendations.</summary>
internal sealed class RecommendationMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("recommendations.no_text", "Skriv teksten først.", "Skriv teksten først.", "Write the text first."),
        new(
            "recommendations.no_service",
            "Skriv hvilken tjeneste det gjelder.",
            "Skriv kva teneste det gjeld.",
            "Enter which service it is about."),
        new(
            "recommendations.no_date",
            "Velg en dag da dere ser på det igjen.",
            "Vel ein dag då de ser på det att.",
            "Choose a day to look at it again."),
        new("recommendations.date_past", "Velg en dag som kommer.", "Vel ein dag som kjem.", "Choose a day in the future."),
        new(
            "recommendations.too_many",
            "Det er plass til 50 anbefalinger. Slå sammen noen.",
            "Det er plass til 50 tilrådingar. Slå saman nokre.",
            "There is room for 50 recommendations. Combine some."),
        new(
            "recommendations.not_published",
            "Publiser rapporten først, så tjenesten kan lese den.",
            "Publiser rapporten først, så tenesta kan lese han.",
            "Publish the report first, so the service can read it."),
        new(
            "recommendations.answered",
            "Tjenesten har svart på denne, så den kan ikke fjernes. Rett teksten i stedet.",
            "Tenesta har svara på denne, så ho kan ikkje fjernast. Rett teksten i staden.",
            "The service has answered this one, so it cannot be removed. Correct the text instead."),
        new(
            "recommendations.not_service",
            "Tjenesten svarer selv på denne.",
            "Tenesta svarar sjølv på denne.",
            "The service answers this one itself."),
    ];
}
