using SkiaSharp;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Generated content. The same seed gives the same content, apart from the order of concurrent callers.</summary>
internal sealed class Prose(int seed)
{
    /// <summary>A word of about every tenth text.</summary>
    public const string CommonWord = "kaffe";

    private static readonly ZipfWords words = new();
    private static readonly string[] firstNames = ["Kari", "Per", "Anne", "Ola", "Liv", "Jon", "Ida", "Tor"];
    private readonly Random _random = new(seed);
    private readonly Lock _lock = new();

    public static string PersonName(int number)
    {
        var letters = $"{number}".Select(digit => (char)('a' + digit - '0'));
        return $"{firstNames[number % firstNames.Length]} Prøve{string.Concat(letters)}";
    }

    public static string PersonAddress(int number) => $"deltaker{number}@example.org";

    public int Below(int limit)
    {
        lock (_lock)
        {
            return _random.Next(limit);
        }
    }

    public T OneOf<T>(T[] choices) => choices[Below(choices.Length)];

    public string Title() => $"Om {Words(4)}";

    /// <summary>About 80 characters.</summary>
    public string Sentence() => Below(120) == 0 ? $"Vi har {CommonWord} og {Words(9)}." : $"Vi {Words(12)}.";

    public string Paragraphs(int count)
    {
        var sentences = Enumerable.Range(0, 4 * count).Select(_ => Sentence());
        return string.Join("\n\n", sentences.Chunk(4).Select(it => string.Join(' ', it)));
    }

    public object[] Texts(int paragraphs) =>
        [
            new
            {
                language = "nb",
                title = Title(),
                body = Paragraphs(paragraphs),
            },
        ];

    /// <summary>A JPEG with as much detail as a camera's.</summary>
    public byte[] Photo(int width, int height)
    {
        using SKBitmap bitmap = new(width, height);
        using SKCanvas canvas = new(bitmap);
        using SKPaint paint = new();
        for (var speck = 0; speck < width * height / 100; speck++)
        {
            paint.Color = SKColor.FromHsl(Below(360), 40, 30 + Below(40));
            canvas.DrawRect(Below(width), Below(height), 4 + Below(30), 4 + Below(30), paint);
        }

        using var encoded = bitmap.Encode(SKEncodedImageFormat.Jpeg, quality: 85);
        return encoded.ToArray();
    }

    private string Words(int count)
    {
        lock (_lock)
        {
            return words.Some(_random, count);
        }
    }
}
