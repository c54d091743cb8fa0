namespace NetworkBackend.Tests.Consultations;

[Collection("gateway")]
public class AskingAboutNoHearing(RunningGateway gateway)
{
    /// <summary>It has no deadline, from which nothing can be counted back.</summary>
    [Fact]
    public async Task signing_or_commenting_on_an_unknown_consultation_gets_404()
    {
        const string responsePath = "/v1/consultations/con-k3v9x2m7q4w9/response";
        await gateway.Operator.Post($"{responsePath}/signing", null).IsProblem(404, "response.not_found");
        await gateway
            .Operator.Post($"{responsePath}/sections/1/comments", new { text = "Hei" })
            .IsProblem(404, "response.not_found");
    }
}
