using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Updates;

/// <summary>The texts about news.</summary>
internal static class NewsWords
{
    extension(SiteWords words)
    {
        public string TogetherBy => words["Sammen:", "Saman:", "Co-published by"];
        public string ShareIt => words[
            "Kjenner du noen som bør se dette?",
            "Kjenner du nokon som bør sjå dette?",
            "Know someone who should see this?"];
        public string TextMessage => words["SMS", "SMS", "Text message"];
        public string CopyLink => words["Kopier lenka", "Kopier lenkja", "Copy link"];
        public string GetTheNews => words["Få nyhetene", "Få nyheitene", "Follow our news"];
        public string SeeActivity => words["Les mer om aktiviteten", "Les meir om aktiviteten", "More about the activity"];
        public string ReadResponse => words["Les svaret", "Les svaret", "Read the response"];
        public string News => words["Nyheter", "Nyheiter", "News"];
        public string AllNews => words["Alle nyheter", "Alle nyheiter", "All news"];
        public string JointNewsLead => words[
            "Saker som flere sentre står bak.",
            "Saker som fleire senter står bak.",
            "Updates co-published by several centres."];
        public string OlderNews => words["Eldre nyheter", "Eldre nyheiter", "Older news"];
        public string NoNews => words[
            "Det er ingen nyheter her ennå.", "Det er ingen nyheiter her enno.", "There is no news yet."];
        public string Changed => words["endret", "endra", "updated"];
        public string FirstPublishedAt => words["Først publisert hos", "Først publisert hos", "First published at"];
        public string MorePicturesAt(string host) => words[$"Se flere bilder hos {host}", $"Sjå fleire bilete hos {host}", $"See more pictures at {host}"];
        public string PlainLanguage => words["Lettlest", "Lettlese", "Easy-read Norwegian"];
        public string OrdinaryLanguage => words["Vanlig tekst", "Vanleg tekst", "Standard text"];
        public string Topics => words["Temaer", "Tema", "Topics"];
        public string NewsFeed => words["Nyheter (RSS)", "Nyheiter (RSS)", "News (RSS)"];
    }
}
