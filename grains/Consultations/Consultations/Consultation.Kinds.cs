using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Members;

namespace NetworkBackend.Consultations;

/// <summary>What differs between the kinds of joint texts: who sees them, and which time limits apply.</summary>
internal sealed partial record Consultation
{
    [JsonIgnore]
    public bool IsOpEd => Profile.Kind == JointTextKind.OpEd;

    [JsonIgnore]
    public DateTimeOffset ReadyBy => Profile.ReadyBy(Deadline);

    /// <summary>The planned times that people are shown.</summary>
    [JsonIgnore]
    public ConsultationPlan Milestones => Deadline == default ? new(default, default, default) : Planning.Of(ReadyBy, Rule);

    /// <summary>The time limits that decisions enforce. The deadline of an op-ed is only its authors' aim.</summary>
    [JsonIgnore]
    public ConsultationPlan Plan => IsOpEd ? Planning.Unlimited : Milestones;

    /// <summary>The organisations that have it in their own lists.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> Parties => IsOpEd && Response.IsBegun ? Response.Centres : Response.Centres.Prepend(Owner);

    /// <summary>A newspaper wants a text that has not been published, so until then an op-ed does not exist for others.</summary>
    public bool IsHiddenFrom(Caller by) => IsOpEd && Response.State != ResponseState.Submitted && !Parties.Any(by.MayReadFor);

    /// <summary>The rule for work that begins now.</summary>
    public PlanRule FittedRule(DateTimeOffset now) => IsOpEd ? Rule : Planning.Fitted(ReadyBy, Rule, now);

    private bool IsLate(DateTimeOffset now) => !IsOpEd && now > ReadyBy;

    /// <summary>No deadline closes an op-ed. Its owner becomes public now, so that has to be one of those who signed.</summary>
    private IEnumerable<ConsultationEvent> Submitted(Submission submission)
    {
        if (IsOpEd && Response.Named.All(it => it.Centre != Owner))
        {
            yield return new ConsultationTaken(Response.Named.First().Centre);
        }

        yield return new ResponseSubmitted(submission);
        if (IsOpEd)
        {
            yield return new ConsultationClosed(AtDeadline: false);
        }
    }
}
