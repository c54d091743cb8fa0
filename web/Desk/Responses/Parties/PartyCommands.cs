using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Parties;

/// <summary>Turns a button of <see cref="PartiesForm"/> into its command.</summary>
internal static class PartyCommands
{
    public static async Task<Refusal?> RunButtonCommand(
        DeskRequest request,
        IConsultationGrain text,
        CancellationToken cancellation
    )
    {
        var command = request.CreateCommand();
        return request.PressedButton switch
        {
            PartyButtons.Add when ReadChosenOrganisations(request, "ny-part") is [var party] => (
                await text.AddParty(command, party, cancellation)
            ).Refusal,
            PartyButtons.HandOver when ReadChosenOrganisations(request, "ny-leder") is [var lead] => (
                await text.HandOver(command, lead, cancellation)
            ).Refusal,
            PartyButtons.TakeOff
                when ReadChosenOrganisations(request, "feil-part") is [var party] && party != request.Organisation =>
                await text.Leave(command, party, cancellation),
            PartyButtons.Add or PartyButtons.HandOver or PartyButtons.TakeOff => DeskWords.InvalidInputRefusal(
                $"{request.Context.Words.ChooseParty}."
            ),
            PartyButtons.ChooseSpeakers => (
                await text.ChooseSpeakers(command, ReadChosenOrganisations(request, "ordet"), cancellation)
            ).Refusal,
            PartyButtons.Acknowledge => (
                await text.SeePartyChanges(
                    command,
                    request.Organisation,
                    request.ReadNumber("antall") ?? 0,
                    cancellation
                )
            ).Refusal,
            PartyButtons.Leave => await text.Leave(command, request.Organisation, cancellation),
            _ => request.Context.Words.UnknownButton,
        };
    }

    private static ImmutableArray<OrganisationId> ReadChosenOrganisations(DeskRequest request, string field) =>
        [
            .. request
                .SubmittedFields[field]
                .Where(it => OrganisationId.TryFrom(it, out _))
                .Select(it => new OrganisationId(it!)),
        ];
}
