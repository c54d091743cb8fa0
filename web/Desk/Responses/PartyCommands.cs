using System.Collections.Immutable;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Turns a button of <see cref="PartiesForm"/> into its command.</summary>
internal static class PartyCommands
{
    public static async Task<Refusal?> Send(
        DeskRequest request,
        IConsultationGrain text,
        CancellationToken cancellation
    )
    {
        var command = request.Command();
        return request.Button switch
        {
            PartyButtons.Add when Chosen(request, "ny-part") is [var party] => (
                await text.AddParty(command, party, cancellation)
            ).Refusal,
            PartyButtons.HandOver when Chosen(request, "ny-leder") is [var lead] => (
                await text.HandOver(command, lead, cancellation)
            ).Refusal,
            PartyButtons.TakeOff when Chosen(request, "feil-part") is [var party] && party != request.Organisation =>
                await text.Leave(command, party, cancellation),
            PartyButtons.Add or PartyButtons.HandOver or PartyButtons.TakeOff => DeskWords.Unreadable(
                $"{request.At.Words.ChooseParty}."
            ),
            PartyButtons.ChooseSpeakers => (
                await text.ChooseSpeakers(command, Chosen(request, "ordet"), cancellation)
            ).Refusal,
            PartyButtons.Acknowledge => (
                await text.SeePartyChanges(command, request.Organisation, request.Number("antall") ?? 0, cancellation)
            ).Refusal,
            PartyButtons.Leave => await text.Leave(command, request.Organisation, cancellation),
            _ => request.At.Words.UnknownButton,
        };
    }

    private static ImmutableArray<OrganisationId> Chosen(DeskRequest request, string field) =>
        [.. request.Form[field].Where(it => OrganisationId.TryFrom(it, out _)).Select(it => new OrganisationId(it!))];
}
