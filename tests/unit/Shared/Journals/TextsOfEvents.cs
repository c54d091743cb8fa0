using System.Text.Json.Nodes;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Journals;

public class TextsOfEvents
{
    private const string Payload =
        """{"owner":"kbt","facts":{"title":"Fredag","place":"Oslo","programme":[{"at":"09:00","title":"Åpning"},{"at":"10:00","title":"","by":[{"role":"Vert","of":"kbt"}]}]},"tags":["a","b"],"count":3}""";

    private static readonly EventTexts texts = EventTexts.FromJsonPaths(
        "facts.title",
        "facts.programme.title",
        "facts.programme.by.role",
        "tags",
        "nowhere.else"
    );

    [Fact]
    public void texts_are_extracted_from_the_payload_and_restored_unchanged()
    {
        var (payload, taken) = texts.ExtractTexts(Payload);

        Assert.All(new[] { "Fredag", "Åpning", "Vert", "\"a\"" }, it =>
            Assert.DoesNotContain(it, payload, StringComparison.Ordinal)
        );
        Assert.Contains("\"place\":\"Oslo\"", payload, StringComparison.Ordinal);
        Assert.Equal(taken!.Hash, EventTexts.TextsHashOf(payload));
        Assert.Equal(StoredTextFactory.Hash(taken.Title, taken.Body), taken.Hash);
        var whole = JsonNode.Parse(EventTexts.PayloadWithTextsInserted(payload, taken.Body))!.AsObject();
        Assert.True(whole.Remove("textsHash"));
        Assert.Equal(Payload, whole.ToJsonString(JournalJson.Options));
    }

    [Fact]
    public void erased_texts_are_read_as_empty_strings()
    {
        var (payload, _) = texts.ExtractTexts(Payload);

        var erased = EventTexts.PayloadWithTextsInserted(payload, null);

        Assert.Equal(
            """{"owner":"kbt","facts":{"title":"","place":"Oslo","programme":[{"at":"09:00","title":""},{"at":"10:00","title":"","by":[{"role":"","of":"kbt"}]}]},"tags":["",""],"count":3}""",
            erased
        );
        Assert.Null(EventTexts.TextsHashOf(erased));
    }

    [Theory]
    [InlineData("""{"other":"Fredag"}""")]
    [InlineData("""{"facts":{"title":"","place":"Oslo"}}""")]
    [InlineData("""{"facts":3}""")]
    public void a_payload_without_texts_is_unchanged(string payload)
    {
        Assert.Equal((payload, null), texts.ExtractTexts(payload));
        Assert.Equal(payload, EventTexts.PayloadWithTextsInserted(payload, null));
    }

    /// <summary>Otherwise a list of names would tell what was erased.</summary>
    [Fact]
    public void equal_texts_get_a_different_hash_each_time() =>
        Assert.NotEqual(texts.ExtractTexts(Payload).Texts!.Hash, texts.ExtractTexts(Payload).Texts!.Hash);
}
