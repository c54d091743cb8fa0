using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The notifications that a centre receives about an activity, in the journal's order.</summary>
internal static class ActivityNotices
{
    /// <summary>
    /// An invitation notifies the invited centres, an answer the other organisers, and a confirmation or change of format or schedule all of them, including
    /// the centre that made it.
    /// </summary>
    public static IEnumerable<Statement> Of(AppliedEvent<Activity, ActivityEvent> it)
    {
        return it.Change switch
        {
            OrganisersInvited invited => Notify("activity.invited", invited.Centres),
            OrganiserAccepted answer => Notify(
                "activity.accepted",
                it.After.Organisers.Where(centre => centre != answer.Centre)
            ),
            MembersInvited invited => Notify("activity.invited", invited.Members),
            MemberAnswered { Consent: ConsentState.Accepted } => Notify("activity.accepted", it.After.Organisers),
            OrganiserDeclined or MemberAnswered { Consent: ConsentState.Declined } => Notify(
                "activity.declined",
                it.After.Organisers
            ),
            OrganiserWithdrew or MemberAnswered => Notify("activity.left", it.After.Organisers),
            OrganisationsNamed { Change: null } named when it.After.IsListed => Notify(
                "activity.named",
                named.Organisations
            ),
            OrganisationsNamed host when it.After.IsListed => Notify("activity.reshaped", host.Organisations),
            OrganisersTold { HasNewTitle: true } told => Notify("activity.reshaped", told.Organisers),
            MentionAnswered { Agrees: false } answer
                when it.After.OrganiserList.ConsentOf(answer.Organisation) is null => Notify(
                "activity.left",
                it.After.Organisers
            ),
            ActivityConfirmed => Notify("activity.confirmed", it.After.Parties),
            ActivityReshaped or ScheduleChanged { IsCorrection: false } => Notify(
                "activity.reshaped",
                it.After.Parties
            ),
            _ => [],
        };

        IEnumerable<Statement> Notify(string type, IEnumerable<OrganisationId> recipients) =>
            recipients.Select(centre =>
                Statement.Of(
                    $"""
                    INSERT INTO activity_notice (centre, seq, type, activity, at) VALUES ({centre.Value}, {EventPosition.OfThisEvent}, {type}, {it.Id}, {it.At})
                    """
                )
            );
    }
}
