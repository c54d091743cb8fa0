using System.Text.Json;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Texts;

/// <summary>Texts to open and save: those of the demo network, and others by chance.</summary>
internal static class WrittenTexts
{
    /// <summary>All texts of the demo network, and so many others.</summary>
    public static IEnumerable<string> All(int others)
    {
        Random random = new(Trials.Seed);
        RandomTexts typed = new(Trials.Seed);
        using var network = JsonDocument.Parse(
            File.ReadAllBytes(Path.Combine(Repository.Root, "deploy", "demo", "network.json"))
        );
        string[] demo = [.. Bodies(network.RootElement)];
        Assert.True(demo.Length > 30, $"{demo.Length} texts");
        return demo.Concat(
            Enumerable
                .Range(0, others)
                .Select(i =>
                    (i % 3) switch
                    {
                        0 => Mixed(demo, random),
                        1 => TypedNorwegian.Of(random).Typed,
                        _ => typed.Text(random.Next(1, 40)),
                    }
                )
                .Select(it => it.ReplaceLineEndings("\n"))
        );
    }

    private static IEnumerable<string> Bodies(JsonElement of) =>
        of.ValueKind switch
        {
            JsonValueKind.Object => of.EnumerateObject()
                .SelectMany(property =>
                    property.Value.ValueKind == JsonValueKind.String && property.Name is "body" or "text" or "summary"
                        ? [property.Value.GetString()!]
                        : Bodies(property.Value)
                ),
            JsonValueKind.Array => of.EnumerateArray().SelectMany(Bodies),
            _ => [],
        };

    private static string Mixed(string[] of, Random random)
    {
        string[] marks =
        [
            "\n\n",
            "\n",
            "\n- ",
            "\n1. ",
            " **",
            "** ",
            "\n## ",
            "\n> ",
            "_",
            "\n\n\n",
            "[a](https://example.org) ",
            "\n```\n",
            "| a | b |\n",
        ];
        return string.Concat(
            Enumerable
                .Range(0, 12)
                .Select(_ => Some(of[random.Next(of.Length)], random) + marks[random.Next(marks.Length)])
        );
    }

    private static string Some(string text, Random random) =>
        text.Length == 0 ? ""
        : text[random.Next(text.Length)..] is var rest && rest.Length > 40 ? rest[..40]
        : rest;
}
