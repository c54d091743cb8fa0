namespace NetworkBackend.Tests.Networks;

/// <summary>The smallest requests that create each kind of item.</summary>
internal static class ExampleItems
{
    public static object Of(string kind, string owner)
    {
        var texts = new[]
        {
            new
            {
                language = "nb",
                title = "Kafé",
                body = "Tekst.",
            },
        };
        var starts = TestClock.Now.AddDays(60);
        return kind switch
        {
            "updates" => new
            {
                owner,
                texts,
                publish = true,
            },
            "offerings" => new
            {
                owner,
                texts,
                kind = "drop-in",
                access = "walk-in",
                publish = true,
            },
            "activities" => Activity(owner, network: null),
            _ => new
            {
                owner,
                kind = "oral-hearing",
                title = "Ny lov",
                issuer = "Komiteen",
                deadline = starts,
            },
        };
    }

    public static object Activity(string owner, string? network) =>
        new
        {
            owner,
            network,
            kind = "seminar",
            title = "Fagdag",
            format = "physical",
            starts = TestClock.Now.AddHours(48),
            ends = TestClock.Now.AddHours(50),
            pools = new { physical = new { capacity = 10 } },
        };

    public static object Response(string lead) =>
        new
        {
            lead,
            centres = Array.Empty<string>(),
            quorum = new { atLeast = 1, ifMissed = "do-not-submit" },
            sections = new[] { new { title = "Bolig", text = "Alle trenger et hjem." } },
        };
}
