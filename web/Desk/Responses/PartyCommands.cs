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
    public const string Leave = "trekk";
    public const string TakeOff = "ta-ut";

    public static async Task<Refusal?> Send(
        DeskRequest request,
        IConsultationGrain text,
        CancellationToken cancellation
    )
    {
        var command = request.Command();
        return request.Button switch
        {
            "ta-med" when Chosen(request, "ny-part") is [var party] => (
                await text.AddParty(command, party, cancellation)
            ).Refusal,
            "overlat" when Chosen(request, "ny-leder") is [var lead] => (
                await text.HandOver(command, lead, cancellation)
            ).Refusal,
            TakeOff when Chosen(request, "feil-part") is [var party] && party != request.Organisation =>
                await text.Leave(command, party, cancellation),
            "ta-med" or "overlat" or TakeOff => DeskWords.Unreadable($"{request.At.Words.ChooseParty}."),
            "ordet" => (await text.ChooseSpeakers(command, Chosen(request, "ordet"), cancellation)).Refusal,
            "sett" => (
                await text.SeePartyChanges(command, request.Organisation, request.Number("antall") ?? 0, cancellation)
            ).Refusal,
            Leave => await text.Leave(command, request.Organisation, cancellation),
            _ => request.At.Words.UnknownButton,
        };
    }

    private static ImmutableArray<OrganisationId> Chosen(DeskRequest request, string field) =>
        [.. request.Form[field].Where(it => OrganisationId.TryFrom(it, out _)).Select(it => new OrganisationId(it!))];
}
