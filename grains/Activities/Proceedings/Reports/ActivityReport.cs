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
    private ReportWording Says => new(Activity.Profile.Language);

    private Wording Dates => new(Activity.Profile.Language);

    public DocumentModel Document =>
        DocumentModel.Of(
            Dates,
            Activity.Profile.Title,
            Names[Activity.Owner],
            Activity.Ends ?? Activity.Dated,
            [
                (Says.Kind, Says.KindOf(Activity.Profile.Kind)),
                (Says.When, When),
                (
                    Says.Where,
                    Activity.Format == ActivityFormat.Digital
                        ? Says.FormatOf(Activity.Format)
                        : $"{Activity.Profile.Place}{(Activity.Format == ActivityFormat.Hybrid ? $" ({Says.FormatOf(Activity.Format)})" : "")}"
                ),
                (Says.Organisers, Dates.Enumerate([.. Organisers.Select(NameOf)])),
                (
                    Says.Partners,
                    Dates.Enumerate([
                        .. Activity.ShownPartners().Select(it => $"{NameOf(it.Id)} ({Says.RoleOf(it.Role)})"),
                    ])
                ),
                (Says.Funding, Says.FundingOf(Activity.Profile.Funding)),
            ],
            [.. About(), .. Programme(), .. Attendance(), .. Changes(), .. GroupWork(), .. Minutes(), .. Evaluation()]
        );

    private string When =>
        Activity is { Starts: { } starts, Ends: { } ends }
            ? Oslo.DayOf(starts) == Oslo.DayOf(ends)
                ? $"{Moment(starts)} – {Clock(ends)}"
                : $"{Moment(starts)} – {Moment(ends)}"
            : Activity.Period ?? "";

    private IEnumerable<Block> About() =>
        Activity.Profile.Summary is { Length: > 0 } summary
            ? [Title(2, "about", Says.About), .. Passage.Of(summary, 2, "about")]
            : [];

    private IEnumerable<Block> Programme() =>
        Activity.Programme.IsEmpty
            ? []
            :
            [
                Title(2, "programme", Says.Programme),
                Table(
                    Says.Programme,
                    [Says.When, Says.What, Says.Where, Says.Who],
                    Activity.Programme.Select(session =>
                        new[]
                        {
                            $"{Moment(session.Starts)} – {Clock(session.Ends)}",
                            session.Title,
                            Dates.Enumerate([.. new[] { session.Room, session.Track }.OfType<string>()]),
                            Dates.Enumerate([
                                .. session.Speakers.Select(who =>
                                    who.Organisation is { } of ? $"{who.Role} ({NameOf(of)})" : who.Role
                                ),
                            ]),
                        }
                    )
                ),
            ];

    /// <summary>Empty if there were no registrations, because the attendance is then unknown.</summary>
    private IEnumerable<Block> Attendance() =>
        Activity.Pools.All(it => it.Taken == 0)
            ? []
            :
            [
                Title(2, "attendance", Says.Attendance),
                Table(
                    Says.Attendance,
                    [Says.How, Says.Seats, Says.Registered, Says.Attended],
                    Activity.Pools.Select(pool =>
                        new[]
                        {
                            Says.ModeOf(pool.Mode),
                            pool.Capacity is { } capacity ? Number(capacity) : Says.AsManyAsCame,
                            Number(pool.Taken),
                            Number(pool.Attended),
                        }
                    )
                ),
            ];

    private IEnumerable<Block> Changes() =>
        Shapes.IsEmpty
            ? []
            :
            [
                Title(2, "changes", Says.Changes),
                new Listing(
                    Ordered: false,
                    1,
                    Loose: false,
                    [
                        .. Shapes.Select(shape =>
                            ImmutableArray.Create<Block>(
                                new Paragraph([
                                    new Words(
                                        PlainText.OfName(
                                            $"{Dates.Day(Oslo.DayOf(shape.At))}: {Says.ShapeOf(shape.To)}. {shape.Reason}"
                                        )
                                    ),
                                ])
                            )
                        ),
                    ]
                ),
            ];

    private IEnumerable<Block> GroupWork()
    {
        var questions = Parts.Where(it => it.Part.Id is { Question: not null, Table: null }).ToArray();
        return questions.Length == 0 ? [] : [Title(2, "groupwork", Says.GroupWork), .. questions.SelectMany(Question)];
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

    private IEnumerable<Block> Minutes() =>
        Parts.FirstOrDefault(it => it.Part.Id == PartId.Minutes) is not { } minutes
            ? []
            :
            [
                Title(2, "minutes", minutes.Part.Title),
                .. Passage.Of(minutes.Text, 2, "minutes"),
                .. Agreed > 0 ? new Block[] { new Paragraph([new Words(Says.AgreedBy(Agreed))]) } : [],
            ];

    private IEnumerable<Block> Evaluation() =>
        Results is null
            ? []
            :
            [
                Title(2, "evaluation", Says.Evaluation),
                new Paragraph([
                    new Words(
                        Results.Answered is { } answered ? Says.AnsweredBy(answered) : Says.TooFew(Results.HiddenBelow)
                    ),
                ]),
                .. Results.Questions.IsEmpty
                    ? Enumerable.Empty<Block>()
                    :
                    [
                        Table(
                            Says.Evaluation,
                            [Says.Question, Says.Answers, Says.Mean, Says.Spread],
                            Results.Questions.Select(Row)
                        ),
                    ],
            ];

    /// <summary>Free-text answers are left out, because they could identify their authors. Only organisers see them.</summary>
    private string[] Row(QuestionResult result) =>
        result.Answered is not { } answered
            ? [result.Question.Text, Says.TooFew(Results!.HiddenBelow), "", ""]
            :
            [
                result.Question.Text,
                Number(answered),
                result.Mean is { } mean ? Says.Decimals(mean) : "",
                string.Join(
                    ", ",
                    result.Counts.Select(
                        (count, i) =>
                            $"{(result.Question.Kind == QuestionKind.Choice ? result.Question.Options[i] : Number(i + 1))}: {Number(count)}"
                    )
                ),
            ];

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
