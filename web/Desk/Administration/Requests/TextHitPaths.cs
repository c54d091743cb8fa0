using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Minutes;
using NetworkBackend.Offerings;
using NetworkBackend.Requests;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Members;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Responses;
using NetworkBackend.Web.Desk.SitePages;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Updates;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The addresses of the pages on which a text that names somebody is corrected or erased.</summary>
internal static class TextHitPaths
{
    /// <summary>The query parameter that sets <see cref="DeskContext.IsOpenedFromHit"/>.</summary>
    public const string FromHit = "treff";

    extension(DeskLinks links)
    {
        public string ErasurePagePathOf(TextHit hit) =>
            hit switch
            {
                { IsInBin: true } => links.HomePath,
                { UnsavedForm: { } form } => $"{hit.Item}?{UnsavedForms.TextParameter}={form.Number}",
                { Registration: { } id } => $"{links.Activity(new ActivityId(hit.Item)).AttendanceList}#{id}",
                _ => $"{links.PageOf(hit)}?{FromHit}=ja",
            };

        private string PageOf(TextHit hit) =>
            hit.Kind switch
            {
                TextHitKind.Update when hit.IsEarlierVersion => links.Update(new(hit.Item)).Versions,
                TextHitKind.RemovedUpdate => links.Update(new(hit.Item)).RemovedPage,
                TextHitKind.Recommendation => links.Update(new(hit.Item)).Recommendations,
                TextHitKind.Picture => links.ErasePicture(new(hit.Item)),
                TextHitKind.Page or TextHitKind.PageFile or TextHitKind.PageAddress => links.SitePage(new(hit.Item)),
                TextHitKind.Proceedings => NotesOrMinutesPath(links.Activity(new(hit.Item)), hit.ProceedingsPart),
                TextHitKind.EvaluationAnswer => links.Activity(new(hit.Item)).Evaluation,
                TextHitKind.JointText when hit.JointTextPart is { Kind: TextPartKind.Description } => links
                    .Response(new(hit.Item))
                    .Edit,
                TextHitKind.CentreProfile => links.CentreProfile,
                TextHitKind.OpeningHours => links.Hours,
                TextHitKind.MemberProfile => links.MemberProfile,
                TextHitKind.Network => links.Network(new(hit.Item)).Edit,
                TextHitKind.HelpWords => links.HelpWords,
                TextHitKind.RemovalReason => PageWithRemovalReason(links, hit.Item),
                _ => PageOfItem(links, hit.Item),
            };
    }

    private static string NotesOrMinutesPath(ActivityLinks activity, PartId? part) =>
        part is { Question: not null } notes
            ? activity.GroupNotes(MinutesPages.FormatPartIdForUrl(notes))
            : activity.Minutes;

    /// <summary>The reasons for removing offerings and joint texts stand among the tasks.</summary>
    private static string PageWithRemovalReason(DeskLinks links, string item) =>
        OfferingId.TryFrom(item, out _) || ConsultationId.TryFrom(item, out _)
            ? links.HomePath
            : PageOfItem(links, item);

    private static string PageOfItem(DeskLinks links, string item) =>
        item switch
        {
            _ when ActivityId.TryFrom(item, out var activity) => links.Activity(activity).Path,
            _ when ConsultationId.TryFrom(item, out var jointText) => links.Response(jointText).Path,
            _ when OfferingId.TryFrom(item, out var offering) => links.Offering(offering).Path,
            _ => links.Update(new(item)).Path,
        };
}
