using NetworkBackend.Activities.Seating;
using NetworkBackend.Shared.Consents;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>How each event changes the state.</summary>
internal sealed partial record Activity
{
    public Activity With(ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => None with
            {
                Phase = ActivityPhase.Proposed,
                Owner = proposed.Owner,
                IsOwnedByMember = proposed.OfMember is true,
                Facts = proposed.Facts,
                Format = proposed.Format,
                SeatRules = proposed.Rules,
                SeatsReservedUntil = proposed.Seats.SharesUntil,
                Seats = Seats.None.WithPoolPlans(proposed.Seats.Physical, proposed.Seats.Digital),
                Created = proposed.At,
                Changed = proposed.At,
                Revision = 1,
            },
            ActivityChanged changed => (
                WithNextRevision(changed.At) with
                {
                    Facts = changed.Facts,
                    SeatRules = changed.Rules,
                    OriginalCertificateRule =
                        changed.Facts.CertificateAfter == Facts?.CertificateAfter ? OriginalCertificateRule : null,
                    Sequence = IsPublic && ChangesTimeOrPlace(changed) ? Sequence + 1 : Sequence,
                    InvitedMembers = OrganiserList.MemberConsentsAfterEdit(changed.Facts.Profile),
                    TimesUnlisted =
                        IsAnnounced && IsListed && changed.Facts.IsUnlisted ? TimesUnlisted + 1 : TimesUnlisted,
                    IsPrivate = changed.Facts.IsUnlisted && (IsPrivate || changed.TurnsPrivate),
                    CourseHistory = ErasablePlaces.CourseHistoryAfter(this, changed),
                }
            ).MarkAnnouncedIfEligible(changed.At),
            OrganisersInvited invited => this with
            {
                CoOrganiserConsents = CoOrganiserConsents.WithInvited(invited.Centres),
                RemovalUnreadBy = RemovalUnreadBy.RemoveRange(invited.Centres),
                Revision = Revision + 1,
            },
            MembersInvited invited => this with
            {
                InvitedMembers = InvitedMembers.WithInvited(invited.Members, areMembers: true),
                RemovalUnreadBy = RemovalUnreadBy.RemoveRange(invited.Members),
                Revision = Revision + 1,
            },
            MemberAnswered { Consent: ConsentState.Accepted } answered => ApplyEvent(answered)
                .WithoutDeclineNoticeFrom(answered.Member),
            MemberAnswered { IsRemoval: true } removed => OrganiserRemovals.MarkRemoved(
                this,
                ApplyEvent(removed),
                removed.Member
            ),
            MemberAnswered answered => ApplyEvent(answered),
            OrganisationsNamed named => this with
            {
                Mentions = Mentions.WithNotified(named.Organisations, named.Change),
            },
            OrganisersTold told => WithOrganisersNotified(told),
            MentionAnswered { Agrees: true } yes when !OrganiserList.HasDeclined(yes.Organisation) => ApplyEvent(yes)
                .WithoutDeclineNoticeFrom(yes.Organisation),
            MentionAnswered answered => ApplyEvent(answered),
            ActivityNetworkRemoved removed => WithNextRevision(removed.At) with
            {
                Facts = Facts! with { Profile = Facts.Profile with { Network = null } },
                Networks = Networks.With(removed),
            },
            RemovalSeen { FormerOrganiser: { } reader } => this with
            {
                RemovalUnreadBy = RemovalUnreadBy.Remove(reader),
            },
            RemovalSeen => this with { Networks = Networks with { HasUnreadRemoval = false } },
            OrganiserAccepted accepted => WithOrganiserAnswer(accepted.Centre, ConsentState.Accepted)
                .WithoutDeclineNoticeFrom(accepted.Centre),
            OrganiserDeclined declined => WithOrganiserAnswer(declined.Centre, ConsentState.Declined),
            OrganiserUninvited uninvited => OrganiserRemovals.WithoutInvitation(this, uninvited.Organisation),
            OrganiserWithdrew { IsRemoval: true } removed => OrganiserRemovals.MarkRemoved(
                this,
                WithOrganiserAnswer(removed.Centre, ConsentState.Withdrawn),
                removed.Centre
            ),
            OrganiserWithdrew withdrew => WithOrganiserAnswer(withdrew.Centre, ConsentState.Withdrawn),
            DatesOffered offered => this with { DatePoll = DatePoll.With(offered), Revision = Revision + 1 },
            DatesAnswered answered => this with { DatePoll = DatePoll.With(answered), Revision = Revision + 1 },
            ActivityConfirmed confirmed => (
                WithNextRevision(confirmed.At) with
                {
                    Phase = ActivityPhase.Confirmed,
                    SkipsAnnouncement = confirmed.IsQuiet,
                }
            ).MarkAnnouncedIfEligible(confirmed.At),
            RegistrationOpened opened => WithNextRevision(opened.At) with { Phase = ActivityPhase.Open },
            RegistrationClosed closed => WithNextRevision(closed.At) with { Phase = ActivityPhase.Confirmed },
            ActivityHeld held => WithNextRevision(held.At) with
            {
                Phase = Phase == ActivityPhase.Reported ? Phase : ActivityPhase.Held,
                Reporting = Reporting.With(held),
            },
            ActivityCounted counted => WithNextRevision(counted.At) with { Reporting = Reporting.With(counted) },
            ClosingOverruled { GoesOn: true } overruled => WithNextRevision(
                overruled.At,
                ScheduleDoubts with
                {
                    Overruled = ScheduleDoubts.Overruled.Add(overruled.Closing),
                }
            ),
            ClosingOverruled overruled => WithNextRevision(
                overruled.At,
                ScheduleDoubts with
                {
                    Overruled = ScheduleDoubts.Overruled.Remove(overruled.Closing),
                }
            ),
            ScheduleLost lost => WithNextRevision(lost.At, ScheduleDoubts with { IsScheduleLost = true }),
            DayLostWithOffering lost => WithNextRevision(lost.At, DoubtsAfter(lost)),
            ScheduleConfirmed confirmed => WithNextRevision(
                confirmed.At,
                ScheduleDoubts with
                {
                    IsScheduleLost = false,
                }
            ),
            ActivitySent sent => this with { Sent = sent.Sent.ReplaceIn(Sent) },
            ActivityDoubted doubted => WithNextRevision(
                doubted.At,
                ScheduleDoubts with
                {
                    IsUnconfirmed = doubted.IsUnconfirmed,
                }
            ),
            ActivityReported reported => WithNextRevision(reported.At) with
            {
                Phase = ActivityPhase.Reported,
                Reporting = Reporting.With(reported),
            },
            ReportReviewRequested requested => this with { Reporting = Reporting.With(requested) },
            ActivityReshaped reshaped => (
                WithOrganisersNotified(reshaped).WithNextRevision(reshaped.At) with
                {
                    HaltState = reshaped.To switch
                    {
                        ActivityShape.Postponed => ActivityHaltState.Postponed,
                        ActivityShape.Cancelled => ActivityHaltState.Cancelled,
                        _ => ActivityHaltState.None,
                    },
                    CancelledBy = reshaped.Sender,
                    ScheduleDoubts = ScheduleDoubts with
                    {
                        CancelledWithOffering = DaysCancelledWithOfferingAfter(reshaped),
                    },
                    Format = reshaped.Format,
                    ReasonHash = reshaped.ReasonHash,
                    Facts = Facts! with
                    {
                        Times = reshaped.Times,
                        Programme = reshaped.Programme,
                        MovedFrom = Schedule.OriginalStartAfterMove(reshaped.Times, reshaped.Programme),
                        SignUpUntil = reshaped.SignUpUntil ?? Facts.SignUpUntil,
                        CertificateAfter = reshaped.CertificateAfter ?? Facts.CertificateAfter,
                    },
                    Sequence = IsPublic ? Sequence + 1 : Sequence,
                    OriginalCertificateRule = reshaped.CertificateAfter is null
                        ? OriginalCertificateRule
                        : Certification.ChosenRule,
                    UnansweredChoiceRule = reshaped.Unanswered,
                    FormatChanges = IsPublic
                        ? FormatChanges.Add(new PastFormatChange(reshaped.To, reshaped.At, reshaped.ReasonHash))
                        : FormatChanges,
                    LastFormatChangeEffects = IsPublic ? ScheduleChangeEffects.Of(this, reshaped) : null,
                    CourseHistory = Schedule.CourseHistoryAfterChange(
                        reshaped.Times,
                        reshaped.Programme,
                        Format,
                        reshaped.At
                    ),
                }
            ).MarkAnnouncedIfEligible(reshaped.At),
            ActivityReasonCorrected corrected => WithNextRevision(corrected.At) with
            {
                ReasonHash = corrected.ReasonHash,
                FormatChanges = FormatChanges is [.. var earlier, var last]
                    ? [.. earlier, last with { ReasonHash = corrected.ReasonHash }]
                    : FormatChanges,
            },
            ActivityRedacted { Network: not null } redacted => this with { Networks = Networks.With(redacted) },
            ActivityRedacted redacted => ErasablePlaces.WithoutEarlierPlaces(this, redacted) with
            {
                RedactionCount = RedactionCount + 1,
                Networks = Networks.With(redacted),
            },
            ReshapingSeen seen => WithChangesSeenBy(seen.Centre),
            SeatsPlanned planned => WithNextRevision(planned.At) with
            {
                Seats = Seats.WithPoolPlans(planned.Seats.Physical, planned.Seats.Digital),
                SeatsReservedUntil = planned.Seats.SharesUntil,
            },
            SharesReleased => this with
            {
                Seats = Seats.WithPoolPlans(
                    PoolPlanWithoutShares(Seats.Physical),
                    PoolPlanWithoutShares(Seats.Digital)
                ),
                SeatsReservedUntil = null,
                Revision = Revision + 1,
            },
            Registered registered => this with
            {
                AreRegistrantsForgotten = false,
                HasRepeatedSignUpsToConvert = HasRepeatedSignUpsToConvert || registered.IsConcealed,
                Seats = Seats.WithRegistration(
                    new Registration(
                        registered.Registration,
                        Seats.NextOrder,
                        registered.Mode,
                        registered.Party,
                        registered.ShareOf,
                        registered.Waits ? RegistrationState.Waitlisted : RegistrationState.Registered,
                        SeatCause.Free
                    )
                    {
                        RepeatOf = registered.RepeatOf,
                        IsConcealed = registered.IsConcealed,
                        EnteredWith = registered.EnteredWith,
                        IsAddedLate = registered.IsAddedLate,
                        EarlierMessageCount = Messages.All.Length,
                        DuplicateOf = registered.DuplicateOf is { } same
                            ? Seats.FindRegistration(same)?.DuplicateOf ?? same
                            : null,
                    }
                ),
            },
            SeatsChanged changed => this with { Seats = changed.Changes.Aggregate(Seats, SeatEvents.WithChange) },
            ScheduleChanged changed => WithOrganisersNotified(changed.Told, TaskEventKind.Changed, changed.By) with
            {
                Revision = changed.Revision,
                Sequence = changed.Sequence,
                Changed = changed.At,
            },
            ParticipantsNotified notified => this with
            {
                Seats = notified.Registrations.Aggregate(Seats, (seats, id) => WithNotification(seats, id, notified)),
            },
            RepeatsConverted converted => this with
            {
                Seats = converted.Repeats.Aggregate(Seats, (seats, repeat) =>
                    seats.WithConvertedRepeat(repeat, converted.At)
                ),
                HasRepeatedSignUpsToConvert = false,
            },
            ActivityMessageSent sent => this with
            {
                Messages = Messages.With(sent, [.. OwnerAndAcceptedCentres], IsOverAt(sent.At)),
            },
            ParticipantContacted { Kind: FollowUpKind.Message } called => this with
            {
                Messages = Messages.WithTold(called.Registration),
            },
            CallUndone undone => this with { Messages = Messages.WithUntold(undone.Registration, undone.Messages) },
            RegistrantsForgotten => this with { AreRegistrantsForgotten = true, Messages = SentMessages.None },

            // The calendar of somebody who has left keeps its address, so that her dates stay cancelled.
            PrivateLinkReplaced replaced
                when Seats.FindRegistration(replaced.Registration) is { State: not RegistrationState.Cancelled } seat =>
                this with
                {
                    Seats = Seats.WithRegistration(seat with { LinksReplacedAt = replaced.At }),
                },
            CheckInLinkCreated made => this with { DoorLinkKey = made.Key },
            CheckInLinkRevoked => this with { DoorLinkKey = null },
            _ => this,
        };

    private Activity ApplyEvent(MemberAnswered answer)
    {
        ActivityPartner coOrganiser = new(answer.Member, PartnerRole.CoOrganiser);
        var others = Facts!.Profile.Partners.RemoveAll(it => it == coOrganiser);
        var partners = answer.Consent == ConsentState.Accepted ? others.Add(coOrganiser) : others;
        return WithNextRevision(answer.At) with
        {
            InvitedMembers = InvitedMembers.WithOrganiserAnswer(
                answer.Member,
                answer.Consent,
                Phase >= ActivityPhase.Held
            ),
            Facts = Facts with { Profile = Facts.Profile with { Partners = partners } },
        };
    }

    private Activity ApplyEvent(MentionAnswered answer)
    {
        var answered = Mentions.IsVisiblyChangedBy(answer.Organisation, answer.Agrees)
            ? WithNextRevision(answer.At, ScheduleDoubts)
            : this;
        var profile = Facts!.Profile with { Partners = OrganiserList.PartnersAfterAnswer(answer) };
        return answered with
        {
            Mentions = Mentions.WithAnswer(answer.Organisation, answer.Agrees),
            Facts = Facts with { Profile = profile },
        };
    }

    private static PoolPlan? PoolPlanWithoutShares(SeatPool? pool) =>
        pool is null ? null : pool.Plan with { Shares = [] };

    private bool ChangesTimeOrPlace(ActivityChanged edit) =>
        edit.Facts.Times != Times || ErasablePlaces.IsMove(this, edit);

    private Activity MarkAnnouncedIfEligible(DateTimeOffset at) =>
        IsAnnounced || SkipsAnnouncement || !IsPublic || Schedule.IsPast(at) ? this : this with { IsAnnounced = true };

    private Activity WithNextRevision(DateTimeOffset at) => this with { Revision = Revision + 1, Changed = at };

    private Activity WithNextRevision(DateTimeOffset at, ActivityDoubts doubts) =>
        WithNextRevision(at) with
        {
            ScheduleDoubts = doubts,
            Sequence = IsPublic ? Sequence + 1 : Sequence,
        };

    private Activity WithOrganiserAnswer(OrganisationId centre, ConsentState consent) =>
        WithChangesSeenBy(centre) with
        {
            CoOrganiserConsents = CoOrganiserConsents.WithOrganiserAnswer(centre, consent, Phase >= ActivityPhase.Held),
            Revision = Revision + 1,
        };
}
