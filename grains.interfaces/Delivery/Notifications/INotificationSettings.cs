using NetworkBackend.Activities;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Notifications;

/// <summary>
/// Tracks which tasks people have seen, their language and their e-mail preferences. Stateless; any key works.
/// </summary>
[Alias("attention"), GrainKey('q', "attention")]
public interface INotificationSettings : IGrainWithStringKey
{
    /// <summary>Marks tasks as seen by the caller, and returns those that are new to them.</summary>
    /// <param name="by">The caller. Nothing is stored for a caller that is not a person.</param>
    /// <param name="organisation">The organisation that the tasks belong to.</param>
    /// <param name="things">All open tasks, by <see cref="StaffTask.Name"/>.</param>
    [Alias("see")]
    Task<ImmutableArray<string>> MarkTasksAsSeen(
        Caller by,
        OrganisationId organisation,
        ImmutableArray<string> things,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the language that the caller has chosen at any of their organisations; null if there is none.
    /// </summary>
    [Alias("language")]
    Task<string?> GetLanguage(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Sets the language of the caller's desks and e-mails. Nothing is stored without a person and an organisation.
    /// </summary>
    [Alias("choose-language")]
    Task SetLanguage(Caller by, string language, CancellationToken cancellation);

    /// <summary>Returns the caller's e-mail preferences.</summary>
    [Alias("mail")]
    Task<MailChoice> GetMailPreferences(Caller by, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Sets the caller's e-mail preferences. Tasks that are already open cause no e-mail.</summary>
    [Alias("choose-mail")]
    Task<Outcome<MailChoice>> SetMailPreferences(
        Caller by,
        OrganisationId organisation,
        MailChoice choice,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns those of the registrations whose participants may not have an e-mail. For callers who may see the
    /// registrations.
    /// </summary>
    [Alias("undelivered")]
    Task<ImmutableArray<UndeliveredMail>> ListUndeliveredMail(
        ImmutableArray<RegistrationId> among,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the coming activities of which somebody may not have heard the latest by e-mail. For the organiser's
    /// staff.
    /// </summary>
    [Alias("unheard")]
    Task<ImmutableArray<ActivityId>> ListActivitiesWithFailedMail(
        OrganisationId organiser,
        CancellationToken cancellation
    );

    /// <summary>Returns an organisation's leaders who get its tasks by e-mail. For its staff.</summary>
    [Alias("list-leaders-with-mail")]
    Task<ImmutableArray<Persons.PersonId>> ListLeadersWithMail(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns those of the organisations where nobody has e-mail notifications. They get no e-mail about a comment,
    /// which never goes to a public address.
    /// </summary>
    [Alias("without-notified-staff")]
    Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutNotifiedStaff(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the same as <see cref="ListOrganisationsWithoutMail"/>, and those whose e-mail reaches only staff who cannot sign.
    /// </summary>
    [Alias("without-mail-to-leaders")]
    Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutMailToLeaders(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns those of the organisations that have to be called: no e-mail reaches them, or nobody there has ever
    /// signed in. For the staff who ask them.
    /// </summary>
    [Alias("without-mail")]
    Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutMail(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    );
}
