using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Starting;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Parties;

/// <summary>Turns a button of <see cref="PartiesForm"/> into its command.</summary>
internal static class PartyCommands
{
    public static async Task<Refusal?> RunButtonCommand(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var command = request.CreateCommand();
        return request.PressedButton switch
        {
            PartyButtons.Add => await AddParties(request, grain, cancellation),
            PartyButtons.HandOver when ReadChosenOrganisations(request, "ny-leder") is [var lead] => (
                await grain.HandOverLead(command, lead, cancellation)
            ).Refusal,
            PartyButtons.TakeOff
                when ReadChosenOrganisations(request, "feil-part") is [var party] && party != request.Organisation =>
                await grain.RemoveParty(command, party, cancellation),
            PartyButtons.HandOver or PartyButtons.TakeOff => DeskWords.InvalidInputRefusal(
                $"{request.Context.Words.ChooseParty}."
            ),
            PartyButtons.ChooseSpeakers => (
                await grain.ChooseSpeakers(command, ReadChosenOrganisations(request, "ordet"), cancellation)
            ).Refusal,
            PartyButtons.Acknowledge => (
                await grain.AcknowledgePartyChanges(
                    command,
                    request.Organisation,
                    request.ReadNumber("antall") ?? 0,
                    cancellation
                )
            ).Refusal,
            PartyButtons.Leave => await grain.RemoveParty(command, request.Organisation, cancellation),
            _ => request.Context.Words.UnknownButton,
        };
    }

    private static async Task<Refusal?> AddParties(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var inNetworks = await InvitableNetwork.LoadCentresOfTicked(request, cancellation);
        NewParties parties = new([.. request.TickedOrganisations("ny-part").Union(inNetworks)]);
        if (parties.Organisations.IsEmpty)
        {
            return DeskWords.InvalidInputRefusal($"{request.Context.Words.ChooseParty}.");
        }

        var added = await grain.AddParties(request.CreateCommand(), parties, cancellation);
        return added.Refusal;
    }

    private static ImmutableArray<OrganisationId> ReadChosenOrganisations(DeskRequest request, string field) =>
        [
            .. request
                .SubmittedFields[field]
                .Where(it => OrganisationId.TryFrom(it, out _))
                .Select(it => new OrganisationId(it!)),
        ];
}
