using NetworkBackend.Consultations;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Responses.Finishing;

/// <summary>The stored details and outcome of a sent text, as the fields of a form.</summary>
/// <param name="submission">Null if the caller cannot read it.</param>
internal sealed class ReceiptFields(DeskContext at, JointTextKind kind, SubmissionView? submission)
{
    private const int EmptyPoints = 3;
    private const int MaxSubmittedPoints = 200;

    /// <summary>Only a response has a channel that the lead chooses.</summary>
    public IEnumerable<Field> Details => kind == JointTextKind.Response ? [Channel, Receipt, Url] : [Receipt, Url];

    /// <summary>
    /// A point is merged as a whole, because removing one renumbers those after it. A submitted form keeps all its rows.
    /// </summary>
    public IEnumerable<Field> Points
    {
        get
        {
            var submitted = at.SubmittedFields.Keys.Count(it => it.StartsWith("punkt-", StringComparison.Ordinal));
            var count = Math.Max(StoredPoints.Length + EmptyPoints, Math.Min(submitted, MaxSubmittedPoints));
            return Enumerable.Range(0, count).Select(PointAt);
        }
    }

    public Form Form => Form.OfPublicFields([.. Details, .. Points]);

    private ImmutableArray<OutcomePoint> StoredPoints => submission?.Outcome ?? [];

    private Field Channel =>
        Field.ForDeclaredText(SubmissionChangeFields.Channel, at.Words.SentHow, "kanal", submission?.Channel);

    private Field Receipt =>
        Field.ForDeclaredText(
            SubmissionChangeFields.Receipt,
            at.Words.WhatTheyAnswered,
            "kvittering",
            submission?.Receipt
        );

    private Field Url =>
        Field.ForDeclaredText(
            SubmissionChangeFields.PublishedUrl,
            at.Words.ForKind(kind).PublishedAt,
            "adresse",
            submission?.PublishedUrl
        );

    private Field PointAt(int index)
    {
        var point = StoredPoints.ElementAtOrDefault(index);
        var words = at.Words;
        var options = Enum.GetValues<OutcomeOfPoint>()
            .Where(it => it != OutcomeOfPoint.None)
            .Select(it => ($"{it}", at.Site.Words.DisplayName(it)));
        var asked = Field.ForDeclaredText(
            OutcomePointFields.Asked,
            words.WhatWeAskedFor,
            $"punkt-{index}",
            point?.Asked
        );
        return Field.Group(
            words.WhatWeAskedFor,
            asked with
            {
                IsRequired = false,
            },
            Field.Radios("", $"utfall-{index}", options, point?.Outcome.ToString()),
            Field.ForDeclaredText(OutcomePointFields.Note, words.WhereToRead, $"merknad-{index}", point?.Note)
        );
    }
}
