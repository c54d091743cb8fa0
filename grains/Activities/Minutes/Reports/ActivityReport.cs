using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Minutes.Reports;

/// <summary>A text of the proceedings with its body.</summary>
/// <param name="Part">The text's title and version.</param>
internal sealed record PartWithBody(MinutesPart Part, string Body);

/// <summary>
/// The report of an activity: description, organisers, changes, attendance and results. Names no participants.
/// </summary>
/// <param name="Activity">The current state.</param>
/// <param name="FormatChanges">The changes of format and schedule, oldest first.</param>
/// <param name="Parts">The texts of the group work and the minutes, in order.</param>
/// <param name="AgreedCount">The number of participants who agree to the minutes.</param>
/// <param name="Results">The results of the evaluation; null if they may not be shown.</param>
/// <param name="OrganisationNames">The names of all organisations that the report mentions.</param>
internal sealed record ActivityReport(
    ActivityView Activity,
    ImmutableArray<PastScheduleChange> FormatChanges,
    ImmutableArray<PartWithBody> Parts,
    int AgreedCount,
    EvaluationResults? Results,
    IReadOnlyList<OrganisationId> Organisers,
    ImmutableDictionary<OrganisationId, string> OrganisationNames
)
{
    private ReportWording ReportPhrases => new(Activity.Profile.Language);

    private DocumentPhrases DateWording => new(Activity.Profile.Language);

    public DocumentModel Document =>
        DocumentModel.Of(
            DateWording,
            Activity.Profile.Title,
            OrganisationNames[Activity.Owner],
            Activity.Ends ?? Activity.Dated,
            [
                (ReportPhrases.KindLabel, ReportPhrases.KindName(Activity.Profile.Kind)),
                (ReportPhrases.WhenLabel, DatesText),
                (
                    ReportPhrases.WhereLabel,
                    Activity.Format == ActivityFormat.Digital
                        ? ReportPhrases.ActivityFormatName(Activity.Format)
                        : $"{Activity.Profile.Place}{(Activity.Format == ActivityFormat.Hybrid ? $" ({ReportPhrases.ActivityFormatName(Activity.Format)})" : "")}"
                ),
                (ReportPhrases.OrganisersLabel, DateWording.JoinNames([.. Organisers.Select(OrganisationNameOf)])),
                (
                    ReportPhrases.PartnersLabel,
                    DateWording.JoinNames([
                        .. Activity
                            .ShownPartners()
                            .Select(it => $"{OrganisationNameOf(it.Id)} ({ReportPhrases.PartnerRoleName(it.Role)})"),
                    ])
                ),
                (ReportPhrases.FundingLabel, ReportPhrases.FundingStatusName(Activity.Profile.Funding)),
            ],
            [
                .. AboutSection(),
                .. ProgrammeSection(),
                .. AttendanceSection(),
                .. ChangesSection(),
                .. GroupWorkSection(),
                .. MinutesSection(),
                .. EvaluationSection(),
            ]
        );

    private string DatesText
    {
        get
        {
            if (Activity is not { Starts: { } starts, Ends: { } ends })
            {
                return Activity.Period ?? "";
            }

            var end = Oslo.DayOf(starts) == Oslo.DayOf(ends) ? FormatTimeOfDay(ends) : FormatDayAndTime(ends);
            return $"{FormatDayAndTime(starts)} – {end}";
        }
    }

    private IEnumerable<Block> AboutSection() =>
        Activity.Profile.Summary is { Length: > 0 } summary
            ? [CreateHeading(2, "about", ReportPhrases.AboutHeading), .. PassageParser.Parse(summary, 2, "about")]
            : [];

    private IEnumerable<Block> ProgrammeSection()
    {
        if (Activity.Programme.IsEmpty)
        {
            return [];
        }

        return
        [
            CreateHeading(2, "programme", ReportPhrases.ProgrammeHeading),
            CreateTable(
                ReportPhrases.ProgrammeHeading,
                [ReportPhrases.WhenLabel, ReportPhrases.WhatLabel, ReportPhrases.WhereLabel, ReportPhrases.WhoLabel],
                Activity.Programme.Select(Cells)
            ),
        ];

        string[] Cells(ShownSession session) =>
            [
                $"{FormatDayAndTime(session.Starts)} – {FormatTimeOfDay(session.Ends)}",
                session.Title,
                DateWording.JoinNames([.. new[] { session.Room, session.Track }.OfType<string>()]),
                DateWording.JoinNames([.. session.Speakers.Select(Describe)]),
            ];

        string Describe(ProgrammeSpeaker speaker) =>
            speaker.Organisation is { } organisation
                ? $"{speaker.Role} ({OrganisationNameOf(organisation)})"
                : speaker.Role;
    }

    /// <summary>Has only the figures that are known: a zero would say that nobody came.</summary>
    private IEnumerable<Block> AttendanceSection()
    {
        var hasRegistrations = Activity.Pools.Any(it => it.Taken > 0);
        var hasCount = Activity.Pools.Any(IsAttendanceCounted);
        if (!hasRegistrations && !hasCount)
        {
            return [];
        }

        List<(string Heading, Func<PoolView, string> Cell)> columns =
        [
            (ReportPhrases.AttendanceModeLabel, it => ReportPhrases.ModeName(it.Mode)),
            (ReportPhrases.SeatsLabel, it =>
                it.Capacity is { } capacity ? FormatNumber(capacity) : ReportPhrases.UnlimitedSeatsText
            ),
        ];
        if (hasRegistrations)
        {
            columns.Add((ReportPhrases.RegisteredLabel, it => FormatNumber(it.Taken)));
        }

        if (hasCount)
        {
            columns.Add(
                (ReportPhrases.AttendedLabel, it =>
                    IsAttendanceCounted(it) ? FormatNumber(it.Attended) : ReportPhrases.NotCountedText
                )
            );
        }

        var rows = Activity.Pools.Select(pool => columns.Select(it => it.Cell(pool)).ToArray());
        return
        [
            CreateHeading(2, "attendance", ReportPhrases.AttendanceHeading),
            CreateTable(ReportPhrases.AttendanceHeading, [.. columns.Select(it => it.Heading)], rows),
        ];
    }

    private bool IsAttendanceCounted(PoolView pool) => pool.Attended > 0 || Activity.Counted?.Of(pool.Mode) is not null;

    private IEnumerable<Block> ChangesSection()
    {
        if (FormatChanges.IsEmpty)
        {
            return [];
        }

        return
        [
            CreateHeading(2, "changes", ReportPhrases.ChangesHeading),
            new ItemListBlock(IsOrdered: false, 1, IsLoose: false, [.. FormatChanges.Select(ListItem)]),
        ];

        ImmutableArray<Block> ListItem(PastScheduleChange shape)
        {
            var text =
                $"{DateWording.FormatDate(Oslo.DayOf(shape.At))}: {ReportPhrases.ShapeChangeLabel(shape.To)}. {shape.Reason}";
            return [new Paragraph([new TextInline(PlainText.ToCleanSingleLine(text))])];
        }
    }

    private IEnumerable<Block> GroupWorkSection()
    {
        var questions = Parts.Where(it => it.Part.Id is { Question: not null, Table: null }).ToArray();
        return questions.Length == 0
            ? []
            : [CreateHeading(2, "groupwork", ReportPhrases.GroupWorkHeading), .. questions.SelectMany(QuestionSection)];
    }

    private IEnumerable<Block> QuestionSection(PartWithBody question)
    {
        var anchor = $"question-{question.Part.Id.Question}";
        return
        [
            CreateHeading(3, anchor, question.Part.Title),
            .. PassageParser.Parse(question.Body, 3, anchor),
            .. Parts
                .Where(it => it.Part.Id.Table is not null && it.Part.Id.Question == question.Part.Id.Question)
                .SelectMany(part =>
                    (IEnumerable<Block>)
                        [
                            CreateHeading(4, $"{anchor}-table-{part.Part.Id.Table}", part.Part.Title),
                            .. PassageParser.Parse(part.Body, 4, $"{anchor}-table-{part.Part.Id.Table}"),
                        ]
                ),
        ];
    }

    private IEnumerable<Block> MinutesSection()
    {
        if (Parts.FirstOrDefault(it => it.Part.Id == PartId.Minutes) is not { } minutes)
        {
            return [];
        }

        Block[] agreement =
            AgreedCount > 0 ? [new Paragraph([new TextInline(ReportPhrases.AgreedCountSentence(AgreedCount))])] : [];
        return
        [
            CreateHeading(2, "minutes", minutes.Part.Title),
            .. PassageParser.Parse(minutes.Body, 2, "minutes"),
            .. agreement,
        ];
    }

    private IEnumerable<Block> EvaluationSection()
    {
        if (Results is null)
        {
            yield break;
        }

        var summary = Results.Answered is { } answered
            ? ReportPhrases.AnsweredCountSentence(answered)
            : ReportPhrases.TooFewAnswersNotice(Results.HiddenBelow);
        yield return CreateHeading(2, "evaluation", ReportPhrases.EvaluationHeading);
        yield return new Paragraph([new TextInline(summary)]);
        if (!Results.Questions.IsEmpty)
        {
            var rows = Results.Questions.Select(ResultRow);
            yield return CreateTable(
                ReportPhrases.EvaluationHeading,
                [
                    ReportPhrases.QuestionLabel,
                    ReportPhrases.AnswersLabel,
                    ReportPhrases.MeanScoreLabel,
                    ReportPhrases.AnswerDistributionLabel,
                ],
                rows
            );
        }
    }

    /// <summary>
    /// Free-text answers are left out, because they could identify their authors. Only organisers see them.
    /// </summary>
    private string[] ResultRow(QuestionResult result)
    {
        var question = result.Question;
        if (result.Answered is not { } answered)
        {
            return [question.Text, ReportPhrases.TooFewAnswersNotice(Results!.HiddenBelow), "", ""];
        }

        var mean = result.Mean is { } value ? ReportPhrases.FormatMean(value) : "";
        var counts = result.Counts.Select((count, index) => $"{LabelOf(index)}: {FormatNumber(count)}");
        return [question.Text, FormatNumber(answered), mean, string.Join(", ", counts)];

        string LabelOf(int index) =>
            question.Kind == QuestionKind.Choice ? question.Options[index] : FormatNumber(index + 1);
    }

    private string OrganisationNameOf(OrganisationId id) => PlainText.ToCleanSingleLine(OrganisationNames[id]);

    private string FormatDayAndTime(DateTimeOffset at) =>
        DateWording.FormatDateAndTime(Oslo.DayOf(at), Oslo.TimeOf(at));

    private string FormatTimeOfDay(DateTimeOffset at) => DateWording.FormatTime(Oslo.TimeOf(at));

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static Heading CreateHeading(int level, string anchor, string text) =>
        new(level, anchor, [new TextInline(PlainText.ToCleanSingleLine(text))]);

    private static TableBlock CreateTable(string caption, string[] header, IEnumerable<string[]> rows) =>
        new(
            caption,
            [
                .. rows.Prepend(header)
                    .Select(row =>
                        row.Select(cell =>
                                ImmutableArray.Create<Inline>(new TextInline(PlainText.ToCleanSingleLine(cell)))
                            )
                            .ToImmutableArray()
                    ),
            ]
        );
}
