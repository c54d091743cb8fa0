using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>
/// Converts an unfinished response that a release before 0.15.0 could lock: by a timetable, or at the lead's request.
/// </summary>
/// <remarks>
/// A submitted response stays as it is. So does one with a fixed file until that is discarded, because the submission
/// has to name the parties that the file names. An abandoned one is converted when it is reopened.
/// </remarks>
internal static class TimetableConversion
{
    public static bool IsDue(Consultation jointText) =>
        jointText.Response is { IsUnderWay: true, FixedFile: null } response
        && (HasEarlierRules(response) || Planning.HasStops(jointText.Rule));

    public static ImmutableArray<ConsultationEvent> EventsIfDue(Consultation jointText, DateTimeOffset now)
    {
        if (!IsDue(jointText))
        {
            return [];
        }

        ImmutableArray<ConsultationEvent> events =
        [
            .. RemoveStops(jointText),
            .. KeepNextStopAsReplyDate(jointText, now),
        ];
        return HasEarlierRules(jointText.Response)
            ? events.AddRange(jointText.Response.AppendReadinessChange([new ResponseConverted()]))
            : events;
    }

    /// <summary>The events that precede the reopening of an abandoned response.</summary>
    public static ImmutableArray<ConsultationEvent> EventsBeforeReopening(Consultation jointText)
    {
        var response = jointText.Response;
        if (response.State != ResponseState.Abandoned)
        {
            return [];
        }

        return HasEarlierRules(response)
            ? [.. RemoveStops(jointText), new ResponseConverted()]
            : RemoveStops(jointText);
    }

    /// <summary>Applies <see cref="ResponseConverted"/>.</summary>
    public static JointResponse Apply(JointResponse response) =>
        response with
        {
            LeadFinishes = true,
            HidesVerdicts = false,
            SignOff = SignOffOutcome.None,
            State = response.State == ResponseState.Frozen ? ResponseState.Drafting : response.State,
            Verdicts = [.. response.Verdicts.Select(it => KeepInForce(it, response))],
        };

    private static bool HasEarlierRules(JointResponse response) =>
        !response.LeadFinishes || response.State == ResponseState.Frozen || response.SignOff != SignOffOutcome.None;

    private static ImmutableArray<ConsultationEvent> RemoveStops(Consultation jointText)
    {
        var rule = Planning.WithRemindersOnly(jointText.Rule);
        return rule == jointText.Rule ? [] : [jointText.ProfileChangedEvent(jointText.Profile) with { Rule = rule }];
    }

    /// <summary>The parties were told to answer by that day, so their tasks and reminders keep it.</summary>
    private static ImmutableArray<ConsultationEvent> KeepNextStopAsReplyDate(Consultation jointText, DateTimeOffset now)
    {
        var response = jointText.Response;
        var isDraft = response.State is ResponseState.Drafting or ResponseState.Frozen;
        var stop = isDraft ? jointText.Plan.CommentStop : jointText.Plan.SignOffStop;
        var isComing = stop > now && stop < jointText.ResponseReadyBy;
        return isComing && response.ReplyRound.ReplyBy is null
            ? [new ReplyDateSet(Oslo.DayOf(stop), now, IsEarlier: false)]
            : [];
    }

    /// <summary>Under a timetable, a no named no version of the text, and so stood for the current one.</summary>
    private static CentreVerdict KeepInForce(CentreVerdict verdict, JointResponse response) =>
        verdict.IsSignature || response.LeadFinishes
            ? verdict
            : verdict with
            {
                Read = response.SectionsCoveredBy(verdict),
            };
}
