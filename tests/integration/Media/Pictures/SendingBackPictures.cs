using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Tests.Gateway.Conventions;

namespace NetworkBackend.Tests.Pictures;

/// <summary>Each letter is a picture.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class SendingBackPictures(RunningGateway gateway)
{
    private readonly Dictionary<char, string> _ids = [];

    [Theory]
    [InlineData("A", "B", "A", "B")]
    [InlineData("A", "", "A", "")]
    [InlineData("A", "A", "", "")]
    [InlineData("A", "A", "B", "B")]
    [InlineData("AB", "", "AB", "B")]
    [InlineData("AB", "B", "AB", "B")]
    [InlineData("AB", "C", "AB", "CB")]
    [InlineData("AB", "A", "BA", "BA")]
    [InlineData("AB", "A", "B", "B")]
    [InlineData("AB", "C", "B", null)]
    public async Task the_changed_one_of_picture_and_pictures_wins_and_resending_changes_nothing(
        string stored,
        string lead,
        string list,
        string? expected
    )
    {
        foreach (var method in new[] { "PUT", "PATCH" })
        {
            var path = await Published(stored, isMirrored: method == "PUT");
            var body = JsonNode.Parse((await gateway.Operator.Get(path)).Body)!;
            var none = method == "PUT" ? null : "";
            body["picture"] = lead is [var letter] ? _ids[letter] : none;
            body["pictures"] = JsonSerializer.SerializeToNode(list.Select(it => new { id = _ids[it] }));

            await gateway.Operator.Write(method, path, body).IsStatus(expected is null ? 422 : 200);
            Assert.Equal(expected ?? stored, await Shown(path));

            await gateway.Operator.Write(method, path, body);
            Assert.Equal(expected ?? stored, await Shown(path));
        }
    }

    [Fact]
    public async Task a_client_can_switch_back_to_an_earlier_lead_picture_after_reading_again()
    {
        var path = await Published("A", isMirrored: false);
        foreach (var letter in "BAB")
        {
            var body = JsonNode.Parse((await gateway.Operator.Get(path)).Body)!;
            body["picture"] = _ids[letter];
            await gateway.Operator.Write("PATCH", path, body);
            Assert.Equal($"{letter}", await Shown(path));
        }
    }

    private async Task<string> Published(string letters, bool isMirrored)
    {
        var centre = await gateway.CreateCentre();
        foreach (var letter in "ABC")
        {
            _ids[letter] = await gateway.Operator.UploadPicture(centre);
        }

        var path = $"/v1/external-updates/{centre}/1";
        var texts = ExampleItems.InBokmal("Tur", "Tekst.");
        var created = await gateway.Operator.Put(
            path,
            new { texts, pictures = letters.Select(it => new { id = _ids[it] }) }
        );
        return isMirrored ? path : created.Header("Location")!;
    }

    private async Task<string> Shown(string path)
    {
        var pictures = JsonNode.Parse((await gateway.Operator.Get(path)).Body)!["pictures"]?.AsArray() ?? [];
        return string.Concat(pictures.Select(picture => _ids.Single(it => it.Value == $"{picture!["id"]}").Key));
    }
}
