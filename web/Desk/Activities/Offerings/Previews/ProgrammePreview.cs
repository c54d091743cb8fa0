using NetworkBackend.Lists.Matching;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Previews;

/// <summary>What a list or a calendar would change in a centre's programme.</summary>
/// <param name="Rows">The lines of all sections.</param>
public sealed record ProgrammePreview(ImmutableArray<PreviewRow> Rows)
{
    /// <summary>The name of the checkboxes.</summary>
    public const string TickField = "valgt";

    /// <summary>The name of the hidden field with <see cref="ShownRows"/>.</summary>
    public const string ShownField = "vist";

    public static ProgrammePreview Empty { get; } = new([]);

    public IEnumerable<PreviewRow> Ticked => Rows.Where(it => it is { HasCheckbox: true, IsTicked: true });

    /// <summary>One question for each unknown place.</summary>
    public ImmutableArray<PlaceQuestion> Places =>
        [
            .. from row in Rows
            where row.HasCheckbox && row.UnknownPlace is not null
            group row by Names.Normalise(row.UnknownPlace!) into rows
            select new PlaceQuestion(rows.First().UnknownPlace!, [.. rows.Select(it => it.Title).Distinct()]),
        ];

    /// <summary>What the page shows, so that its form saves nothing else.</summary>
    internal string ShownRows => string.Join(' ', Rows.Where(it => it.HasCheckbox).Select(it => it.KeyAndDigest));

    public PreviewRow[] RowsIn(PreviewSection section) => [.. Rows.Where(it => it.Section == section)];

    /// <summary>The rows that the form showed get its ticks. Other rows keep their defaults.</summary>
    public ProgrammePreview WithSubmittedTicks(DeskRequest request)
    {
        var shownKeys = ReadShownRows(request).Select(it => it.Split(':')[0]).ToHashSet();
        var tickedKeys = request.SubmittedFields[TickField].ToHashSet();
        return new([
            .. Rows.Select(row =>
                shownKeys.Contains(row.Key) ? row with { IsTicked = tickedKeys.Contains(row.Key) } : row
            ),
        ]);
    }

    /// <summary>
    /// True if the form showed each ticked row as it is now. A correction or a colleague can have changed one.
    /// </summary>
    public bool WasShownIn(DeskRequest request) =>
        ReadShownRows(request).ToHashSet().IsSupersetOf(Ticked.Select(it => it.KeyAndDigest));

    /// <summary>The first place of a ticked row that the form has no whole answer about; null for none.</summary>
    public string? FindUnansweredPlace(DeskRequest request) =>
        Ticked
            .Select(it => it.UnknownPlace)
            .FirstOrDefault(place => place is not null && PlaceQuestion.ReadAnswer(request, place) is null);

    private static string[] ReadShownRows(DeskRequest request) => request.ReadText(ShownField).Split(' ');
}
