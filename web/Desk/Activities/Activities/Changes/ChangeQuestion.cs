using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>Shows whom a change to a centre's opening hours or an offering affects, before it is saved.</summary>
/// <param name="FormPath">Where the form was sent.</param>
/// <param name="AffectedByActivity">The people, by activity.</param>
public sealed record ChangeQuestion(string FormPath, ImmutableArray<AffectedPeople> AffectedByActivity)
{
    /// <summary>
    /// The name of the buttons that answer whether to notify them, and the value that marks a correction.
    /// </summary>
    internal const string Answer = "varsle",
        Correction = "retting";

    /// <summary>True if an offering's dates, place or price change, which their activities follow.</summary>
    internal bool IsAboutOffering { get; init; }

    internal ScheduleAspects ChangedAspects =>
        AffectedByActivity
            .SelectMany(it => it.AllParticipants)
            .Aggregate(ScheduleAspects.None, (all, it) => all | it.Aspects);

    /// <summary>False if the form has the answer, or has conflicts, which come first.</summary>
    internal static bool NeedsAnswer(DeskRequest request) =>
        !request.HasField(Answer) && request.Context.MergeConflicts.IsEmpty;

    internal static bool IsAnsweredAsCorrection(DeskRequest request) => request.ReadText(Answer) == Correction;

    /// <summary>An answer has the number of the form, so that saving also ends the text kept meanwhile.</summary>
    internal static DeskContext ContextWithFormNonce(DeskRequest request) =>
        request.HasFormNonce ? request.Context with { FormNonce = request.ReadLine("nr", 100) } : request.Context;

    /// <summary>The page with the question about a centre or an offering; null if there is nothing to ask.</summary>
    internal static async Task<DeskResponse?> RenderQuestionIfNeeded(
        PageRenderer renderer,
        DeskRequest request,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        if (!NeedsAnswer(request))
        {
            return null;
        }

        var question = await Load(request, planned, cancellation);
        return question.AffectedByActivity.IsEmpty
            ? null
            : await renderer.RenderDeskPage<AffectedPeoplePage>(ContextWithFormNonce(request), question);
    }

    internal static async Task<ChangeQuestion> Load(
        DeskRequest request,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        var affected = await request.Context.Grains.AgendaQueries.PreviewAffectedActivities(
            request.By,
            planned,
            cancellation
        );
        List<AffectedPeople> people = [];
        foreach (var (activity, participants) in affected.Where(it => !it.Participants.IsEmpty))
        {
            people.Add(await AffectedPeople.Load(request, activity, participants, cancellation));
        }

        return new(request.Path, [.. people]) { IsAboutOffering = planned is { Offering: not null, ClosedDays: null } };
    }
}
