using NetworkBackend.Updates;

namespace NetworkBackend.Shared.Consents;

/// <summary>
/// The centres and members that were asked to co-publish or co-organise something together with its owner, and what
/// they answered.
/// </summary>
internal static class CentreConsents
{
    extension(ImmutableArray<CentreConsent> others)
    {
        public IEnumerable<OrganisationId> AcceptedIds =>
            others.Where(it => it.Consent == ConsentState.Accepted).Select(it => it.Id);

        /// <summary>The organisations that accepted, and those that have not answered yet.</summary>
        public IEnumerable<OrganisationId> AcceptedOrInvitedIds =>
            others.Where(it => it.Consent is ConsentState.Accepted or ConsentState.Invited).Select(it => it.Id);

        /// <summary>The organisations that left an activity, or were removed, after it was held.</summary>
        public IEnumerable<OrganisationId> LeftAfterHeldIds => others.Where(it => it.LeftAfterHeld).Select(it => it.Id);

        /// <summary>A centre's answer; null if it was not asked.</summary>
        public ConsentState? ConsentOf(OrganisationId centre) => others.FirstOrDefault(it => it.Id == centre)?.Consent;

        /// <summary>After an invitation. A centre that had answered is asked anew.</summary>
        public ImmutableArray<CentreConsent> WithInvited(
            ImmutableArray<OrganisationId> centres,
            bool areMembers = false
        ) =>
            [
                .. others.Where(it => !centres.Contains(it.Id)),
                .. centres.Select(it => new CentreConsent(it, ConsentState.Invited) { IsMember = areMembers }),
            ];

        /// <summary>After an answer.</summary>
        public ImmutableArray<CentreConsent> WithAnswer(OrganisationId centre, ConsentState consent) =>
            [.. others.Select(it => it.Id == centre ? new(centre, consent) { IsMember = it.IsMember } : it)];

        /// <summary>After an answer about an activity. One that organised it when it was held is remembered.</summary>
        public ImmutableArray<CentreConsent> WithOrganiserAnswer(
            OrganisationId centre,
            ConsentState consent,
            bool isHeld
        )
        {
            var answered = others.WithAnswer(centre, consent);
            var hasOrganised = others.AcceptedIds.Concat(others.LeftAfterHeldIds).Contains(centre);
            return isHeld && hasOrganised && consent == ConsentState.Withdrawn
                ? [.. answered.Select(it => it.Id == centre ? it with { LeftAfterHeld = true } : it)]
                : answered;
        }

        /// <summary>Adds to a withdrawal that the owner caused it.</summary>
        public ImmutableArray<CentreConsent> WithRemoved(OrganisationId centre) =>
            [.. others.Select(it => it.Id == centre ? it with { IsRemoved = true } : it)];

        /// <summary>The owner and the others, for readers. Outsiders see only who accepted.</summary>
        public ImmutableArray<CentreConsent> VisibleConsentsIncludingOwner(OrganisationId owner, bool isFull) =>
            [
                others.FirstOrDefault(it => it.Id == owner) ?? new(owner, ConsentState.Owner),
                .. others.Where(it => it.Id != owner && (isFull || it.Consent == ConsentState.Accepted)),
            ];

        /// <summary>Outsiders see only the owner and those who accepted.</summary>
        public ImmutableArray<CentreConsent> VisibleConsents(bool isFull) =>
            others.RemoveAll(it => !isFull && it.Consent is not (ConsentState.Owner or ConsentState.Accepted));

        /// <summary>For rows and views, which take an owner that is not listed for a centre.</summary>
        public ImmutableArray<CentreConsent> WithOwnerIfMember(OrganisationId owner, bool isMember) =>
            isMember ? [new(owner, ConsentState.Owner) { IsMember = true }, .. others] : others;

        /// <summary>The member organisations that own it or have accepted.</summary>
        public IEnumerable<OrganisationId> ParticipatingMemberIds =>
            others
                .Where(it => it is { IsMember: true, Consent: ConsentState.Owner or ConsentState.Accepted })
                .Select(it => it.Id);
    }
}
