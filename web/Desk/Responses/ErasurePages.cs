using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Erases a section or a party's statement of a joint text on which the work has ended.</summary>
internal sealed class ErasurePages(IGrainFactory grains, JointTextPage page) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
    [
        new(
            "eraseInJointText", "POST", "/desk/{organisation}/svar/{id}/slett", Role.Editor, With<ConsultationId>(Erase))
            { Buttons = ["slett"] },
    ];

    private async Task<DeskResponse> Erase(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var text = grains.Consultation(id);
        var sections = (await text.Response(request.By, cancellation)).Value?.Sections ?? [];
        if (RedactionIn(request, sections) is not { } redaction)
        {
            return await page.Show(request.With(request.At.Words.ChooseWhatToErase), cancellation);
        }

        var refusal = await Redact(request, text, redaction, cancellation);
        var done = redaction.Part == ResponsePart.Section ? "tekstdel-slettet" : "uttalelse-slettet";
        return await page.After(request, id, refusal, done, cancellation);
    }

    /// <summary>
    /// Earlier versions go first, so that the page still offers the section after a crash in between.
    /// </summary>
    private static async Task<Refusal?> Redact(
        DeskRequest request, IConsultationGrain text, ResponseRedaction redaction, CancellationToken cancellation)
    {
        if (redaction.Version > 1)
        {
            var earlier =
                await text.Redact(request.Command("earlier"), redaction with { Version = null }, cancellation);

            // In texts of early releases, an earlier version can be the very text that is erased next.
            if (earlier.Refusal is { Code: not "response.text_still_stands" } refusal)
            {
                return refusal;
            }
        }

        return (await text.Redact(request.Command(), redaction, cancellation)).Refusal;
    }

    private static ResponseRedaction? RedactionIn(DeskRequest request, ImmutableArray<SectionSummary> sections)
    {
        var reason = request.At.Words.ErasedByCentre;
        var section = sections.FirstOrDefault(it => request.Text("hva") == $"del:{it.Number}");
        return (request.Button, request.Text("hva").Split(':')) switch
        {
            ("slett", _) when section is not null =>
                new(ResponsePart.Section, section.Number, section.Version, Centre: null, reason),
            ("slett", ["ord", var name]) when OrganisationId.TryFrom(name, out var party) =>
                new(ResponsePart.Verdict, Number: null, Version: null, party, reason),
            _ => null,
        };
    }
}
