using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>
/// Creates the manuscript of an op-ed: headline, byline and text. The first section follows the headline, and the titles of
/// the others are subheadings.
/// </summary>
internal static class OpEdDocumentModel
{
    /// <param name="text">The op-ed, with the verdicts of those who signed.</param>
    public static DocumentModel Of(ExportedResponse text)
    {
        Wording wording = new(text.Language);
        var isPrinted = text.Day.Submitted;
        (string, string)[] facts =
        [
            (isPrinted ? wording.OpEdIn : wording.OpEdFor, text.Issuer),
            (wording.By, wording.Enumerate([.. text.Verdicts.Select(it => Author(it, text.Sections, wording))])),
            (wording.Contact, text.Sender.Contact),
            (wording.Telephone, text.Sender.Telephone),
            (wording.Email, text.Sender.Email),
            (wording.Characters, isPrinted ? "" : Characters(text.Sections).ToString(CultureInfo.InvariantCulture)),
        ];
        var blocks = text.Sections.SelectMany(Section).Concat(new Positions(wording).Reservations(text.Verdicts));
        var document = DocumentModel.Of(wording, text.Title, text.Lead, text.Day.At, facts, [.. blocks]);
        return document with { Contents = [] };
    }

    /// <summary>Counts as newspapers do: with spaces and subheadings, and without headline, byline and line breaks.</summary>
    public static int Characters(ImmutableArray<ResponseSection> sections) =>
        sections
            .SelectMany(it => HtmlSanitizer.PlainOfMarkdown(it.Text).Split('\n', StringSplitOptions.TrimEntries))
            .Concat(sections.Skip(1).Select(it => it.Title))
            .Sum(it => new StringInfo(it).LengthInTextElements);

    private static string Author(
        OrganisationVerdict signature,
        ImmutableArray<ResponseSection> sections,
        Wording wording
    )
    {
        if (signature.IsReservation)
        {
            return wording.Reserving(signature.Organisation);
        }

        string[] excepted =
        [
            .. signature
                .Except.Order()
                .Select(it => it == 1 ? wording.Opening : wording.Quoted(sections[it - 1].Title)),
        ];
        return excepted is []
            ? signature.Organisation
            : wording.Excepting(signature.Organisation, wording.Enumerate(excepted));
    }

    private static IEnumerable<Block> Section(ResponseSection section, int index)
    {
        var anchor = FormattableString.Invariant($"section-{index + 1}");
        if (index == 0)
        {
            return [new Rule(), .. Passage.Of(section.Text, 1, anchor)];
        }

        return
        [
            new Heading(2, anchor, [new Words(PlainText.OfName(section.Title))]),
            .. Passage.Of(section.Text, 2, anchor),
        ];
    }
}
