using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.OpeningHours;

/// <summary>The texts about the place that somebody names.</summary>
internal static class PlaceWords
{
    extension(SiteWords words)
    {
        public string NotFound => words["Vi fant ikke", "Vi fann ikkje", "We could not find"];
        public string ThisIsNear => words[
            "Her er det som er nærmest", "Her er det som er nærmast", "Showing results near"];
        public string IsLarge => words["er stort", "er stort", "is a large area"];
        public string FarFromEveryCentre => words[
            "Det er langt til nærmeste senter:",
            "Det er langt til nærmaste senter:",
            "The nearest centre is some distance away:"];
        public string ByTelephoneAndVideo => words[
            "Se tilbud på telefon og video",
            "Sjå tilbod på telefon og video",
            "See what you can join by phone or video"];
        public string DidYouMean => words[
            "Mente du et annet sted?", "Meinte du ein annan stad?", "Did you mean somewhere else?"];
        public string TryAnother => words[
            "Skriv et postnummer, en by eller en kommune. Her er alle sentrene:",
            "Skriv eit postnummer, ein by eller ein kommune. Her er alle sentera:",
            "Enter a postcode, town or municipality. Here are all the centres:"];
    }
}
