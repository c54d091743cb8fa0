using NetworkBackend.Html.Converting;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pasting;

/// <summary>The texts that say what a paste could not keep.</summary>
internal static class PastingWords
{
    extension(DeskWords words)
    {
        public string DescribeLoss(ConversionLoss loss) => loss switch
        {
            ConversionLoss.RefusedTable => words[
                "En tabell er for stor for teksten. Kopier færre rader eller kolonner.",
                "Ein tabell er for stor for teksten. Kopier færre rader eller kolonnar.",
                "A table is too large for this text. Copy fewer rows or columns."],
            ConversionLoss.ReviewMarks => words[
                "Teksten hadde kommentarer eller sporede endringer. Kommentarer og slettet tekst ble ikke med. Det som var lagt til, står.",
                "Teksten hadde kommentarar eller spora endringar. Kommentarar og sletta tekst vart ikkje med. Det som var lagt til, står.",
                "The text contained comments or tracked changes. We kept the insertions and left out the comments and deletions."],
            ConversionLoss.RepeatedCell => words[
                "En tabell hadde celler over flere rader. De står nå i hver rad, så se over tall og summer.",
                "Ein tabell hadde celler over fleire rader. Dei står no i kvar rad, så sjå over tal og summar.",
                "Table cells that spanned several rows are now repeated in each row. Check any figures and totals."],
            ConversionLoss.SplitCell => words[
                "Celler over flere kolonner står nå i den første av dem.",
                "Celler over fleire kolonnar står no i den første av dei.",
                "Cells that spanned several columns are now in the first of them."],
            ConversionLoss.NestedTable => words[
                "En tabell inni en celle eller fotnote ble til én linje for hver rad.",
                "Ein tabell inni ei celle eller ein fotnote vart til éi linje for kvar rad.",
                "A table inside a cell or footnote became one line per row."],
            ConversionLoss.LayoutTable => words[
                "En tabell som delte siden i spalter, ble til vanlige avsnitt.",
                "Ein tabell som delte sida i spalter, vart til vanlege avsnitt.",
                "A table that arranged the page in columns became ordinary paragraphs."],
            ConversionLoss.FootnoteAsText => words[
                "Fotnoter ble til vanlig tekst.",
                "Fotnotar vart til vanleg tekst.",
                "Footnotes became ordinary text."],
            ConversionLoss.MissingFootnote => words[
                "Minst én fotnote kom bare med som et tall. Legg den inn med knappen Fotnote.",
                "Minst éin fotnote kom berre med som eit tal. Legg han inn med knappen Fotnote.",
                "At least one footnote arrived as a number only. Add it with the Footnote button."],
            ConversionLoss.Formula => words[
                "Formler ble ikke med.",
                "Formlar vart ikkje med.",
                "Formulas were left out."],
            _ => words[
                "Film, lyd, tegninger og skjemafelt ble ikke med.",
                "Film, lyd, teikningar og skjemafelt vart ikkje med.",
                "Videos, audio, drawings and form fields were left out."],
        };
    }
}
