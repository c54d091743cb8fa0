namespace NetworkBackend.Consultations;

/// <summary>
/// What a caller can do with a joint text now. It asks the decisions, or their checks of caller and state, so that
/// no page needs a copy of a rule. A request can still be refused for its content.
/// </summary>
internal sealed class AllowedActions(Consultation jointText, Caller by, DateTimeOffset now)
{
    private const string AnyReason = "reason";

    public bool IsCallerLead => Response.CheckIsLead(by) is null;

    private JointResponse Response => jointText.Response;

    private FeedbackDecisions Feedback => new(jointText, by, now);

    private bool CanDiscuss => Response.CheckCanDiscuss(CallerWorkContext) is null;

    private ResponseWorkContext CallerWorkContext => field ??= jointText.WorkContextFor(by, now);

    /// <param name="coordinates">True if the caller edits for a centre that coordinates the national network.</param>
    public ImmutableArray<ConsultationAction> ForConsultation(bool coordinates) =>
        [.. Enum.GetValues<ConsultationAction>().Where(it => Allows(it, coordinates))];

    public ImmutableArray<ResponseAction> ForResponse() => [.. Enum.GetValues<ResponseAction>().Where(Allows)];

    public IEnumerable<int> WritableSectionNumbers() =>
        Response.Sections.Where(it => Response.CheckCanWrite(CallerWorkContext, it) is null).Select(it => it.Number);

    public IEnumerable<int> SectionNumbersAsContributor() =>
        Response.Sections.Where(it => Response.CheckIsContributor(by, it) is null).Select(it => it.Number);

    public bool CanConfirmFinding(PlacedFinding finding) =>
        !Response.ConfirmedFindings.Contains(finding.Finding.Id)
        && Response.CheckCanConfirm(CallerWorkContext, finding) is null;

    private bool Allows(ConsultationAction action, bool coordinates) =>
        action switch
        {
            ConsultationAction.ChangeDetails => jointText.AcceptsChangesFrom(by, coordinates),
            ConsultationAction.BeginResponse => CanBeginResponse(coordinates),
            ConsultationAction.Close => HasEffect(jointText.Close(by)),

            // An operator has no organisation, and can act for any.
            ConsultationAction.Decline => HasEffect(jointText.DeclineToRespond(by, by.Organisation ?? default)),
            ConsultationAction.Reconsider => jointText.Declined.Any(it => HasEffect(jointText.WithdrawDecline(by, it))),
            _ => false,
        };

    private bool Allows(ResponseAction action) =>
        action switch
        {
            ResponseAction.WriteSection => WritableSectionNumbers().Any(),
            ResponseAction.AddSection => Response.CheckCanWrite(CallerWorkContext, section: null) is null,
            ResponseAction.ArrangeSections => Response.CheckCanReorderSections(CallerWorkContext) is null,
            ResponseAction.Discuss => CanDiscuss,
            ResponseAction.DecideAmendment => Response
                .Amendments.Open.DistinctBy(it => it.Section)
                .Any(CanDecideAmendment),
            ResponseAction.RenewAmendment => !Response.Amendments.Open.IsEmpty && CanDiscuss,
            ResponseAction.ConfirmFinding => Response.PersonalDataFindings.Any(CanConfirmFinding),
            ResponseAction.BeginSigning => CanBeginSigning(),
            ResponseAction.GiveVerdict => Response.CheckCanGiveVerdict(
                CallerWorkContext,
                by.Organisation ?? Response.Lead
            )
                is null,

            ResponseAction.Submit => jointText.CheckCanSubmit(by, now) is null,

            ResponseAction.ConfirmSending => Response.FinalFile is { Facts.IsUnsent: true }
                && jointText.ConfirmFileWasSent(by, sentFile: null, now).Refusal is null,
            ResponseAction.Reopen when Response.FixedFile is not null => HasEffect(Response.DiscardUnsentFile(by, now)),
            ResponseAction.Reopen => HasEffect(jointText.Reopen(by, AnyReason, AnyReason, now)),
            ResponseAction.Abandon => HasEffect(Response.Abandon(by, AnyReason, AnyReason)),
            ResponseAction.ChangeSubmission => Response.CheckCanChangeSubmission(by) is null,
            ResponseAction.AddParty => Response.AddParty(CallerWorkContext, Response.Lead).Refusal is null,
            ResponseAction.HandOver => Response.Parties.Length > 1 && Response.CheckCanChangeParties(by) is null,
            ResponseAction.ChooseSpeakers => Response.ChooseSpeakers(by, []).Refusal is null,
            ResponseAction.Leave => by.Organisation is { } party && Response.CheckCanLeave(by, party) is null,
            ResponseAction.Redact => Response.CheckCanRedact(by) is null,
            ResponseAction.SetReplyDate => Feedback.CheckCanSetReplyDate() is null,
            ResponseAction.ReplyNothingToAdd => HasEffect(
                Feedback.ReplyNothingToAdd(by.Organisation ?? Response.Parties.LastOrDefault())
            ),
            _ => false,
        };

    /// <summary>A person confirms open findings on the way, which a program cannot.</summary>
    private bool CanBeginSigning()
    {
        var needsPerson = !JointResponse.MayConfirmFindings(by) && Response.CheckSectionFindingsConfirmed() is not null;
        return !needsPerson && HasEffect(Response.BeginSigning(CallerWorkContext));
    }

    private bool CanDecideAmendment(OpenAmendment amendment) =>
        new AmendmentDecisions(Response, CallerWorkContext).CheckCanDecide(amendment.Id) is null;

    private bool CanBeginResponse(bool coordinates)
    {
        var opening = jointText.Open(by, now, ConsultationContext.None with { IsNationalCoordinator = coordinates });
        var refusal = opening.Refusal ?? Response.CheckCanBegin(by, jointText.With(opening.Events), coordinates, now);
        return refusal is null;
    }

    private static bool HasEffect(Decision<ConsultationEvent> decision) => !decision.Events.IsEmpty;
}
