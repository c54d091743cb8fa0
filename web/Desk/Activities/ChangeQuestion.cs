using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Shows whom a change to a house or an offering touches, before it is saved.</summary>
/// <param name="Path">Where the form was sent.</param>
/// <param name="Activities">The people, by activity.</param>
public sealed record ChangeQuestion(string Path, ImmutableArray<AffectedPeople> Activities)
{
    /// <summary>The name of the buttons that answer whether to tell them, and the value that marks a correction.</summary>
    internal const string Answer = "varsle",
        Correction = "retting";

    internal ScheduleAspects Aspects =>
        Activities.SelectMany(it => it.Affected).Aggregate(ScheduleAspects.None, (all, it) => all | it.Aspects);

    /// <summary>False if the form has the answer, or has conflicts, which come first.</summary>
    internal static bool IsDue(DeskRequest request) => !request.Has(Answer) && request.At.Conflicts.IsEmpty;

    internal static bool IsCorrection(DeskRequest request) => request.Text(Answer) == Correction;

    /// <summary>An answer has the number of the form, so that saving also ends the text kept meanwhile.</summary>
    internal static DeskContext ContextOf(DeskRequest request) =>
        request.HasFormNumber ? request.At with { FormNumber = request.Line("nr", 100) } : request.At;

    /// <summary>The page with the question about a house or an offering; null if there is nothing to ask.</summary>
    internal static async Task<DeskResponse?> Ask(
        PageRenderer renderer,
        DeskRequest request,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        if (!IsDue(request))
        {
            return null;
        }

        var affected = await request.At.Grains.AgendaQueries.AffectedBy(request.By, planned, cancellation);
        List<AffectedPeople> people = [];
        foreach (var (activity, participants) in affected.Where(it => !it.Participants.IsEmpty))
        {
            people.Add(await AffectedPeople.Of(request, activity, participants, cancellation));
        }

        ChangeQuestion question = new(request.Path, [.. people]);
        return people.Count == 0 ? null : await renderer.Desk<AffectedPeoplePage>(ContextOf(request), question);
    }
}
