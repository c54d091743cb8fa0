using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Selections;

internal static class SelectionOperations
{
    public static Operation ListTags { get; } = Operation.CreateRead("listTags", "Lists the tags in public use.") with { Cost = RequestCosts.Page };
    public static Operation ListResponses { get; } = CreateSelectionReadOperation("listResponses", "Lists the submitted joint responses, latest first.");
    public static Operation GetResponseFeed { get; } = CreateSelectionReadOperation(
        "getResponseFeed", "Returns the submitted joint responses as RSS, Atom, JSON Feed or HTML.") with { IsSubscribable = true };
    public static Operation GetConsultationFeed { get; } = CreateSelectionReadOperation(
        "getConsultationFeed", "Returns the open consultations as RSS, Atom, JSON Feed or HTML, earliest deadline first.")
        with { IsSubscribable = true };
    public static Operation GetConsultationCalendar { get; } = CreateSelectionReadOperation(
        "getConsultationCalendar", "Returns the deadlines of open consultations, and the times of oral hearings, as a calendar.");
    public static Operation GetAgendaFeed { get; } = CreateSelectionReadOperation(
        "getAgendaFeed", "Returns what is on next as Atom, JSON Feed or HTML, with the same items as in RSS.") with { IsSubscribable = true };
    public static Operation GetAgendaCalendar { get; } = CreateSelectionReadOperation(
        "getAgendaCalendar", "Returns a selection of the agenda as a calendar for partners, with the real titles of groups.");

    private static Operation CreateSelectionReadOperation(string name, string summary) =>
        Operation.CreateRead(name, summary) with { MayBeMissing = true, Cost = RequestCosts.Page };
}
