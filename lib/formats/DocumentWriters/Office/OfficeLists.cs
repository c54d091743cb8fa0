using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>
/// Numbered and bulleted lists. Each list is its own instance, so that it starts at the right number. All levels have
/// decimal numbers, as in the other formats: “point 2” is the same point in all of them.
/// </summary>
internal sealed class OfficeLists
{
    /// <summary>The deepest list level. Lists nested deeper use the same numbering.</summary>
    public const int MaxLevel = 8;

    /// <summary>The indentation of each level, in twentieths of a point.</summary>
    public const int Step = 425;
    private const int Bullets = 0;
    private const int Numbers = 1;

    /// <summary>The numbering instances. The list styles refer to the first two.</summary>
    private readonly List<NumberingInstance> _instances =
    [
        new(new AbstractNumId { Val = Bullets }) { NumberID = OfficeStyles.BulletList },
        new(new AbstractNumId { Val = Numbers }) { NumberID = OfficeStyles.NumberList },
    ];

    public Numbering NumberingDefinitions =>
        new([
            CreateAbstractNumbering(Bullets, level =>
                CreateLevel(level, NumberFormatValues.Bullet, level % 2 == 0 ? "•" : "–", "ListBullet")
            ),
            CreateAbstractNumbering(Numbers, level =>
                CreateLevel(level, NumberFormatValues.Decimal, $"%{FormatNumber(level + 1)}.", "ListNumber")
            ),
            .. _instances,
        ]);

    /// <summary>Adds a list and returns its number.</summary>
    public int Add(bool ordered, int start, int level)
    {
        var number = _instances.Count + 1;
        _instances.Add(
            new NumberingInstance(
                new AbstractNumId { Val = ordered ? Numbers : Bullets },
                new LevelOverride(new StartOverrideNumberingValue { Val = ordered ? start : 1 }) { LevelIndex = level }
            )
            {
                NumberID = number,
            }
        );
        return number;
    }

    private static AbstractNum CreateAbstractNumbering(int kind, Func<int, Level> level) =>
        new([
            new MultiLevelType { Val = MultiLevelValues.HybridMultilevel },
            .. Enumerable.Range(0, MaxLevel + 1).Select(level),
        ])
        {
            AbstractNumberId = kind,
        };

    private static Level CreateLevel(int level, NumberFormatValues format, string text, string style) =>
        new([
            new StartNumberingValue { Val = 1 },
            new NumberingFormat { Val = format },
            .. level == 0 ? new OpenXmlElement[] { new ParagraphStyleIdInLevel { Val = style } } : [],
            new LevelText { Val = text },
            new LevelJustification { Val = LevelJustificationValues.Left },
            new PreviousParagraphProperties(
                new Indentation { Left = FormatNumber(Step * (level + 1)), Hanging = FormatNumber(Step) }
            ),
        ])
        {
            LevelIndex = level,
        };

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);
}
