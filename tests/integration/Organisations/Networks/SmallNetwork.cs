namespace NetworkBackend.Tests.Networks;

/// <summary>A network that a centre has started and a member has joined, with a leader's key for each.</summary>
internal sealed record SmallNetwork(string Id, string Centre, Client Coordinator, string Member, Client Municipality)
{
    public static (string, string) IsNew => ("If-None-Match", "*");

    public string Path => $"/v1/networks/{Id}";

    public static async Task<SmallNetwork> Start(RunningGateway gateway, bool membersPublish = true)
    {
        var centre = await gateway.CreateCentre();
        var member = await gateway.CreateMember();
        SmallNetwork network = new(
            gateway.UniqueName("nettverk"),
            centre,
            await gateway.IssueKeyFor(centre, "leader"),
            member,
            await gateway.IssueKeyFor(member, "leader")
        );
        await network
            .Coordinator.Put(
                network.Path,
                new
                {
                    kind = "regional",
                    name = network.Id,
                    membersPublish,
                },
                IsNew
            )
            .IsStatus(201);
        await network.Coordinator.Post($"{network.Path}/invitations", new { member }).IsStatus(201);
        await network.Municipality.Post($"{network.Path}/members/{member}/accept", null).IsStatus(200);
        return network;
    }

    /// <summary>A request that publishes an update, tagged with the network's id.</summary>
    public object Update(string owner, string audience = "public") =>
        ExampleItems.Update(
            owner,
            "Veileder",
            audience: audience,
            networks: [Id],
            topics: ["hope"],
            tags: [Id],
            publish: true
        );

    /// <summary>Asserts that all these public addresses name an item, or that none does.</summary>
    public static async Task Expect(RunningGateway gateway, string id, bool isListed, params string[] paths)
    {
        List<string> wrong = [];
        foreach (var path in paths)
        {
            using var response = await gateway.Public.Http.GetAsync(new Uri(path, UriKind.Relative));
            var body = await response.Content.ReadAsStringAsync();
            if (!response.IsSuccessStatusCode || body.Contains(id, StringComparison.Ordinal) != isListed)
            {
                wrong.Add($"{path} ({response.StatusCode})");
            }
        }

        Assert.True(wrong.Count == 0, $"Should {(isListed ? "" : "not ")}be in: {string.Join(", ", wrong)}");
    }
}
