using System.Text.Json.Serialization;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>What differs between the kinds of joint texts: who sees them, and which dates apply.</summary>
/// <remarks>
/// <para>The three kinds of joint text (consultation responses, op-eds and notes for oral hearings) share one type of
/// grain. For an oral hearing, the server records which organisations will speak, and not which people, so that no
/// person's name enters the event log. The API leaves op-eds out of the change log and of unfiltered lists of
/// consultations, because existing clients would present them as public consultations.</para>
/// <para>Rejected alternative: A type of grain for each kind of joint text. Writing, amending and signing work in the
/// same way for all kinds, so three grains would repeat the same commands and events.</para>
/// </remarks>
internal sealed partial record Consultation
{
    [JsonIgnore]
    public bool IsOpEd => Profile.Kind == JointTextKind.OpEd;

    [JsonIgnore]
    public DateTimeOffset ResponseReadyBy => Profile.ReadyBy(Deadline);

    [JsonIgnore]
    public ConsultationPlan Plan =>
        Deadline == default ? new(default, default, default) : Planning.CalculatePlan(ResponseReadyBy, Rule);

    /// <summary>When the parties should have answered. Signing goes on after written notes were due.</summary>
    [JsonIgnore]
    public DateTimeOffset AnswersDueAt => IsReplyDateFirst ? Response.ReplyRound.DueAt()!.Value : UsualAnswersDueAt;

    /// <summary>The organisations that have it in their own lists.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> OrganisationsListingIt =>
        IsOpEd && Response.IsBegun ? Response.Parties : Response.Parties.Prepend(Owner);

    /// <summary>
    /// A newspaper wants a text that has not been published, so until then an op-ed does not exist for others.
    /// </summary>
    public bool IsHiddenFrom(Caller by) =>
        IsOpEd && Response.State != ResponseState.Submitted && !OrganisationsListingIt.Any(by.MayReadFor);

    /// <summary>
    /// Decides an outsider's command on a hidden op-ed as if nothing had its id, so that no refusal reveals it.
    /// </summary>
    public static Decision<ConsultationEvent> DecideAsIfNonexistent(
        Func<Consultation, Decision<ConsultationEvent>> decide
    ) => decide(None).WithFallbackRefusal(ConsultationRefusals.NotFound);

    public bool IsResponseOverdue(DateTimeOffset now) => !IsOpEd && now > ResponseReadyBy;

    private bool IsOralHearing => Profile.Kind == JointTextKind.OralHearing;

    private DateTimeOffset UsualAnswersDueAt =>
        Profile.NotesDue < ResponseReadyBy ? Profile.NotesDue.Value : ResponseReadyBy;

    private bool IsReplyDateFirst => Response.ReplyRound.DueAt() <= UsualAnswersDueAt;

    /// <summary>An op-ed has reminders only before a reply date.</summary>
    private ImmutableArray<DateTimeOffset> ReminderTimes =>
        IsOpEd
            ? Response.ReplyRound.ReminderTimes(usual: [], PlanRule.Usual, IsReplyDateFirst)
            : Response.ReplyRound.ReminderTimes(
                Planning.ReminderTimes(UsualAnswersDueAt, Rule),
                Rule,
                IsReplyDateFirst
            );

    /// <summary>
    /// A hearing without a deadline of its own has its time as that, and nobody can ask to take part after it.
    /// </summary>
    /// <param name="heldAt">The time of the hearing after the change.</param>
    /// <param name="requested">The deadline in the request; null if it has none.</param>
    private DateTimeOffset DeadlineAfterChange(DateTimeOffset? heldAt, DateTimeOffset? requested)
    {
        var deadline = requested ?? Deadline;
        if (heldAt is not { } time)
        {
            return deadline;
        }

        var hasNoneOfItsOwn = requested is null && Deadline == Profile.HeldAt;
        var isOvertaken = deadline > time && (deadline == Deadline || Oslo.DayOf(deadline) == Oslo.DayOf(time));
        return hasNoneOfItsOwn || isOvertaken ? time : deadline;
    }

    private JointResponse ResponseAfter(ConsultationChanged change)
    {
        var staysImported = change.LeftToOperator || change.Profile.ReadyBy(change.Deadline) == ResponseReadyBy;
        var response = Response with { IsLeftToOperator = Response.IsLeftToOperator && staysImported };
        if (change.Profile.IsCancelled != Profile.IsCancelled)
        {
            return response.WithHearingCancelled(change.Profile.IsCancelled, change.By);
        }

        return change.Profile.HeldAt == Profile.HeldAt ? response : response.WithHearingMoved(change.By);
    }

    /// <summary>
    /// No deadline closes an op-ed. Its owner becomes public now, so that has to be one of those who signed.
    /// </summary>
    private IEnumerable<ConsultationEvent> SubmissionEvents(Submission submission)
    {
        if (IsOpEd && Response.Named.All(it => it.Centre != Owner))
        {
            yield return new ConsultationTaken(Response.Named.First().Centre);
        }

        yield return new ResponseSubmitted(submission) { TellsParties = !LeftToOperator };
        if (IsOpEd)
        {
            yield return new ConsultationClosed(AtDeadline: false);
        }
    }
}
