using System.Collections.Immutable;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>The texts that become public with a form.</summary>
/// <param name="Before">What is public in their place now, and what else was said about the same: its passages need no question.</param>
internal sealed record PublicForm(ImmutableArray<PublicText> Texts, ImmutableArray<string> Before)
{
    /// <summary>New files that have authors or a title, or were not checked completely. Somebody has to see that before they are public.</summary>
    public ImmutableArray<NotableFile> NotableFiles { get; init; } = [];

    /// <summary>Texts that are in the form.</summary>
    public static PublicForm Of(ImmutableArray<string> before, params IEnumerable<string> texts) =>
        new([.. texts.Where(text => text.Length > 0).Select(text => new PublicText(text))], before);

    /// <summary>The reason why a day is different.</summary>
    public static Task<PublicForm?> OfReason(DeskRequest request, CancellationToken _) =>
        Task.FromResult<PublicForm?>(Of([], request.Text("grunn")));

    /// <summary>The values of the form's fields with this beginning of their names.</summary>
    public static IEnumerable<string> FieldsOf(DeskRequest request, string prefix) =>
        request
            .Form.Keys.Where(field => field.StartsWith(prefix, StringComparison.Ordinal))
            .Select(field => request.Text(field));

    public static string TextOf(UpdateText text) => $"{text.Title}\n\n{text.Body}";
}

/// <summary>A text that becomes public.</summary>
/// <param name="Title">Its title, if it is stored and not in the form.</param>
/// <param name="Link">The page where it can be corrected, if it is not in the form.</param>
internal sealed record PublicText(string Text, string? Title = null, string? Link = null);
