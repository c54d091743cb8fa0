using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Proceedings.Reports;

/// <summary>A text of the proceedings with its body.</summary>
/// <param name="Part">The text's title and version.</param>
/// <param name="Text">The body.</param>
internal sealed record WrittenPart(Part Part, string Text);

/// <summary>The report of an activity: description, organisers, changes, attendance and results. Names no participants.</summary>
/// <param name="Activity">The current state.</param>
/// <param name="Shapes">The changes of format and schedule, oldest first.</param>
/// <param name="Parts">The texts of the group work and the minutes, in order.</param>
/// <param name="Agreed">The number of participants who agree to the minutes.</param>
/// <param name="Results">The results of the evaluation; null if they may not be shown.</param>
/// <param name="Names">The names of all organisations that the report mentions.</param>
internal sealed record ActivityReport(
    ActivityView Activity,
    ImmutableArray<PastShape> Shapes,
    ImmutableArray<WrittenPart> Parts,
    int Agreed,
    EvaluationResults? Results,
    IReadOnlyList<OrganisationId> Organisers,
    ImmutableDictionary<OrganisationId, string> Names
)
{
    private ReportWording Wording => new(Activity.Profile.Language);

    private Wording Dates => new(Activity.Profile.Language);

    public DocumentModel Document =>
        DocumentModel.Of(
            Dates,
            Activity.Profile.Title,
            Names[Activity.Owner],
            Activity.Ends ?? Activity.Dated,
            [
                (Wording.Kind, Wording.KindOf(Activity.Profile.Kind)),
                (Wording.When, When),
                (
                    Wording.Where,
                    Activity.Format == ActivityFormat.Digital
                        ? Wording.FormatOf(Activity.Format)
                        : $"{Activity.Profile.Place}{(Activity.Format == ActivityFormat.Hybrid ? $" ({Wording.FormatOf(Activity.Format)})" : "")}"
                ),
                (Wording.Organisers, Dates.Enumerate([.. Organisers.Select(NameOf)])),
                (
                    Wording.Partners,
                    Dates.Enumerate([
                        .. Activity.ShownPartners().Select(it => $"{NameOf(it.Id)} ({Wording.RoleOf(it.Role)})"),
                    ])
                ),
                (Wording.Funding, Wording.FundingOf(Activity.Profile.Funding)),
            ],
            [.. About(), .. Programme(), .. Attendance(), .. Changes(), .. GroupWork(), .. Minutes(), .. Evaluation()]
        );

    private string When
    {
        get
        {
            if (Activity is not { Starts: { } starts, Ends: { } ends })
            {
                return Activity.Period ?? "";
            }

            var end = Oslo.DayOf(starts) == Oslo.DayOf(ends) ? Clock(ends) : Moment(ends);
            return $"{Moment(starts)} – {end}";
        }
    }

    private IEnumerable<Block> About() =>
        Activity.Profile.Summary is { Length: > 0 } summary
            ? [Title(2, "about", Wording.About), .. Passage.Of(summary, 2, "about")]
            : [];

    private IEnumerable<Block> Programme()
    {
        if (Activity.Programme.IsEmpty)
        {
            return [];
        }

        return
        [
            Title(2, "programme", Wording.Programme),
            Table(
                Wording.Programme,
                [Wording.When, Wording.What, Wording.Where, Wording.Who],
                Activity.Programme.Select(Cells)
            ),
        ];

        string[] Cells(ShownSession session) =>
            [
                $"{Moment(session.Starts)} – {Clock(session.Ends)}",
                session.Title,
                Dates.Enumerate([.. new[] { session.Room, session.Track }.OfType<string>()]),
                Dates.Enumerate([.. session.Speakers.Select(Describe)]),
            ];

        string Describe(ProgrammeSpeaker speaker) =>
            speaker.Organisation is { } organisation ? $"{speaker.Role} ({NameOf(organisation)})" : speaker.Role;
    }

    /// <summary>Has only the figures that are known: a zero would say that nobody came.</summary>
    private IEnumerable<Block> Attendance()
    {
        var hasRegistrations = Activity.Pools.Any(it => it.Taken > 0);
        var hasCount = Activity.Pools.Any(IsCounted);
        if (!hasRegistrations && !hasCount)
        {
            return [];
        }

        List<(string Heading, Func<PoolView, string> Cell)> columns =
        [
            (Wording.How, it => Wording.ModeOf(it.Mode)),
            (Wording.Seats, it => it.Capacity is { } capacity ? Number(capacity) : Wording.AsManyAsCame),
        ];
        if (hasRegistrations)
        {
            columns.Add((Wording.Registered, it => Number(it.Taken)));
        }

        if (hasCount)
        {
            columns.Add((Wording.Attended, it => IsCounted(it) ? Number(it.Attended) : Wording.NotCounted));
        }

        var rows = Activity.Pools.Select(pool => columns.Select(it => it.Cell(pool)).ToArray());
        return
        [
            Title(2, "attendance", Wording.Attendance),
            Table(Wording.Attendance, [.. columns.Select(it => it.Heading)], rows),
        ];
    }

    private bool IsCounted(PoolView pool) => pool.Attended > 0 || Activity.Counted?.Of(pool.Mode) is not null;

    private IEnumerable<Block> Changes()
    {
        if (Shapes.IsEmpty)
        {
            return [];
        }

        return
        [
            Title(2, "changes", Wording.Changes),
            new Listing(Ordered: false, 1, Loose: false, [.. Shapes.Select(ListItem)]),
        ];

        ImmutableArray<Block> ListItem(PastShape shape)
        {
            var text = $"{Dates.Day(Oslo.DayOf(shape.At))}: {Wording.ShapeOf(shape.To)}. {shape.Reason}";
            return [new Paragraph([new Words(PlainText.OfName(text))])];
        }
    }

    private IEnumerable<Block> GroupWork()
    {
        var questions = Parts.Where(it => it.Part.Id is { Question: not null, Table: null }).ToArray();
        return questions.Length == 0
            ? []
            : [Title(2, "groupwork", Wording.GroupWork), .. questions.SelectMany(Question)];
    }

    private IEnumerable<Block> Question(WrittenPart question)
    {
        var anchor = $"question-{question.Part.Id.Question}";
        return
        [
            Title(3, anchor, question.Part.Title),
            .. Passage.Of(question.Text, 3, anchor),
            .. Parts
                .Where(it => it.Part.Id.Table is not null && it.Part.Id.Question == question.Part.Id.Question)
                .SelectMany(part =>
                    (IEnumerable<Block>)
                        [
                            Title(4, $"{anchor}-table-{part.Part.Id.Table}", part.Part.Title),
                            .. Passage.Of(part.Text, 4, $"{anchor}-table-{part.Part.Id.Table}"),
                        ]
                ),
        ];
    }

    private IEnumerable<Block> Minutes()
    {
        if (Parts.FirstOrDefault(it => it.Part.Id == PartId.Minutes) is not { } minutes)
        {
            return [];
        }

        Block[] agreement = Agreed > 0 ? [new Paragraph([new Words(Wording.AgreedBy(Agreed))])] : [];
        return [Title(2, "minutes", minutes.Part.Title), .. Passage.Of(minutes.Text, 2, "minutes"), .. agreement];
    }

    private IEnumerable<Block> Evaluation()
    {
        if (Results is null)
        {
            yield break;
        }

        var summary = Results.Answered is { } answered
            ? Wording.AnsweredBy(answered)
            : Wording.TooFew(Results.HiddenBelow);
        yield return Title(2, "evaluation", Wording.Evaluation);
        yield return new Paragraph([new Words(summary)]);
        if (!Results.Questions.IsEmpty)
        {
            var rows = Results.Questions.Select(Row);
            yield return Table(
                Wording.Evaluation,
                [Wording.Question, Wording.Answers, Wording.Mean, Wording.Spread],
                rows
            );
        }
    }

    /// <summary>Free-text answers are left out, because they could identify their authors. Only organisers see them.</summary>
    private string[] Row(QuestionResult result)
    {
        var question = result.Question;
        if (result.Answered is not { } answered)
        {
            return [question.Text, Wording.TooFew(Results!.HiddenBelow), "", ""];
        }

        var mean = result.Mean is { } value ? Wording.Decimals(value) : "";
        var counts = result.Counts.Select((count, index) => $"{LabelOf(index)}: {Number(count)}");
        return [question.Text, Number(answered), mean, string.Join(", ", counts)];

        string LabelOf(int index) => question.Kind == QuestionKind.Choice ? question.Options[index] : Number(index + 1);
    }

    private string NameOf(OrganisationId id) => PlainText.OfName(Names[id]);

    private string Moment(DateTimeOffset at) => Dates.Moment(Oslo.DayOf(at), Oslo.TimeOf(at));

    private string Clock(DateTimeOffset at) => Dates.Clock(Oslo.TimeOf(at));

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static Heading Title(int level, string anchor, string text) =>
        new(level, anchor, [new Words(PlainText.OfName(text))]);

    private static Grid Table(string caption, string[] header, IEnumerable<string[]> rows) =>
        new(
            caption,
            [
                .. rows.Prepend(header)
                    .Select(row =>
                        row.Select(cell => ImmutableArray.Create<Inline>(new Words(PlainText.OfName(cell))))
                            .ToImmutableArray()
                    ),
            ]
        );
}
