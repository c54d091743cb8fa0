namespace NetworkBackend.Tests.Restores;

/// <summary>
/// The title and text of an offering or a page, which are edited at random, and what a restore should leave of them.
/// </summary>
internal sealed class EditedItem(RestartedServer server, string address)
{
    private readonly string[] current = ["Vaffeltreff", "Vi har kaffe."];
    private readonly string[] expected = ["Vaffeltreff", "Vi har kaffe."];

    public async Task Edit(Random random)
    {
        var field = random.Next(2);
        if (random.Next(3) == 0)
        {
            current[field] = $"Nytt {random.Next()}";
            expected[field] = field == 0 ? "Uten tittel" : "";
        }
        else
        {
            current[field] = $"Hei, {current[field].ToLowerInvariant()}";
        }

        await server.Do("PATCH", address, new { texts = ExampleItems.InBokmal(current[0], current[1]) });
    }

    public async Task IsRestored()
    {
        var text = (await server.Gateway.Public.Get(address)).IsStatus(200).Json.GetProperty("texts")[0];
        Assert.Equal(
            (expected[0], expected[1]),
            (text.GetProperty("title").GetString(), text.GetProperty("body").GetString()!.Trim())
        );
    }
}
