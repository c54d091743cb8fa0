using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>The same activity again, at another time and perhaps at another centre.</summary>
internal sealed partial record Activity
{
    /// <summary>
    /// The plan of the same activity from another start on. Every time moves by local time, so that an evening stays an
    /// evening when the clocks change. People and what was true of this activity only stay behind: participants,
    /// co-organisers and their seats, links and funding, and at another centre the place, the partners and the
    /// offering.
    /// </summary>
    /// <param name="request">When and where.</param>
    public (NewActivity? Plan, Refusal? Refusal) PlanCopy(Caller by, ActivityCopyRequest request)
    {
        if (CheckIsOrganiser(by) is { } refusal)
        {
            return (null, refusal);
        }

        var (starts, startRefusal) = Oslo.InstantOrRefusalOf(request.Starts);
        var (ends, endRefusal) = request.Ends is { } givenTime ? Oslo.InstantOrRefusalOf(givenTime) : (null, null);
        var timeRefusal = startRefusal ?? endRefusal;
        if (timeRefusal is not null)
        {
            return (null, timeRefusal);
        }

        var chosenEnd = ends ?? Schedule.EndWhenMovedTo(starts!.Value);
        if (chosenEnd is not { } end)
        {
            return (null, ActivityRefusals.NoTime);
        }

        var owner = request.Owner
            ?? (OwnerAndAcceptedCentres.Any(it => it == by.Organisation) ? by.Organisation!.Value : Owner);
        var profile = Facts!.Profile;
        profile = profile with { Url = null, SignUpUrl = null, IsSignUpFull = null, Funding = FundingStatus.NotNeeded };
        // Members agreed to this activity only, and so did a centre that lends its premises to a member.
        profile = profile with
        {
            Partners = profile.Partners.RemoveAll(it => InvitedMembers.AcceptedIds.Contains(it.Id)),
        };
        if (profile.Location?.Centre is { } house && (IsOwnedByMember || Mentions.Declined.Contains(house)))
        {
            profile = profile with { Place = null, Location = null };
        }

        if (owner != Owner)
        {
            profile = profile with { Place = null, Location = null, Partners = [], Offering = null };
        }

        NewActivity plan = new(
            owner,
            profile,
            Format,
            new ActivityTime(new Moment(starts, Local: null), new Moment(end, Local: null), Period: null),
            DatePollDecisions.ProgrammeMovedTo(Schedule, starts!.Value),
            Organisers: [],
            new SeatPlan(PoolPlanWithoutShares(Seats.Physical), PoolPlanWithoutShares(Seats.Digital), null),
            SeatRules
        )
        {
            IsUnlisted = Facts.IsUnlisted,
            CertificateAfter = Certification.DaysRequired,
        };
        return (plan, null);
    }
}
