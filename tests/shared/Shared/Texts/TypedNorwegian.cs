namespace NetworkBackend.Tests.Texts;

/// <summary>A text as people type and paste it, and the same without the marks that only say how it looks.</summary>
/// <param name="Typed">What came in.</param>
/// <param name="Says">What its readers are to be told.</param>
internal sealed record TypedNorwegian(string Typed, string Says)
{
    // csharpier-ignore
    private static readonly string[] months =
        ["januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember", "jan.", "sept.", "Mars", "MAI"];

    // csharpier-ignore
    private static readonly string[] words =
        ["kafé", "felles tur", "årsmøte", "åpen dag på Skansen", "likepersoner", "øvre dørstokk", "brukerråd", "stengt", "møte med kommunen", "ny_side_her",
            "#recovery", "Blå Kors", "student*er", "og", "er det", "selvhjelp"];

    // csharpier-ignore
    private static readonly string[] bullets = ["- ", "* ", "•\t", "• ", "•\u00A0", "-\u00A0", "-\t", "·\t", "\uF0B7\t", "  - ", "    - ", "\t• ", "–\t"];

    /// <summary>One by chance: lines, lists, letters and quotations, apart or not.</summary>
    public static TypedNorwegian Of(Random random)
    {
        var parts = Enumerable.Range(0, random.Next(1, 7)).Select(_ => Part(random)).ToArray();
        return new(
            string.Join(Pick(random, "\n\n", "\n\n", "\r\n\r\n", "\n\n\n", "\n \n"), parts.Select(it => it.Typed)),
            string.Join('\n', parts.Select(it => it.Says))
        );
    }

    private static TypedNorwegian Part(Random random) =>
        random.Next(12) switch
        {
            0 or 1 => Lines(random, "", () => $"{Date(random)}{Pick(random, ": ", " ", " – ", ", ")}{Phrase(random)}"),
            2 => Lines(random, Pick(random, bullets), () =>
                Pick(random, Phrase(random), $"{Date(random)}: {Phrase(random)}", $"{Time(random)} {Phrase(random)}")
            ),
            3 => Numbered(random),
            4 => Same(
                $"Hilsen {Phrase(random)}\n{Pick(random, "--", "-- ", "Mvh")}\nKari Nordmann\nStorgata {random.Next(1, 99)} B\n{random.Next(1000, 9999)} Trondheim\nTlf. {Telephone(random)}"
            ),
            5 => Lines(random, "> ", () => $"{Phrase(random)} {Date(random)}"),
            6 => Same($"{Pick(random, "\t", "    ", "  ", "")}{Phrase(random)}, {Phrase(random)} {Time(random)}."),
            7 => Same(
                $"Pris: ~{random.Next(20, 90)} kr for barn og ~{random.Next(100, 900)} kr for voksne, <{random.Next(3, 18)} år gratis, >{random.Next(60, 70)} år halv pris*\n*Gjelder {Phrase(random)}"
            ),
            8 => Same(
                $"Org.nr. {random.Next(800, 999)} {random.Next(100, 999)} {random.Next(100, 999)}, konto 1234.56.78903, {Telephone(random)}\npost@{Pick(random, "kbt", "x-y", "sub.senter")}.example og www.senter.example/{Pick(random, "a_b_c", "~ada", "?d=1&e=2")}"
            ),
            9 => Marked(random),
            10 => Same(
                $"{random.Next(1, 13)}. {Pick(random, "etasje", "klasse", "juledag", "gang", "trinn")} {Phrase(random)}"
            ),
            _ => FromOlderPrograms(
                $"Åpent {random.Next(8, 12)}\u0096{random.Next(13, 20)}\v{Phrase(random)}\u0001{Phrase(random)}"
            ),
        };

    private static TypedNorwegian Numbered(Random random)
    {
        var (first, after) = (Pick(random, 1, 1, 1, 2, 7), Pick(random, ". ", ") ", ".\t"));
        var items = Enumerable
            .Range(0, random.Next(2, 5))
            .Select(it => (Number: first + it + (random.Next(10) == 0 ? 1 : 0), Text: Phrase(random)))
            .ToArray();
        return new(
            string.Join('\n', items.Select(it => $"{it.Number}{after}{it.Text}")),
            string.Join('\n', items.Select(it => $"{it.Number} {it.Text}"))
        );
    }

    private static TypedNorwegian Marked(Random random)
    {
        var (one, two, three) = (Phrase(random), Phrase(random), Date(random));
        return Pick(
            random,
            new TypedNorwegian($"## {three}\n{one}", $"{three}\n{one}"),
            new($"**Viktig:** {one} [{two}](https://x.example/a)", $"Viktig: {one} {two}"),
            new($"| Dag | Sted |\n|---|---|\n| {three} | senteret |", $"Dag Sted {three} senteret"),
            new($"<p>{one} <b>fet</b></p>\n<ul><li>{three}</li><li>to</li></ul>", $"{one} fet {three} to")
        );
    }

    private static TypedNorwegian Lines(Random random, string mark, Func<string> line)
    {
        var lines = Enumerable.Range(0, random.Next(1, 5)).Select(_ => line()).ToArray();
        return new(string.Join('\n', lines.Select(it => mark + it)), string.Join('\n', lines));
    }

    private static TypedNorwegian FromOlderPrograms(string text) =>
        new(text, text.Replace('\u0096', '–').Replace('\v', '\n').Replace('\u0001', ' '));

    private static TypedNorwegian Same(string text) => new(text, text);

    private static string Date(Random random) =>
        Pick(
            random,
            $"{random.Next(1, 32)}. {Pick(random, months)}",
            $"{random.Next(1, 28)}. og {random.Next(1, 32)}. {Pick(random, months)}",
            $"{random.Next(1, 32)}.{random.Next(1, 13)}.2027",
            $"{random.Next(1, 28)}.–{random.Next(1, 32)}. {Pick(random, months)}"
        );

    private static string Time(Random random) =>
        Pick(
            random,
            $"kl. {random.Next(8, 21)}.30",
            $"{random.Next(8, 12)}–{random.Next(12, 20)}",
            $"{random.Next(8, 12)}~{random.Next(12, 20)}",
            $"{random.Next(10, 20)}:15"
        );

    private static string Telephone(Random random) =>
        Pick(
            random,
            $"{random.Next(20, 80)} {random.Next(10, 99)} {random.Next(10, 99)} {random.Next(10, 99)}",
            $"+47 {random.Next(400, 499)} {random.Next(10, 99)} {random.Next(100, 999)}"
        );

    private static string Phrase(Random random) =>
        string.Join(' ', Enumerable.Range(0, random.Next(1, 4)).Select(_ => Pick(random, words)));

    private static T Pick<T>(Random random, params T[] of) => of[random.Next(of.Length)];
}
