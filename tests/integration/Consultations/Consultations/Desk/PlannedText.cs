using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

internal static class PlannedText
{
    /// <summary>
    /// Begins a text with dates and locking, which all must sign, on the hearing that the lead has open.
    /// </summary>
    public static async Task Begin(RunningGateway gateway, Visitor desk, params string[] centres)
    {
        var page = desk.Path;
        var lead = page.Split('/')[2];
        var consultationPath = $"/v1/consultations/{page.Split('/')[^1]}";
        var quorum = new { atLeast = centres.Length + 1, ifMissed = "submit-for-signers" };
        object[] sections = [new { title = "Hva mener dere?", text = "" }];
        await gateway.Operator.Post($"{consultationPath}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                $"{consultationPath}/response",
                new
                {
                    lead,
                    centres,
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await desk.Open(page);
    }
}
