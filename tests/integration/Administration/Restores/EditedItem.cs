namespace NetworkBackend.Tests.Restores;

/// <summary>
/// The title and text of an offering or a page, which are edited at random, and what a restore should leave of them.
/// </summary>
internal sealed class EditedItem(RestartedServer server, string address)
{
    private readonly string[] _current = ["Vaffeltreff", "Vi har kaffe."];
    private readonly string[] _expected = ["Vaffeltreff", "Vi har kaffe."];

    public async Task Edit(Random random)
    {
        var field = random.Next(2);
        if (random.Next(3) == 0)
        {
            _current[field] = $"Nytt {random.Next()}";
            _expected[field] = field == 0 ? "Uten tittel" : "";
        }
        else
        {
            _current[field] = $"Hei, {_current[field].ToLowerInvariant()}";
        }

        await server.Do("PATCH", address, new { texts = ExampleItems.InBokmal(_current[0], _current[1]) });
    }

    public async Task AssertRestored()
    {
        var text = (await server.Gateway.Public.Get(address)).IsStatus(200).Json.GetProperty("texts")[0];
        Assert.Equal(
            (_expected[0], _expected[1]),
            (text.GetProperty("title").GetString(), text.GetProperty("body").GetString()!.Trim())
        );
    }
}
