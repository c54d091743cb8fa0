using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Erasures;

/// <summary>Erases a part of a joint text.</summary>
internal sealed class ErasurePages(IGrainFactory grains, JointTextPage page) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new(
            "eraseInJointText", "POST", ResponseLinks.Route.ErasePart, Role.Editor, WithRouteItemOrRedirect<ConsultationId>(EraseChosenPart))
            { AllowedButtonValues = [DeskButtons.Erase] },
    ];

    /// <summary>The value of a part in the form.</summary>
    public static string FormValueOf(TextPart part) =>
        part.Kind switch
        {
            TextPartKind.Section => $"del:{part.Number}",
            TextPartKind.Statement => $"ord:{part.Party}",
            _ => $"{part.Kind}:{part.Number}{part.Party}",
        };

    private async Task<DeskResponse> EraseChosenPart(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var (_, parts) = await grain.GetWordMatches(request.By, words: "", cancellation);
        var chosenPart = parts.FirstOrDefault(it => FormValueOf(it) == request.ReadText("hva"));
        if (request.PressedButton != DeskButtons.Erase || chosenPart?.Erasure is not { } erasure)
        {
            return await page.Show(request.WithError(request.Context.Words.ChooseWhatToErase), cancellation);
        }

        var refusal = await RedactWithEarlierVersions(
            request,
            grain,
            erasure with
            {
                Reason = request.Context.Words.ErasedByCentre,
            },
            cancellation
        );
        var message =
            chosenPart.Kind == TextPartKind.Statement ? ResponseMessages.StatementErased : ResponseMessages.PartErased;
        return await page.RedirectOrShowRefusal(request, id, refusal, message, cancellation);
    }

    /// <summary>
    /// Earlier versions go first, so that the page still offers the section after a crash in between.
    /// </summary>
    private static async Task<Refusal?> RedactWithEarlierVersions(
        DeskRequest request,
        IConsultationGrain grain,
        ResponseRedaction redaction,
        CancellationToken cancellation
    )
    {
        if (redaction.Version > 1)
        {
            var earlier = await grain.RedactResponse(
                request.CreateCommand("earlier"),
                redaction with
                {
                    Version = null,
                },
                cancellation
            );

            // In texts of early releases, an earlier version can be the very text that is erased next.
            if (earlier.Refusal is { Code: not "response.text_still_stands" } refusal)
            {
                return refusal;
            }
        }

        return (await grain.RedactResponse(request.CreateCommand(), redaction, cancellation)).Refusal;
    }
}
