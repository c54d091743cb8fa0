namespace NetworkBackend.Tests.Gateway.Walking;

internal sealed partial class Story
{
    private async Task RemoveFromNetwork(string network)
    {
        var removal = new { reason = "Dette hører til i en annen region." };
        var texts = ExampleItems.InBokmal("Turgruppe", "");
        var offering = await gateway.Operator.Post(
            "/v1/offerings",
            new
            {
                owner = _owner,
                kind = "drop-in",
                access = "walk-in",
                texts,
                shownIn = new[] { network },
                publish = true,
            }
        );
        await Post($"/v1/networks/{network}/offerings/{offering.IsStatus(201).Text("id")}/remove", removal);

        var consultation = await gateway.Operator.Post(
            "/v1/consultations",
            new
            {
                owner = _owner,
                network,
                title = "Ny fylkesplan",
                issuer = "Fylket",
                deadline = "2098-06-01T23:59",
            }
        );
        await Post($"/v1/networks/{network}/consultations/{consultation.IsStatus(201).Text("id")}/remove", removal);
    }

    private async Task RecordYes(string network)
    {
        var member = await gateway.CreateMember();
        await gateway.Operator.Post($"/v1/networks/{network}/invitations", new { member }).IsStatus(201);
        await Post($"/v1/networks/{network}/members/{member}/record-yes", new { takesPart = true });
    }
}
