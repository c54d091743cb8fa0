using System.Globalization;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Keeps the numbers of numbered lists. Markdown counts from the first item of a list and ignores the other numbers,
/// but a changed delimiter begins a new list (CommonMark, 5.3). So the delimiter changes between full stop and bracket
/// wherever the numbers are not consecutive.
/// </summary>
internal sealed class ListNumbers
{
    private const int MaxNumber = 999_999_999;

    private readonly Dictionary<string, (int Number, char Delimiter)> _last = new(StringComparer.Ordinal);
    private readonly Dictionary<(IElement List, IElement? Parent), Numbering> _numberings = [];

    /// <summary>The numbering of one list.</summary>
    /// <param name="parent">
    /// The item above, in a list with several levels. The items below each are counted apart.
    /// </param>
    /// <param name="prefix">The beginning of each of its lines.</param>
    public Numbering NumberingOf(IElement list, IElement? parent, string prefix) =>
        _numberings[(list, parent)] = _numberings.GetValueOrDefault((list, parent)) ?? new(this, list, prefix);

    private string NextMarkerForNumber(string prefix, int number)
    {
        var goesOn = !_last.TryGetValue(prefix, out var last) || last.Number + 1 == number;
        var delimiter = last.Delimiter == ')' == goesOn ? ')' : '.';
        _last[prefix] = (number, delimiter);
        return $"{number.ToString(CultureInfo.InvariantCulture)}{delimiter} ";
    }

    private static int? NumberAttribute(IElement element, string attribute)
    {
        var text = element.GetAttribute(attribute)?.Trim();
        return int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? Math.Clamp(number, 0, MaxNumber)
            : null;
    }

    /// <summary>Counts the items of a list, up or down.</summary>
    internal sealed class Numbering(ListNumbers all, IElement list, string prefix)
    {
        private readonly int _step = list.HasAttribute("reversed") ? -1 : 1;
        private int _next = NumberAttribute(list, "start")
            ?? (list.HasAttribute("reversed") ? list.Children.Count(it => it.LocalName == "li") : 1);

        /// <summary>The number and delimiter of the next item.</summary>
        public string NextMarker(IElement item) => all.NextMarkerForNumber(prefix, Count(item));

        /// <summary>The number of the next item.</summary>
        public int Count(IElement item)
        {
            var number = NumberAttribute(item, "value") ?? _next;
            _next = Math.Clamp(number + _step, 0, MaxNumber);
            return number;
        }
    }
}
