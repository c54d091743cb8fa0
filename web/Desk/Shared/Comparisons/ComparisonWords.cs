using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>The texts for comparing two versions of a text.</summary>
internal static class ComparisonWords
{
    extension(DeskWords words)
    {
        public string OldPassage => words["Før", "Før", "Old"];
        public string NewPassage => words["Etter", "Etter", "New"];
        public string OldLinkAddress => words["Gammel adresse", "Gammal adresse", "Old address"];
        public string NewLinkAddress => words["Ny adresse", "Ny adresse", "New address"];
        public string MovedToTop => words["Flyttet opp", "Flytta opp", "Moved up"];
        public string MovedToFollow => words["Flyttet til etter:", "Flytta til etter:", "Moved to after:"];
        public string LayoutHasChanged => words[
            "Innrykket eller formateringen er endret.",
            "Innrykket eller formateringa er endra.",
            "The indentation or formatting has changed."];
        public string NoVisibleChange => words[
            "Ingen ord, lenker eller formatering er endret.",
            "Ingen ord, lenkjer eller formatering er endra.",
            "No words, links or formatting have changed."];

        public string SpellOutFootnotes(string markdown) => FootnoteSyntax.SpellOut(markdown, words.Footnote);

        public string NewBlockLabel(MarkdownBlock block) => block switch
        {
            { IsHeading: true } => words["Ny overskrift", "Ny overskrift", "New heading"],
            { IsItem: true } => words["Nytt punkt", "Nytt punkt", "New item"],
            _ => words["Nytt avsnitt", "Nytt avsnitt", "New paragraph"],
        };

        public string DescribeFormatChange(FormatChange change)
        {
            var format = words.NameOfFormat(change.Latest.Element);
            return change switch
            {
                { Old: null } => words[$"Blir {format}:", $"Blir {format}:", $"Now {format}:"],
                { New: null } => words[$"Ikke lenger {format}:", $"Ikkje lenger {format}:", $"No longer {format}:"],
                _ => words["Lenken får ny adresse:", "Lenkja får ny adresse:", "This link has a new address:"],
            };
        }

        private string NameOfFormat(string element) => element switch
        {
            "a" => words["lenke", "lenkje", "a link"],
            "strong" => words["fet skrift", "feit skrift", "bold"],
            "em" => words["kursiv", "kursiv", "italic"],
            "del" => words["overstrøket", "overstroke", "struck out"],
            "ins" => words["understreket", "understreka", "underlined"],
            "sup" => words["hevet skrift", "heva skrift", "superscript"],
            "sub" => words["senket skrift", "senka skrift", "subscript"],
            "code" => words["kode", "kode", "code"],
            "blockquote" => words["sitat", "sitat", "a quotation"],
            "h1" => words["hovedoverskrift", "hovudoverskrift", "a main heading"],
            "h2" => words["overskrift", "overskrift", "a heading"],
            "h3" => words["underoverskrift", "underoverskrift", "a subheading"],
            ['h', _] => words["liten overskrift", "lita overskrift", "a minor heading"],
            _ => words["markert", "markert", "highlighted"],
        };
    }
}
