using NetworkBackend.Activities;
using NetworkBackend.Html.Converting;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>The texts that become public with a form.</summary>
/// <param name="AlreadyPublicTexts">
/// What is public in their place now, and what else was said about the same: its passages need no question.
/// </param>
internal sealed record TextsToPublish(ImmutableArray<PublicText> Texts, ImmutableArray<string> AlreadyPublicTexts)
{
    /// <summary>
    /// New files that have authors or a title, or were not checked completely. Somebody has to see that before they are
    /// public.
    /// </summary>
    public ImmutableArray<FileNeedingReview> FilesNeedingReview { get; init; } = [];

    /// <summary>
    /// True for texts that say what happened at an activity: that somebody came is health information.
    /// </summary>
    public bool AsksAboutPersonNames { get; init; }

    /// <summary>The activity whose participants' names are asked about, if the writer may read its list.</summary>
    public ActivityId? ReportedActivity { get; init; }

    /// <summary>True for a joint text, whose own findings cover all but the encoded addresses of links.</summary>
    public bool AsksOnlyAboutLinks { get; init; }

    /// <summary>Texts that are in the form, as a grain would store them.</summary>
    public static TextsToPublish FromFormTexts(ImmutableArray<string> before, params IEnumerable<string> texts) =>
        new(
            [.. texts.Where(text => text.Length > 0).Select(text => new PublicText(TypedLinks.RemoveReaders(text)))],
            before
        );

    /// <summary>The reason why a day is different.</summary>
    public static Task<TextsToPublish?> FromExceptionReason(DeskRequest request, CancellationToken _) =>
        Task.FromResult<TextsToPublish?>(FromFormTexts([], request.ReadText("grunn")));

    /// <summary>The values of the form's fields with this beginning of their names.</summary>
    public static IEnumerable<string> FieldValuesWithPrefix(DeskRequest request, string prefix) =>
        request
            .SubmittedFields.Keys.Where(field => field.StartsWith(prefix, StringComparison.Ordinal))
            .Select(field => request.ReadText(field));

    public static string JoinTitleAndBody(UpdateText text) => $"{text.Title}\n\n{text.Body}";
}

/// <summary>A text that becomes public.</summary>
/// <param name="StoredTextTitle">Its title, if it is stored and not in the form.</param>
/// <param name="CorrectionPageUrl">The page where it can be corrected, if it is not in the form.</param>
internal sealed record PublicText(string Text, string? StoredTextTitle = null, string? CorrectionPageUrl = null);
