using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.OpenDoors;

/// <summary>The texts about the place that somebody names.</summary>
internal static class PlaceWords
{
    extension(SiteWords words)
    {
        public string NotFound => words["Vi fant ikke", "Vi fann ikkje"];
        public string ThisIsNear => words["Her er det som er nærmest", "Her er det som er nærmast"];
        public string IsLarge => words["er stort", "er stort"];
        public string FarFromEveryCentre => words["Det er langt til nærmeste senter:", "Det er langt til nærmaste senter:"];
        public string ByTelephoneAndVideo => words["Se tilbud på telefon og video", "Sjå tilbod på telefon og video"];
        public string DidYouMean => words["Mente du et annet sted?", "Meinte du ein annan stad?"];
        public string TryAnother => words[
            "Skriv et postnummer, en by eller en kommune. Her er alle sentrene:", "Skriv eit postnummer, ein by eller ein kommune. Her er alle sentera:"];
    }
}
