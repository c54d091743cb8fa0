using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the question which cancellations to undo.</summary>
/// <param name="FormPath">Where the answer is sent.</param>
/// <param name="Scope">The days, or the one row.</param>
/// <param name="House">The change to the hours that goes with the answer; null for none.</param>
public sealed record ReopeningQuestion(string FormPath, ClosingScope Scope, Reopening? House)
{
    /// <summary>The programme of these days, as far as it has not ended.</summary>
    public ScopedProgramme Programme { get; init; } = new(Entries: [], Version: "");

    /// <summary>Today, if the question is about opening the house today; else null.</summary>
    public TodaysProgramme? Today { get; init; }

    /// <summary>The organisation's own cancellations. Days that cannot return have a row of their own.</summary>
    internal ImmutableArray<ProgrammeRow> Rows =>
        [
            .. Programme
                .Entries.Where(Scope.AsksToRestore)
                .GroupBy(it => (it.StaysClosed, it.Day.IsCancelledBySender))
                .SelectMany(it => ProgrammeRow.GroupEntries(it)),
        ];

    internal static bool CanReturn(ProgrammeRow row) => row.Entries.Any(it => it.Day.CanRestore);

    internal async Task<ReopeningQuestion> WithProgramme(DeskRequest request, CancellationToken cancellation)
    {
        DayReopening unanswered = new(Scope, Choices: [], House);
        var read = await request
            .Context.Grains.Closings(request.Organisation)
            .PreviewReopening(request.By, unanswered, cancellation);
        var programme = read.Value ?? Programme;
        var coming = programme.Entries.RemoveAll(it => it.Occurrence.Ends <= request.Context.Site.Now);
        return this with { Programme = programme with { Entries = coming } };
    }

    internal DayReopening ReadAnswer(DeskRequest request) =>
        new(Scope, ChoiceFields.ReadChoices(request), House, ChoiceFields.ReadVersion(request));
}
