using NetworkBackend.Agendas;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>How an organisation answers an invitation, a mention or a change. Pure.</summary>
internal static class OrganiserAnswers
{
    extension(Activity activity)
    {
        /// <summary>
        /// Accepts the invitation to co-organise, also after declining it. A centre that withdrew from a public activity
        /// must be invited again first. For an organiser it means that it has seen a change of format or schedule, and
        /// stays.
        /// </summary>
        public Decision<ActivityEvent> AcceptCoOrganising(Caller by, OrganisationId centre) =>
            activity.CheckCanAnswer(by, centre) switch
            {
                { } refusal => refusal,
                _ when activity.ChangeUnreadBy.Contains(centre) && activity.PubliclyShownOrganisers.Contains(centre) =>
                    new ReshapingSeen(centre),
                _ => activity.OrganiserList.AcceptInvitation(centre),
            };

        /// <summary>
        /// Records that an organiser has seen a change of format or schedule, unless there is a newer revision.
        /// </summary>
        public Decision<ActivityEvent> AcknowledgeFormatOrScheduleChange(
            Caller by,
            OrganisationId centre,
            long revision
        ) =>
            activity.CheckCanAnswer(by, centre) switch
            {
                { } refusal => refusal,
                _ when revision == activity.Revision && activity.ChangeUnreadBy.Contains(centre) => new ReshapingSeen(
                    centre
                ),
                _ when revision == activity.Revision
                        && centre == activity.Owner
                        && activity.Networks.HasUnreadRemoval => new RemovalSeen(),
                _ => Decision.AlreadySo,
            };

        /// <summary>Declines the invitation, or withdraws from an activity that the centre had accepted.</summary>
        public Decision<ActivityEvent> DeclineOrWithdraw(Caller by, OrganisationId centre) =>
            activity.CheckCanAnswer(by, centre)
            ?? activity.OrganiserList.DeclineOrWithdraw(centre, hasCheckInLink: activity.DoorLinkKey is not null);

        /// <summary>Accepts or declines in all of an organisation's roles: as organiser, partner and host.</summary>
        public Decision<ActivityEvent> AnswerInAllRoles(
            Caller by,
            OrganisationId organisation,
            bool agrees,
            VenueLookup venues,
            DateTimeOffset now
        )
        {
            var hasNoInvitation = activity.OrganiserList.ConsentOf(organisation) is null or ConsentState.Withdrawn;
            if (hasNoInvitation && activity.Mentions.IsNamedOrFormerHost(organisation, activity.MentionedOrganisations))
            {
                return activity.AnswerAsPartnerOrHost(by, organisation, agrees, now);
            }

            var answer = agrees
                ? activity.AcceptCoOrganising(by, organisation)
                : activity.DeclineOrWithdraw(by, organisation);
            return activity.OrganiserList.ConvertToMemberAnswerEvent(answer, organisation, now).Then(AsPartnerOrHost);

            Decision<ActivityEvent> AsPartnerOrHost(ImmutableArray<ActivityEvent> events)
            {
                MentionAnswered mention = new(organisation, agrees, now);
                var after = activity.With(events);
                var isPartner = after.OrganiserList.Partners.Any(it => it.Id == organisation);
                var isHost = after.With(mention).ToPlacedActivity(venues).DisplayedPlace.House == organisation;
                var isNew = !activity.Mentions.HasGivenSameAnswer(organisation, agrees);
                return isNew && (agrees || isPartner || isHost) ? mention : Decision.AlreadySo;
            }
        }

        /// <summary>Accepts or declines being named as partner or host.</summary>
        public Decision<ActivityEvent> AnswerAsPartnerOrHost(
            Caller by,
            OrganisationId organisation,
            bool agrees,
            DateTimeOffset now
        ) =>
            (activity.CheckVisible(by) ?? CheckIsEditorOf(by, organisation)) switch
            {
                { } refusal => refusal,
                _ when !activity.Mentions.IsNamedOrFormerHost(organisation, activity.MentionedOrganisations) =>
                    ActivityRefusals.NotInvited,
                _ when activity.Mentions.HasGivenSameAnswer(organisation, agrees) => Decision.AlreadySo,
                _ => new MentionAnswered(organisation, agrees, now),
            };

        /// <summary>
        /// An invited centre may answer again, also after it declined and can no longer see the activity. A removed one
        /// may not, because the result would show it the draft.
        /// </summary>
        public Refusal? CheckCanAnswer(Caller by, OrganisationId centre)
        {
            var wasInvited = activity.OrganiserList.ConsentOf(centre) is not null;
            var mayAnswerUnseen =
                wasInvited && by.MayReadFor(centre) && !activity.OrganiserList.RemovedIds.Contains(centre);
            return (mayAnswerUnseen ? null : activity.CheckVisible(by))
                ?? CheckIsEditorOf(by, centre)
                ?? (wasInvited ? null : ActivityRefusals.NotInvited);
        }
    }

    private static Refusal? CheckIsEditorOf(Caller by, OrganisationId organisation)
    {
        if (by.Organisation != organisation && !by.IsOperator)
        {
            return ActivityRefusals.NotYourCentre;
        }

        return by.MayEditFor(organisation) ? null : CommonRefusals.NotAnEditor;
    }
}
