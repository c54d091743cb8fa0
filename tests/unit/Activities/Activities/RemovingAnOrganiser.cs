using NetworkBackend.Activities;
using NetworkBackend.Activities.Access;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class RemovingAnOrganiser
{
    private static readonly OrganisationId member = new("hamar-kommune");
    private static readonly OrganisationId[] others = [Kbt, Varres, member];

    [Fact]
    public void only_the_owners_editors_remove_and_never_the_owner()
    {
        Assert.Equal("organiser.owner_only", OutcomeCode(Remove(Confirmed, Varres, Editor(Kbt))));
        Assert.Equal("role.editor_required", OutcomeCode(Remove(Confirmed, Kbt, Reader(Sagatun))));
        Assert.Equal("activity.not_found", OutcomeCode(Remove(Proposed, Kbt, Editor(Bikuben))));
        Assert.Equal("activity.owner_invited", OutcomeCode(Remove(Confirmed, Sagatun)));
    }

    [Fact]
    public void taking_back_does_not_remove_a_centre_that_has_accepted_meanwhile() =>
        Assert.Equal("organiser.has_accepted", OutcomeCode(Remove(Confirmed, Kbt, isInvitationOnly: true)));

    [Fact]
    public void a_centre_that_is_removed_from_a_draft_cannot_see_it_or_return()
    {
        var removed = Proposed.After(it => Answer(it, Kbt, agrees: true)).After(it => Remove(it, Kbt));

        Assert.Equal("activity.not_found", OutcomeCode(Answer(removed, Kbt, agrees: true)));
        Assert.Equal("activity.not_found", OutcomeCode(Answer(removed, Kbt, agrees: false)));
        Assert.Equal("organiser.removed", OutcomeCode(removed.AcceptCoOrganising(Caller.System, Kbt)));
    }

    [Fact]
    public void a_removal_ends_the_door_link_keeps_the_seats_and_notifies_only_the_removed_centre()
    {
        var before = Opened.RegisterEach(1).After(it => it.CheckIn.CreateCheckInLink(Editor(Kbt), "door", Noon));

        var removed = before.After(it => Remove(it, Kbt));

        Assert.Null(removed.DoorLinkKey);
        Assert.Same(before.Seats, removed.Seats);
        Assert.Equal(Kbt, Assert.Single(removed.RemovalUnreadBy));
        Assert.Empty(removed.ChangeUnreadBy);
    }

    [Fact]
    public void a_removed_host_is_asked_about_its_house_and_its_yes_gives_no_access()
    {
        var profile = Profile with { Location = Location.At(Kbt), Partners = [new(Kbt, PartnerRole.CoOrganiser)] };
        var hosted = Confirmed with { Facts = Confirmed.Facts! with { Profile = profile } };

        var removed = hosted.After(it => Remove(it, Kbt));

        Assert.Equal(Kbt, Assert.Single(removed.Mentions.Unanswered));
        Assert.False(HasAccess(removed.After(it => Answer(it, Kbt, agrees: true)), Kbt));
    }

    [Fact]
    public void nobody_returns_unasked_in_simulated_histories_or_after_their_restores()
    {
        foreach (var number in Enumerable.Range(0, Trials.Size(100, 2_000, 30_000)))
        {
            Simulate(unchecked(Trials.Seed + number));
        }
    }

    /// <summary>The model is the set of organisations that the owner has shut out, and has not asked since.</summary>
    private static void Simulate(int seed)
    {
        Random random = new(seed);
        HashSet<OrganisationId> barred = [];
        List<Removal> log = [];
        List<Activity> backups = [Proposed];
        for (var step = 0; step < 30; step++)
        {
            var before = backups[^1];
            var decision = ChooseStep(before, random, barred);
            if (decision.Refusal is not null)
            {
                continue;
            }

            var after = before.After(decision);
            backups.Add(after);
            foreach (
                var removal in new ActivityRemovals().RemovalsIn(
                    new(before, decision.Events, after, Editor(Sagatun), default)
                )
            )
            {
                log.RemoveAll(it => it.ErasureLogKey == removal.ErasureLogKey);
                log.Add(removal);
            }

            var restored = Restore(backups[random.Next(backups.Count)], log);
            Assert.False(barred.Any(it => CanGetAccess(after, it)), $"seed {seed}, step {step}");
            Assert.False(barred.Any(it => CanGetAccess(restored, it)), $"seed {seed}, step {step}, restored");
            Assert.True(after.OrganisersAndInvitees.All(it => CanGetAccess(after, it)), $"seed {seed}, step {step}");
            Assert.Equal(after.PubliclyShownOrganisers, Restore(after, log).PubliclyShownOrganisers);
        }
    }

    private static Decision<ActivityEvent> ChooseStep(Activity activity, Random random, HashSet<OrganisationId> barred)
    {
        var other = others[random.Next(others.Length)];
        switch (random.Next(20))
        {
            case 0:
                return activity.ConfirmAndPublish(Editor(Sagatun), null, Noon);
            case < 9:
                return Answer(activity, other, agrees: random.Next(3) > 0);
            case < 15:
                barred.Remove(other);
                return other == member
                    ? activity.OrganiserList.InviteMembers([member], [member])
                    : activity.Edit(
                        Editor(Sagatun),
                        null,
                        ActivityChange.None with
                        {
                            Organisers = [other],
                        },
                        ActivityContext.Empty,
                        Noon
                    );
            default:
                var removal = Remove(activity, other, isInvitationOnly: random.Next(2) == 0);
                if (removal.Refusal is null)
                {
                    barred.Add(other);
                    Assert.Equal("so", OutcomeCode(Remove(activity.After(removal), other)));
                }

                return removal;
        }
    }

    private static Activity Restore(Activity backup, List<Removal> log)
    {
        var restored = backup;
        foreach (var removal in log.Where(it => !it.IsReversed))
        {
            var repeated = new ActivityRemovals().DecideRepeatedRemoval(
                restored,
                removal,
                new("activity/a:act-00000000", Noon)
            );
            restored = repeated.Refusal is null ? restored.After(repeated) : restored;
        }

        return restored;
    }

    private static bool CanGetAccess(Activity activity, OrganisationId organisation)
    {
        var yes = Answer(activity, organisation, agrees: true);
        return HasAccess(yes.Refusal is null ? activity.After(yes) : activity, organisation);
    }

    private static bool HasAccess(Activity activity, OrganisationId organisation) =>
        new ParticipantAccess(activity, Editor(organisation)).RegisterByNameRefusal is null;

    private static Decision<ActivityEvent> Answer(Activity activity, OrganisationId organisation, bool agrees) =>
        activity.AnswerInAllRoles(Editor(organisation), organisation, agrees, VenueLookup.None, Noon);

    private static Decision<ActivityEvent> Remove(
        Activity activity,
        OrganisationId organisation,
        Caller? by = null,
        bool isInvitationOnly = false
    )
    {
        OrganiserCommandChecks checks = new(by ?? Editor(Sagatun), [], [], VenueLookup.None);
        var decision = OrganiserRemovals.Remove(
            activity,
            checks.By,
            new(organisation, isInvitationOnly),
            checks.Venues,
            Noon
        );
        return checks.EnforceAndAddNotifications(activity, decision, Noon);
    }
}
