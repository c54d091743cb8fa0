using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>
/// What a caller can do with a joint text now. It asks the decisions, or their checks of caller and state, so that
/// no page needs a copy of a rule. A request can still be refused for its content.
/// </summary>
internal sealed class AllowedActions(Consultation text, Caller by, DateTimeOffset now)
{
    private const string AnyReason = "reason";

    public bool Leads => Response.ForLead(by) is null;

    private JointResponse Response => text.Response;

    private WorkContext Work => field ??= text.WorkBy(by, now);

    /// <param name="coordinates">True if the caller edits for a centre that coordinates the national network.</param>
    public ImmutableArray<ConsultationAction> OnConsultation(bool coordinates) =>
        [.. Enum.GetValues<ConsultationAction>().Where(it => Allows(it, coordinates))];

    public ImmutableArray<ResponseAction> OnResponse() => [.. Enum.GetValues<ResponseAction>().Where(Allows)];

    public IEnumerable<int> WritableSections() =>
        Response.Sections.Where(it => Response.CannotWrite(Work, it) is null).Select(it => it.Number);

    public IEnumerable<int> OwnSections() =>
        Response.Sections.Where(it => Response.ForContributor(by, it) is null).Select(it => it.Number);

    public bool CanConfirm(PlacedFinding finding) =>
        !Response.Confirmed.Contains(finding.Finding.Id) && Response.CannotConfirm(Work, finding) is null;

    private bool Allows(ConsultationAction action, bool coordinates) =>
        action switch
        {
            ConsultationAction.ChangeDetails => text.TakesChangesFrom(by, coordinates),
            ConsultationAction.ChangePlan => CanChangePlan(),
            ConsultationAction.BeginResponse => CanBegin(coordinates),
            ConsultationAction.Close => HasEffect(text.Close(by)),

            // An operator has no organisation, and can act for any.
            ConsultationAction.Decline => HasEffect(text.Decline(by, by.Organisation ?? default)),
            ConsultationAction.Reconsider => text.Declined.Any(it => HasEffect(text.Reconsider(by, it))),
            _ => false,
        };

    private bool Allows(ResponseAction action) =>
        action switch
        {
            ResponseAction.WriteSection => WritableSections().Any(),
            ResponseAction.AddSection => Response.CannotWrite(Work, section: null) is null,
            ResponseAction.ArrangeSections => Response.CannotArrange(Work) is null,
            ResponseAction.Discuss => CanDiscuss(Work),
            ResponseAction.DecideAmendment => Response.OpenAmendments.DistinctBy(it => it.Section).Any(CanDecide),
            ResponseAction.RenewAmendment => !Response.OpenAmendments.IsEmpty && CanDiscuss(Work.WithoutTimeLimits()),
            ResponseAction.ConfirmFinding => Response.Shown(by).Any(CanConfirm),
            ResponseAction.Freeze => HasEffect(Response.Freeze(Work)),
            ResponseAction.BeginSigning => CanAsk(),
            ResponseAction.GiveVerdict => Response.CannotJudge(Work, by.Organisation ?? Response.Lead) is null,

            // These two would reveal whether hidden verdicts reach the quorum.
            ResponseAction.EndSigning => Response.ShowsVerdicts && HasEffect(Response.EndSigning(Work)),
            ResponseAction.Submit => Response.ShowsVerdicts && text.CannotSubmit(by, now) is null,

            ResponseAction.ConfirmSending => Response.FinalFile is { Facts.IsUnsent: true }
                && text.ConfirmSending(by, sentFile: null, now).Refusal is null,
            ResponseAction.Reopen when Response.FixedFile is not null => HasEffect(Response.DiscardFile(by, now)),
            ResponseAction.Reopen => HasEffect(text.Reopen(by, AnyReason, AnyReason, now)),
            ResponseAction.Abandon => HasEffect(Response.Abandon(by, AnyReason, AnyReason)),
            ResponseAction.ChangeSubmission => Response.CannotChangeSubmission(by) is null,
            ResponseAction.AddParty => Response.AddParty(Work, Response.Lead).Refusal is null,
            ResponseAction.HandOver => Response.Centres.Length > 1 && Response.CannotChangeParties(by) is null,
            ResponseAction.ChooseSpeakers => Response.ChooseSpeakers(by, []).Refusal is null,
            ResponseAction.Leave => by.Organisation is { } party && Response.CannotLeave(by, party) is null,
            ResponseAction.Redact => Response.CannotRedact(by) is null,
            _ => false,
        };

    private bool CanDiscuss(WorkContext work) => Response.CannotDiscuss(work) is null;

    /// <summary>A person confirms open findings on the way, which a program cannot.</summary>
    private bool CanAsk()
    {
        var needsPerson = !JointResponse.MayConfirmFindings(by) && Response.CannotAskUnreviewed() is not null;
        return !needsPerson && HasEffect(Response.BeginSigning(Work));
    }

    private bool CanDecide(OpenAmendment amendment) => Response.CannotDecide(Work, amendment.Id) is null;

    private bool CanBegin(bool coordinates)
    {
        var opening = text.Open(by, now, ConsultationContext.None with { Coordinates = coordinates });
        var refusal = opening.Refusal ?? Response.CannotBegin(by, text.With(opening.Events), coordinates, now);
        return refusal is null;
    }

    private bool CanChangePlan()
    {
        var followsPlan = Response.Rules.HasStops && (Response.IsUnderWay || Response.IsStoppedByClock);
        if (!followsPlan || !Response.Concerns(by))
        {
            return false;
        }

        var anotherRule = text.Rule == PlanRule.Usual ? Planning.ByHand : PlanRule.Usual;
        var change = ConsultationChange.None with { Rule = anotherRule };
        return HasEffect(text.Change(by, basedOn: null, change, now, ConsultationContext.None));
    }

    private static bool HasEffect(Decision<ConsultationEvent> decision) => !decision.Events.IsEmpty;
}
