using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The notifications that a centre receives about an activity, in the journal's order.</summary>
internal static class ActivityNotices
{
    /// <summary>
    /// An invitation notifies the invited centres, an answer the other organisers, and a confirmation or change of
    /// format or schedule all of them, including the centre that made it.
    /// </summary>
    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Activity, ActivityEvent> applied)
    {
        return applied.Change switch
        {
            OrganisersInvited invited => Notify("activity.invited", invited.Centres),
            OrganiserAccepted answer => Notify(
                "activity.accepted",
                applied.After.OwnerAndAcceptedCentres.Where(centre => centre != answer.Centre)
            ),
            MembersInvited invited => Notify("activity.invited", invited.Members),
            MemberAnswered { Consent: ConsentState.Accepted } => Notify(
                "activity.accepted",
                applied.After.OwnerAndAcceptedCentres
            ),
            OrganiserWithdrew { IsRemoval: true } or MemberAnswered { IsRemoval: true } => Notify(
                "activity.left",
                applied.Before.PubliclyShownOrganisers
            ),
            OrganiserDeclined or MemberAnswered { Consent: ConsentState.Declined } => Notify(
                "activity.declined",
                applied.After.OwnerAndAcceptedCentres
            ),
            OrganiserWithdrew or MemberAnswered => Notify("activity.left", applied.After.OwnerAndAcceptedCentres),
            OrganisationsNamed { Change: null } named when applied.After.IsListed => Notify(
                "activity.named",
                named.Organisations
            ),
            OrganisationsNamed host when applied.After.IsListed => Notify("activity.reshaped", host.Organisations),
            OrganisersTold { HasNewTitle: true } told => Notify("activity.reshaped", told.Organisers),
            MentionAnswered { Agrees: false } answer
                when applied.After.OrganiserList.ConsentOf(answer.Organisation) is null => Notify(
                "activity.left",
                applied.After.OwnerAndAcceptedCentres
            ),
            ActivityConfirmed => Notify("activity.confirmed", applied.After.OrganisersAndInvitees),
            ActivityReshaped or ScheduleChanged { IsCorrection: false } => Notify(
                "activity.reshaped",
                applied.After.OrganisersAndInvitees
            ),
            _ => [],
        };

        IEnumerable<Statement> Notify(string type, IEnumerable<OrganisationId> recipients) =>
            recipients.Select(centre =>
                Statement.Of(
                    $"""
                    INSERT INTO activity_notice (centre, seq, type, activity, at) VALUES ({centre.Value}, {EventPosition.OfThisEvent}, {type}, {applied.Id}, {applied.At})
                    """
                )
            );
    }
}
