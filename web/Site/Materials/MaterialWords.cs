using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Materials;

/// <summary>The texts about materials and files.</summary>
internal static class MaterialWords
{
    private const double Megabyte = 1024 * 1024;
    private const int Minute = 60;

    extension(SiteWords words)
    {
        public string Materials => words["Ressurser", "Ressursar", "Materials"];
        public string MaterialsLead => words[
            "Rapporter, hefter, kort og filmer som sentrene har laget. Bruk dem fritt.",
            "Rapportar, hefte, kort og filmar som sentera har laga. Bruk dei fritt.",
            "Reports, booklets, cards and films made by the centres. They are free to use."];
        public string WhatKind => words["Slag", "Slag", "Type"];
        public string WhomFor => words["For hvem", "For kven", "Audience"];
        public string InLanguage => words["Språk", "Språk", "Language"];
        public string AboutWhat => words["Tema", "Tema", "Topic"];
        public string OlderMaterials => words["Flere ressurser", "Fleire ressursar", "More materials"];
        public string NoMaterials => words[
            "Vi har ikke noe slikt ennå.", "Vi har ikkje noko slikt enno.", "No matching materials yet."];
        public string SeeAllMaterials => words["Se alle ressursene", "Sjå alle ressursane", "See all materials"];
        public string Download => words["Last ned", "Last ned", "Download"];
        public string OlderVersions => words["Eldre versjoner", "Eldre versjonar", "Older versions"];
        public string Watch => words["Se filmen", "Sjå filmen", "Watch the film"];
        public string Listen => words["Lytt", "Lytt", "Listen"];
        public string Captioned => words["med teksting", "med teksting", "with subtitles"];
        public string WithoutCaptions => words["uten teksting", "utan teksting", "without subtitles"];
        public string AsText => words["finnes som tekst", "finst som tekst", "with a transcript"];
        public string NotAsText => words["finnes ikke som tekst", "finst ikkje som tekst", "without a transcript"];

        public string LabelOf(MaterialKind kind) => kind switch
        {
            MaterialKind.Report => words["Rapport", "Rapport", "Report"],
            MaterialKind.Booklet => words["Hefte", "Hefte", "Booklet"],
            MaterialKind.Cards => words["Kort og øvelser", "Kort og øvingar", "Cards and exercises"],
            MaterialKind.Guide => words["Veiledning", "Rettleiing", "Guide"],
            MaterialKind.Film => words["Film", "Film", "Film"],
            _ => words["Podkast", "Podkast", "Podcast"],
        };

        /// <summary>What to know before following a link, e.g. "12 min, med teksting".</summary>
        public string DescribeMediaLink(MediaLink link) => string.Join(
            ", ",
            new[]
            {
                link.Seconds is { } seconds ? string.Create(CultureInfo.InvariantCulture, $"{Math.Max(1, (seconds + (Minute / 2)) / Minute)} min") : null,
                (link.Kind, link.HasCaptions) switch
                {
                    (MediaKind.Film, true) => words.Captioned,
                    (MediaKind.Film, false) => words.WithoutCaptions,
                    (_, true) => words.AsText,
                    (_, false) => words.NotAsText,
                    _ => null,
                },
            }.OfType<string>());
    }

    /// <summary>The type and size of a file, e.g. "PDF, 2,4 MB".</summary>
    public static string FormatTypeAndSize(AttachedFile file, InterfaceWords words) => string.Create(
        CultureInfo.GetCultureInfo(words["nb-NO", "nb-NO", "en-GB"]),
        $"{FileKind.NameOf(file.MediaType)}, {Math.Max(0.1, file.Length / Megabyte):0.#} MB");

    /// <summary>A length as people write it, e.g. 12:30.</summary>
    public static string FormatDuration(int seconds) => seconds < Minute * Minute
        ? string.Create(CultureInfo.InvariantCulture, $"{seconds / Minute}:{seconds % Minute:00}")
        : string.Create(CultureInfo.InvariantCulture, $"{seconds / Minute / Minute}:{seconds / Minute % Minute:00}:{seconds % Minute:00}");

    /// <summary>Reads a length such as 12:30, 1:02:30 or 12 (minutes); null if it is none.</summary>
    public static int? ParseDuration(string text)
    {
        List<int> numbers = [];
        foreach (var part in text.Split(' ', 2)[0].Split(':', '.'))
        {
            if (!int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var number) || number >= 1000)
            {
                return null;
            }

            numbers.Add(number);
        }

        if (numbers.All(it => it == 0))
        {
            return null;
        }

        return numbers switch
        {
            [var minutes] => minutes * Minute,
            [var minutes, var seconds] => (minutes * Minute) + seconds,
            [var hours, var minutes, var seconds] => (((hours * Minute) + minutes) * Minute) + seconds,
            _ => null,
        };
    }
}
