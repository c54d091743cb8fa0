namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>The details of a sent response are corrected while its form is open elsewhere.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SavingAStaleReceipt(RunningGateway gateway)
{
    private const string Named = "torunn fortalte om det";
    private const string Corrected = "en deltaker fortalte om det";

    [Fact]
    public async Task untouched_fields_keep_the_corrections_and_a_changed_point_conflicts()
    {
        using var draft = await SendResponse();
        var lead = draft.Lead;
        var submission = $"/v1/consultations/{draft.Id}/submission";
        await lead.Press("Lagre", ("punkt-0", "Mindre tvang"), ("utfall-0", "Adopted"), ("merknad-0", Named));
        var stalePage = lead.Page;
        await lead.Press(
            "Lagre",
            ("merknad-0", Corrected),
            ("punkt-1", "Mer tid"),
            ("utfall-1", "Partly"),
            ("kanal", "Brev"),
            ("adresse", "https://example.org/svar"),
            ("slett-gammelt", "on")
        );

        lead.Page = stalePage;
        await lead.Press("Lagre", ("kvittering", "Takk"));
        var merged = await gateway.Operator.Get(submission);
        lead.Page = stalePage;
        await lead.Press("Lagre", ("utfall-0", "Partly"));

        Assert.Equal(
            ("Takk", "Brev", "https://example.org/svar", 2),
            (
                merged.Text("receipt"),
                merged.Text("channel"),
                merged.Text("publishedUrl"),
                merged.Json.GetProperty("outcome").GetArrayLength()
            )
        );
        Assert.NotNull(lead.Page.QuerySelector("[name=velg-punkt-0]"));
        var published = await gateway.Public.Get(submission).IsStatus(200);
        Assert.DoesNotContain(Named, published.Json.GetRawText(), StringComparison.Ordinal);
        Assert.Contains(Corrected, published.Json.GetRawText(), StringComparison.Ordinal);
    }

    private async Task<SharedDraft> SendResponse()
    {
        var draft = await SharedDraft.Begin(gateway, "Vi støtter forslaget.");
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Be om signaturer");
        foreach (var party in new[] { draft.Lead, draft.West, draft.South })
        {
            await draft.OpenAs(party, "/signer");
            await party.Press("Gi svar", ("svar", "Sign"));
        }

        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Lag det ferdige svaret");
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Vi har sendt svaret");
        return draft;
    }
}
