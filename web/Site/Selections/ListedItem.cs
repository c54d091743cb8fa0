using Microsoft.AspNetCore.Components;
using NetworkBackend.Agendas;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>An item of any list, in words for other websites and for feed readers.</summary>
/// <param name="Id">Permanent, and unique among all lists.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Text">Plain text; may be empty.</param>
/// <param name="Address">The path of its page.</param>
public sealed record ListedItem(string Id, string Title, string Text, string Address)
{
    /// <summary>The part of the title that people wrote, and its language.</summary>
    public (string Text, string Language) Written { get; init; }

    /// <summary>What people wrote within the text, such as a reason or a venue.</summary>
    public ImmutableArray<string?> WrittenInText { get; init; } = [];

    /// <summary>The text as HTML for a page in a language.</summary>
    public MarkupString TextWithLanguageMarks(SiteWords words) =>
        LanguageMarks.MarkGuessedLanguage(Text, words, WrittenInText);

    /// <summary>The title as HTML, with the language of that part.</summary>
    public MarkupString MarkedTitle => LanguageMarks.MarkLanguageOfUserText(Title, Written.Language, Written.Text);

    /// <summary>The names of the centres behind it.</summary>
    public ImmutableArray<string> Authors { get; init; } = [];

    /// <summary>Null for what is on, because websites would sort by it.</summary>
    public DateTimeOffset? Published { get; init; }

    /// <summary>When it last changed.</summary>
    public DateTimeOffset Changed { get; init; }

    public static ListedItem Of(Occurrence occurrence, SiteContext at)
    {
        var item = AgendaItem.Of(occurrence, at);
        var entry = DayEntry.Of(occurrence, at);
        return new($"agenda/{occurrence.Id}", item.Title, item.PracticalDetails, item.PagePath)
        {
            Written = (entry.Title, entry.TitleLanguage),
            WrittenInText =
            [
                occurrence.Reason?.TrimEnd('.'),
                occurrence.Note?.TrimEnd('.'),
                occurrence.Offering?.Facts.Place.Venue,
                occurrence.Price()?.TrimEnd('.'),
            ],
            Authors = [.. occurrence.Centres.Union(occurrence.Members()).Select(at.NameOf)],
            Changed = occurrence.Modified,
        };
    }

    public static ListedItem Of(SubmittedResponse response, SiteContext at) =>
        new(
            $"responses/{response.Consultation}",
            response.Title,
            at.Words.AuthorsSentence(response.Kind, JoinSignerNames(response, at), response.Issuer),
            at.Links.PathOf(response.Consultation, response.Title)
        )
        {
            Authors = [.. response.Centres.Select(at.NameOf)],
            Published = response.Submitted,
            Written = (response.Title, "nb"),
            WrittenInText = [response.Issuer],
            Changed = response.Changed,
        };

    /// <summary>The title has the dates, because many websites show only titles.</summary>
    public static ListedItem Of(CurrentConsultation open, SiteContext at)
    {
        var id = open.Consultation.Id;
        var profile = open.Consultation.Profile;
        var dates = at.Words.DescribeDeadlineAndHearingTime(open.Consultation, at);
        return new(
            $"consultations/{id}",
            $"{profile.Title} – {dates}",
            $"{profile.Issuer}. {dates}.",
            at.Links.PathOf(id, profile.Title)
        )
        {
            Published = open.Registered,
            Written = (profile.Title, "nb"),
            WrittenInText = [profile.Issuer],
            Changed = open.Changed,
        };
    }

    public static ListedItem Of(FeedEntry entry, SiteContext at)
    {
        var text = Languages.Choose(entry.Texts, at.RequestedTextLanguage);
        var title = text?.Title ?? "";
        var byline =
            $"{at.FirstNameAndOthersCount(entry.Centres)}, {NorwegianDates.FormatDate(entry.Published, at.Words, at.Now)}";
        return new($"updates/{entry.Update}", title, byline, at.Links.PathOf(entry.Update, title))
        {
            Written = (title, text?.Language ?? "nb"),
        };
    }

    private static string JoinSignerNames(SubmittedResponse response, SiteContext at)
    {
        DocumentPhrases phrases = new(at.Words.Language);
        var signers =
            from signer in response.Centres
            select (at.NameOf(signer), response.WithReservation.Contains(signer) ? phrases.WithReservation : null);
        return phrases.JoinSigners(signers);
    }
}
