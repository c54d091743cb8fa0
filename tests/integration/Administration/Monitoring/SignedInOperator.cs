using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Monitoring;

internal static class SignedInOperator
{
    /// <summary>A browser in which an operator has opened a sign-in link.</summary>
    public static async Task<Visitor> OpenBrowser(RunningGateway gateway)
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        var link = (
            await gateway.Operator.Post(
                "/v1/keys",
                new
                {
                    label = "link",
                    role = "operator",
                    purpose = "sign-in-link",
                }
            )
        ).IsStatus(201).Text("key");
        await visitor.Open($"/logg-inn?kode={link}");
        await visitor.Press("Logg inn");
        return visitor;
    }
}
