using NetworkBackend.Consultations;

namespace NetworkBackend.Web.Desk.Responses.Sections;

internal static class SectionTitles
{
    extension(ResponseView response)
    {
        /// <summary>
        /// True if the text is one section with the title that the desk gave it, which no letter prints.
        /// </summary>
        public bool IsOneUntitledSection =>
            response.Sections is [var onlySummary]
            && onlySummary.Title == DraftTitle.Of(response.Kind, response.Language);
    }
}
