using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Files;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>The question whether the marked passages may become public.</summary>
/// <param name="FormAction">The path that the form is sent to.</param>
/// <param name="SubmittedFields">All fields of the form that was sent, so that nothing has to be typed again.</param>
/// <param name="FindingIds">The ids of the findings. A text with others is asked about again.</param>
public sealed record PersonalDataQuestion(
    string FormAction,
    ImmutableArray<KeyValuePair<string, StringValues>> SubmittedFields,
    ImmutableArray<MarkedPassage> Passages,
    ImmutableArray<string> FindingIds
)
{
    /// <summary>
    /// The button that publishes. Its value has the ids of the findings, separated by spaces, and forms that are shown
    /// again keep it.
    /// </summary>
    public const string Confirmed = "kan-sta";

    /// <summary>The button that returns to the form.</summary>
    public const string Correct = "rett-teksten";

    /// <summary>Returns the ids of the findings that somebody has confirmed in a form.</summary>
    public static IEnumerable<string> ReadConfirmedIds(IFormCollection form) =>
        form[Confirmed].SelectMany(ids => (ids ?? "").Split(' '));

    /// <summary>True if something else than a publication follows, such as signing.</summary>
    public bool PrecedesNonPublishingStep { get; init; }

    /// <summary>False if the caller can only correct the passages.</summary>
    public bool CanBeConfirmed { get; init; } = true;

    /// <summary>Files whose properties nobody has seen yet. Their ids are among those of the findings.</summary>
    public ImmutableArray<FileNeedingReview> FilesNeedingReview { get; init; } = [];
}

/// <summary>A file whose hidden properties, or incomplete check, staff should know about.</summary>
/// <param name="Properties">Its authors and title, and how much of it was checked.</param>
public sealed record FileNeedingReview(string Name, FileProperties Properties);

/// <summary>A part of a text with marked findings.</summary>
/// <param name="Text">The lines that contain them.</param>
/// <param name="FindingRanges">The positions of the findings in it, in order.</param>
public sealed record MarkedPassage(
    string Text,
    ImmutableArray<(int From, int To)> FindingRanges,
    ImmutableArray<FindingKind> FindingKinds
)
{
    /// <summary>How much of a long line is shown around a finding, in characters.</summary>
    private const int Around = 200;

    /// <summary>The title of the text, if it is not in the form.</summary>
    public string? StoredTextTitle { get; init; }

    /// <summary>The page where it can be corrected, if it is not in the form.</summary>
    public string? CorrectionPageUrl { get; init; }

    /// <summary>Returns the lines of a text that contain findings. Findings in the same line are together.</summary>
    public static IEnumerable<MarkedPassage> ExtractPassages(
        string text,
        IEnumerable<(FindingKind Kind, int From, int To)> findings
    )
    {
        List<(int From, int To, List<(FindingKind Kind, int From, int To)> Found)> parts = [];
        var ordered = findings
            .Where(it => it.From >= 0 && it.From < it.To && it.To <= text.Length)
            .OrderBy(it => it.From);
        foreach (var finding in ordered)
        {
            var from = Math.Max(text.LastIndexOf('\n', finding.From) + 1, finding.From - Around);
            var end = text.IndexOf('\n', finding.To);
            var to = Math.Min(end < 0 ? text.Length : end, finding.To + Around);
            if (parts.Count > 0 && (from <= parts[^1].To || ContinuesListOfNames(finding.Kind, from)))
            {
                parts[^1].Found.Add(finding);
                parts[^1] = parts[^1] with { To = Math.Max(to, parts[^1].To) };
            }
            else
            {
                parts.Add((from, to, [finding]));
            }
        }

        return parts.Select(part => new MarkedPassage(
            text[part.From..part.To],
            [.. part.Found.Select(it => (it.From - part.From, it.To - part.From))],
            [.. part.Found.Select(it => it.Kind).Distinct()]
        ));

        // With one name on each line, the same explanation would otherwise stand below every name.
        bool ContinuesListOfNames(FindingKind kind, int from) =>
            kind == FindingKind.NameOfAPerson
            && parts[^1].Found[^1].Kind == kind
            && text.AsSpan(parts[^1].To..from).IsWhiteSpace();
    }
}
