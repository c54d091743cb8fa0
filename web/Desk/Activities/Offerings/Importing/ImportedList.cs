using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Offerings.Previews;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>A line of a list's preview, with what saving it does.</summary>
/// <param name="Preview">What the page shows.</param>
/// <param name="Entry">What is sent if it is ticked, or if it is unchanged; null for nothing.</param>
public sealed record ListLine(PreviewRow Preview, ListEntry? Entry)
{
    /// <summary>The row that its question is about.</summary>
    public ImportedRow? Row { get; init; }

    /// <summary>What the row may be about, as the options of its question.</summary>
    public ImmutableArray<(string Value, string Label)> Choices { get; init; } = [];

    /// <summary>True if it gives a group other weekly times.</summary>
    public bool MovesGroup => Entry?.Group is not null && Entry.Ticked.Contains(ProgrammeField.Times);
}

/// <summary>A list at the desk, compared with the centre's programme.</summary>
/// <param name="SourceText">The list as text; empty before there is one.</param>
public sealed record ImportedList(string SourceText)
{
    /// <summary>The name of the input for the day from which new times apply.</summary>
    public const string TimesFromField = "gjelder-fra";

    /// <summary>The name of the input for how people come to new groups.</summary>
    public const string AccessField = "komme";

    /// <summary>The name, before a row's number, of the answer about its namesakes.</summary>
    public const string ChoiceField = "gjelder";

    public static ImportedList None { get; } = new("");

    public ImmutableArray<ImportedRow> Rows { get; init; } = [];

    public ImmutableArray<ListLine> Lines { get; init; } = [];

    /// <summary>What was not read, and why.</summary>
    public ImmutableArray<string> NotesOnUnreadParts { get; init; } = [];

    /// <summary>How people come to new groups whose rows do not say it.</summary>
    public OfferingAccess Access { get; init; }

    /// <summary>The day that the preview suggests for new times.</summary>
    public DateOnly SuggestedTimesFrom { get; init; }

    /// <summary>True if the list has just given groups new times, so that another day would move that change.</summary>
    public bool CanCorrectTimesFrom { get; init; }

    /// <summary>True if a listed group has a last day that the list does not name.</summary>
    public bool HasGroupsThatRunOut { get; init; }

    public ProgrammePreview Preview => new([.. Lines.Select(it => it.Preview)]);

    public IEnumerable<ListLine> TickedLines => Lines.Where(it => it.Preview is { HasCheckbox: true, IsTicked: true });

    public bool HasQuestions => Lines.Any(it => it.Preview.Section == PreviewSection.Asked);

    /// <summary>
    /// A short digest of the text. Corrections belong to this text only. The prefix keeps blank lines at the beginning
    /// from being trimmed, because they change the numbers of all rows.
    /// </summary>
    public string SourceTextDigest => Digests.HashInputValues([$"list:{SourceText}"]);

    /// <summary>The name of a row's field in the form.</summary>
    public static string InputName(string field, int row) =>
        string.Create(CultureInfo.InvariantCulture, $"{field}-{row}");

    /// <summary>One entry for each ticked or unchanged item. An unchanged group thereby counts as checked.</summary>
    public ImmutableArray<ListEntry> EntriesToSave()
    {
        var unchanged = Lines.Where(it => it.Preview.Section == PreviewSection.Unchanged);
        var entries = TickedLines.Concat(unchanged).Select(it => it.Entry).OfType<ListEntry>();
        return
        [
            .. from entry in entries
            group entry by entry.Id into same
            select same.First() with
            {
                Ticked = [.. same.SelectMany(it => it.Ticked)],
            },
        ];
    }
}
