using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>Where and when an update was first published.</summary>
internal static class OriginalPublicationFields
{
    private const string DateName = "opprinnelig-dato";

    public static Form<UpdateContent> AddOriginalUrlAndDate(
        this Form<UpdateContent> form,
        UpdateView? savedUpdate,
        DeskWords words
    )
    {
        var date = savedUpdate?.Published is null
            ? Field.Date(words.OriginalDateLabel, DateName, savedUpdate?.Content.OriginalDate)
            : null;
        return form.BeginFold(words.PublishedElsewhereLabel)
            .AddText(UpdateContentFields.OriginalUrl, words.OriginalUrlLabel, "opprinnelig-adresse")
            .Add(date, (content, request) => content with { OriginalDate = ReadOriginalDate(request) });
    }

    /// <summary>
    /// An unreadable date becomes one that the grain refuses, so that an old text is not published as today's.
    /// </summary>
    private static DateTimeOffset? ReadOriginalDate(DeskRequest request) =>
        request.ReadTextOrNull(DateName) switch
        {
            null => null,
            var typed when HoursForm.ParseDate(typed) is { Year: > 1 } day => NorwegianDates
                .StartOfDay(day.ToDateTime(default))
                .ToUniversalTime(),
            _ => DateTimeOffset.UnixEpoch,
        };

    extension(DeskWords words)
    {
        public string PublishedElsewhereLabel =>
            words["Først publisert et annet sted", "Først publisert ein annan stad", "First published elsewhere"];
        public string OriginalUrlLabel => words["Lenke til originalen", "Lenke til originalen", "Link to the original"];
        public string OriginalDateLabel =>
            words[
                "Opprinnelig dato (kan ikke endres etter publisering)",
                "Opphavleg dato (kan ikkje endrast etter publisering)",
                "Original date (cannot be changed after publishing)"
            ];
    }
}
