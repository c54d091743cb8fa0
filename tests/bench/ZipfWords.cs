using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.Bench;

/// <summary>
/// Words of the lexicon and compounds of them. The frequency of a word is in inverse proportion to its rank.
/// </summary>
internal sealed class ZipfWords
{
    private const int Compounds = 100_000;
    private readonly string[] _words;
    private readonly double[] _sums;

    public ZipfWords()
    {
        Random random = new(1);
        string[] forms = [.. Lexicon.CanonicalWordsByForm.Keys.Order(StringComparer.Ordinal)];
        string[] firsts = [.. Lexicon.CompoundFirstParts.Order(StringComparer.Ordinal)];
        random.Shuffle(forms);
        _words =
        [
            .. Lexicon.StopWords.Order(StringComparer.Ordinal),
            .. forms,
            .. Enumerable
                .Range(0, Compounds)
                .Select(_ => firsts[random.Next(firsts.Length)] + forms[random.Next(forms.Length)]),
        ];
        _sums = new double[_words.Length];
        var sum = 0.0;
        for (var i = 0; i < _words.Length; i++)
        {
            _sums[i] = sum += 1.0 / (i + 1);
        }
    }

    public string Some(Random random, int count) =>
        string.Join(
            ' ',
            Enumerable
                .Range(0, count)
                .Select(_ =>
                {
                    var at = Array.BinarySearch(_sums, random.NextDouble() * _sums[^1]);
                    return _words[at < 0 ? Math.Min(~at, _words.Length - 1) : at];
                })
        );
}
