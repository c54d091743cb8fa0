using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>Tells from a block's first sentence whether its meaning depends on the sentence before it.</summary>
/// <remarks>No list of words is complete, so the lead is also shown each suggestion in its place.</remarks>
internal static partial class BackReferences
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>True for "Dette er vi imot.", which is about whatever stands right before it.</summary>
    public static bool PointsBack(MarkdownBlock block) => PointerPattern().IsMatch(OpeningOf(block));

    /// <summary>Also true for "Vi er uenige." and "Vi mener det er feil.", which can be about something else.</summary>
    public static bool MayReferBack(MarkdownBlock block) =>
        PointsBack(block) || HintPattern().IsMatch(OpeningOf(block));

    private static string OpeningOf(MarkdownBlock block) => SentenceSplitter.SentencesOf(block.Body).FirstOrDefault("");

    [GeneratedRegex(
        @"^\W*(dette|disse|desse|(et |ein |en |eit )?slik[et]?|derfor|difor|dermed|this|these|such|therefore)\b"
            + @"|\b(dette|this)\W*$",
        Options
    )]
    private static partial Regex PointerPattern();

    /// <summary>Pronouns, and the words with which a letter takes a stand.</summary>
    [GeneratedRegex(
        @"\b(de[tnim]?|dette|denne|disse|desse|slik[et]?|her|da|då|derfor|difor|dermed"
            + @"|u?ei?nige?|u?samde?|imot|støtt[ea]r|forslaget|framlegget"
            + @"|it|th(is|at|ese|ey|em)|such|therefore|(dis)?agree|oppose|support|proposal)\b",
        Options
    )]
    private static partial Regex HintPattern();
}
