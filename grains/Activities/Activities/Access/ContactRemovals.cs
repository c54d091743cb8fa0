using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Activities.Access;

/// <summary>
/// Corrected contact details and replaced private links. The old ones may belong to a stranger, and the new ones are
/// lost.
/// </summary>
internal static class ContactRemovals
{
    private const string EmailCorrected = "email-corrected";
    private const string PhoneCorrected = "phone-corrected";
    private const string LinksEnded = "links-ended";

    /// <summary>Only earlier releases ended the seat link alone.</summary>
    private const string SeatLinkEnded = "seat-link-ended";

    public static Removal ForEndedLinks(RegistrationId id) => new(LinksEnded, id.Value);

    public static Removal ForRedactedPhone(RegistrationId id) => new(PhoneCorrected, id.Value);

    /// <summary>The steps of a correction that has ended the links.</summary>
    public static IEnumerable<Removal> ForCorrection(
        RegistrationId id,
        RegistrantDetails previousDetails,
        RegistrantDetails corrected
    )
    {
        if (previousDetails.Email is not null && ContactComparison.HasOtherEmail(previousDetails, corrected))
        {
            yield return new(EmailCorrected, id.Value);
        }

        if (ContactComparison.HasOtherPhone(previousDetails, corrected))
        {
            yield return new(PhoneCorrected, id.Value);
        }

        yield return ForEndedLinks(id);
    }

    public static Decision<ActivityEvent> RepeatAfterRestore(Activity activity, Removal removal, RemovalContext context)
    {
        if (
            ErasureStatement(removal, context.Now) is not { } statement
            || activity.Seats.FindRegistration(new RegistrationId(removal.AffectedIdsOrDates)) is not { } seat
        )
        {
            return Decision.AlreadySo;
        }

        var notifiedIds = seat.IsNeitherCancelledNorAttended ? activity.OwnerAndAcceptedCentres : [];
        var tasks = notifiedIds.Select(it =>
            RemovalRows.StaffTaskStatement(it, RestoreTaskTypes.Contacts, context.Stream, removal.AffectedIdsOrDates)
        );
        var replaced = Decision.Of<ActivityEvent>(new PrivateLinkReplaced(seat.Id, context.Now));
        return replaced.Writing([statement with { IsErasure = true }, .. tasks]);
    }

    /// <summary>A link with a new salt begins to work when it is next given to somebody.</summary>
    private static Statement? ErasureStatement(Removal removal, DateTimeOffset now)
    {
        var id = removal.AffectedIdsOrDates;
        var salt = $"restored {now:O}";
        return removal.ActionCode switch
        {
            EmailCorrected => Statement.Of(
                $"UPDATE registrant SET email = NULL, email_digest = NULL WHERE registration = {id}"
            ),
            PhoneCorrected => Statement.Of(
                $"UPDATE registrant SET phone = NULL, phone_digest = NULL WHERE registration = {id}"
            ),
            SeatLinkEnded => Statement.Of(
                $"UPDATE registrant SET seat_link = NULL, seat_salt = {salt} WHERE registration = {id}"
            ),
            LinksEnded => Statement.Of(
                $"""
                UPDATE registrant SET link = NULL, link_salt = {salt}, seat_link = NULL, seat_salt = {salt} WHERE registration = {id}
                """
            ),
            _ => null,
        };
    }
}
