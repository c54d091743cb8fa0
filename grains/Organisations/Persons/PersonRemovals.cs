using System.Globalization;
using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Removals;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Persons;

/// <summary>
/// Removed and lowered roles, unlinked sign-ins, and ended credentials. An erased person is in the log as an erasure.
/// </summary>
internal sealed class PersonRemovals : IRemovals<Person, PersonEvent>
{
    private const string RoleRemoved = "role-removed";
    private const string SignInUnlinked = "sign-in-unlinked";
    private const string AddressEnded = "sign-in-address-ended";
    private const string EarlierSignInsEnded = "sign-ins-ended";
    private const string SignedOut = "signed-out-everywhere";
    private const string DoorLinksEnded = "door-links-ended";

    public IEnumerable<Removal> RemovalsIn(Transition<Person, PersonEvent> transition)
    {
        if (transition.After.IsErased)
        {
            return [];
        }

        return
        [
            .. Removal.ForListChange(
                RoleRemoved,
                RemovalSubjectsForRoles(transition.Before),
                RemovalSubjectsForRoles(transition.After)
            ),
            .. Removal.ForLostSubjects(
                AddressEnded,
                SignInAddressIds(transition.Before),
                SignInAddressIds(transition.After)
            ),
            // Never reversed: the identity that is linked later can be another one.
            .. transition.Events.OfType<IdentityUnlinked>().Select(it => new Removal(SignInUnlinked, it.Issuer)),
            .. transition
                .Events.OfType<SignInsEnded>()
                .Select(it => new Removal(EarlierSignInsEnded, it.Organisation.Value)),
            .. transition
                .Events.OfType<SignedOutEverywhere>()
                .Select(it => new Removal(SignedOut, $"{it.Organisation},{it.KeptSession}")),
            .. DoorLinkRemovalsOnPromotion(transition),
        ];
    }

    public Decision<PersonEvent> DecideRepeatedRemoval(Person state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            RoleRemoved when RemovalSubjectsForRoles(state).Contains(removal.AffectedIdsOrDates) => LowerRole(
                removal,
                new PersonId(context.ResourceId)
            ),
            SignInUnlinked when state.Identities.Any(it => it.Issuer == removal.AffectedIdsOrDates) => UnlinkIdentity(
                removal.AffectedIdsOrDates,
                context.ResourceId
            ),
            AddressEnded => EndSignInAddress(state, new SignInAddressId(removal.AffectedIdsOrDates)),
            EarlierSignInsEnded when state.IsRegistered => new SignInsEnded(
                new OrganisationId(removal.AffectedIdsOrDates)
            ),
            SignedOut when state.IsRegistered => RepeatSignOutEverywhere(removal, new PersonId(context.ResourceId)),
            DoorLinksEnded => RepeatDemotion(state, removal),
            _ => Decision.AlreadySo,
        };

    /// <summary>A restore repeats no lowered role that was given back, but its door links must still end.</summary>
    private static IEnumerable<Removal> DoorLinkRemovalsOnPromotion(Transition<Person, PersonEvent> transition) =>
        from authority in transition.After.Authorities
        let before = transition.Before.AccessTo(authority.Organisation)
        where before is { Role: < Role.Editor, Demotions: > 0 } && authority.Role >= Role.Editor
        select new Removal(DoorLinksEnded, FormattableString.Invariant($"{authority.Organisation},{before.Demotions}"));

    private static Decision<PersonEvent> RepeatDemotion(Person person, Removal removal)
    {
        OrganisationId organisation = new(removal.SubjectParts[0]);
        var demotions = int.Parse(removal.SubjectParts[1], CultureInfo.InvariantCulture);
        var access = person.AccessTo(organisation);
        if (access.Role < Role.Editor || access.Demotions >= demotions)
        {
            return Decision.AlreadySo;
        }

        return ImmutableArray.Create<PersonEvent>(
            new AuthorityGranted(organisation, Role.Reader),
            new AuthorityGranted(organisation, access.Role)
        );
    }

    /// <summary>
    /// A role includes the lower ones, so a former leader who returns as a reader gets only that back.
    /// </summary>
    private static IEnumerable<string> RemovalSubjectsForRoles(Person person) =>
        from authority in person.Authorities
        from role in new[] { Role.Reader, Role.Editor, Role.Leader }
        where role <= authority.Role
        select $"{authority.Organisation},{RoleName.Of(role)}";

    private static Decision<PersonEvent> LowerRole(Removal removal, PersonId person)
    {
        OrganisationId organisation = new(removal.SubjectParts[0]);
        var left = Enum.Parse<Role>(removal.SubjectParts[1], ignoreCase: true) - 1;
        if (left != Role.None)
        {
            return new AuthorityGranted(organisation, left);
        }

        Decision<PersonEvent> revoked = new AuthorityRevoked(organisation);
        return revoked with
        {
            Statements =
            [
                NotificationSettingsGrain.ErasePersonStatement(person, organisation),
                SignInAddressRows.EraseForPersonStatement(person, organisation),
                UnsavedTextGrain.EraseForPersonStatement(person, organisation),
            ],
        };
    }

    private static Decision<PersonEvent> RepeatSignOutEverywhere(Removal removal, PersonId person)
    {
        StaffAccount account = new(person, new OrganisationId(removal.SubjectParts[0]));
        KeyId? keptSession = KeyId.TryFrom(removal.SubjectParts[1], out var session) ? session : null;
        return Person.EndCredentials(account, keptSession);
    }

    private static IEnumerable<SignInAddressId> SignInAddressIds(Person person) =>
        person.SignInAddresses.Select(it => it.Id);

    private static Decision<PersonEvent> EndSignInAddress(Person person, SignInAddressId id)
    {
        if (person.SignInAddresses.FirstOrDefault(it => it.Id == id) is not { } address)
        {
            return Decision.AlreadySo;
        }

        Decision<PersonEvent> revoked = new SignInAddressRevoked(address.Organisation);
        return revoked.Writing(SignInAddressRows.DeleteStatement(id));
    }

    private static Decision<PersonEvent> UnlinkIdentity(string issuer, string person)
    {
        Decision<PersonEvent> unlinked = new IdentityUnlinked(issuer);
        var deletion = Statement.Of($"DELETE FROM identity WHERE person = {person} AND issuer = {issuer}");
        return unlinked.Writing(deletion with { IsErasure = true });
    }
}
