using NetworkBackend.Recommendations;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Recommendations;

/// <summary>The texts about recommendations of reports.</summary>
internal static class RecommendationWords
{
    extension(SiteWords words)
    {
        public string Recommendations => words["Anbefalinger", "Tilrådingar", "Recommendations"];
        public string To => words["Til", "Til", "To"];
        public string NoAnswerYet => words[
            "Tjenesten har ikke svart ennå.", "Tenesta har ikkje svara enno.", "The service has not responded yet."];
        public string LookingAgain => words[
            "Begge ser på det igjen", "Begge ser på det att", "To be reviewed on"];
        public string RecordedBy => words[
            "Tjenesten svarte. Svaret er ført inn av",
            "Tenesta svara. Svaret er ført inn av",
            "The service’s response was recorded by"];
        public string Earlier => words["Det som sto før", "Det som stod før", "Earlier responses"];
        public string NoLongerShown => words[
            "Teksten vises ikke lenger.", "Teksten blir ikkje vist lenger.", "This text is no longer shown."];
        public string Erased => words["Teksten er slettet.", "Teksten er sletta.", "The text has been erased."];
        public string TheService => words["tjenesten", "tenesta", "the service"];

        public string LabelOf(ServiceAnswer answer) => answer switch
        {
            ServiceAnswer.WillDo => words["Vil gjøre det", "Vil gjere det", "Accepted"],
            ServiceAnswer.Partly => words["Vil gjøre noe av det", "Vil gjere noko av det", "Partly accepted"],
            _ => words["Vil ikke gjøre det", "Vil ikkje gjere det", "Declined"],
        };

        public string LabelOf(RecommendationStep step) => step switch
        {
            RecommendationStep.Written => words["Anbefalt", "Tilrådd", "Recommended"],
            RecommendationStep.Answered => words["Svart", "Svara", "Responded"],
            _ => words["Sett på igjen", "Sett på att", "Reviewed"],
        };
    }
}
