using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

internal static class EmptyText
{
    /// <summary>Begins a text that all write and should sign, on the hearing that the lead has open.</summary>
    public static async Task Begin(RunningGateway gateway, Visitor desk, params string[] centres)
    {
        var page = desk.Path;
        var lead = page.Split('/')[2];
        var quorum = new { atLeast = centres.Length + 1, ifMissed = "submit-for-signers" };
        object[] sections = [new { title = "Hva mener dere?", text = "" }];
        var response = new
        {
            lead,
            centres,
            quorum,
            sections,
        };
        await gateway.Operator.Post($"/v1/consultations/{page.Split('/')[^1]}/response", response).IsStatus(201);
        await desk.Open(page);
    }
}
