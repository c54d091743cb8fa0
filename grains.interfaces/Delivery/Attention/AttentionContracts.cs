using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Attention;

/// <summary>How often somebody gets e-mail about open tasks.</summary>
public enum MailPace
{
    /// <summary>Never.</summary>
    Never,

    /// <summary>Once a day, in the morning, if there are new tasks.</summary>
    Daily,

    /// <summary>Within minutes.</summary>
    AtOnce,
}

/// <summary>Why somebody may not have an e-mail.</summary>
public enum MailTrouble
{
    /// <summary>They have all, as far as the mail server says.</summary>
    None,

    /// <summary>The mail server has not accepted one for an hour. It is tried again.</summary>
    Delayed,

    /// <summary>One did not arrive, and is not sent again.</summary>
    Failed,
}

/// <summary>A person's e-mail preferences for one organisation.</summary>
/// <param name="Pace">How often to send e-mail.</param>
/// <param name="Address">The e-mail address; null until one is chosen.</param>
/// <param name="Language">The language: <c>nb</c>, <c>nn</c> or <c>en</c>; empty until one is chosen.</param>
/// <param name="IsAvailable">False if the installation has no mail server configured.</param>
/// <param name="Trouble">Whether the latest notifications arrived.</param>
[GenerateSerializer, Immutable, Alias("mail-choice")]
public sealed partial record MailChoice(MailPace Pace, string? Address, string Language, bool IsAvailable = false, MailTrouble Trouble = MailTrouble.None);

/// <summary>A participant who may not have an e-mail.</summary>
/// <param name="Registration">Their registration.</param>
/// <param name="Trouble">Why.</param>
[GenerateSerializer, Immutable, Alias("undelivered-mail")]
public sealed partial record UndeliveredMail(RegistrationId Registration, MailTrouble Trouble);

/// <summary>Tracks which tasks people have seen, their language and their e-mail preferences. Stateless; any key works.</summary>
[Alias("attention"), GrainKey('q', "attention")]
public interface IAttention : IGrainWithStringKey
{
    /// <summary>Marks tasks as seen by the caller, and returns those that are new to them.</summary>
    /// <param name="by">The caller. Nothing is stored for a caller that is not a person.</param>
    /// <param name="organisation">The organisation that the tasks belong to.</param>
    /// <param name="things">All open tasks, by <see cref="Waiting.WaitingTask.Name"/>.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("see")] Task<ImmutableArray<string>> See(Caller by, OrganisationId organisation, ImmutableArray<string> things, CancellationToken cancellation);

    /// <summary>Returns the language that the caller has chosen at any of their organisations; null if there is none.</summary>
    [Alias("language")] Task<string?> Language(Caller by, CancellationToken cancellation);

    /// <summary>Sets the language of the caller's desks and e-mails. Nothing is stored without a person and an organisation.</summary>
    [Alias("choose-language")] Task ChooseLanguage(Caller by, string language, CancellationToken cancellation);

    /// <summary>Returns the caller's e-mail preferences.</summary>
    [Alias("mail")] Task<MailChoice> Mail(Caller by, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Sets the caller's e-mail preferences. Tasks that are already open cause no e-mail.</summary>
    [Alias("choose-mail")] Task<Outcome<MailChoice>> ChooseMail(Caller by, OrganisationId organisation, MailChoice choice, CancellationToken cancellation);

    /// <summary>Returns those of the registrations whose participants may not have an e-mail. For callers who may see the registrations.</summary>
    [Alias("undelivered")] Task<ImmutableArray<UndeliveredMail>> Undelivered(ImmutableArray<RegistrationId> among, CancellationToken cancellation);

    /// <summary>Returns the coming activities of which somebody may not have heard the latest by e-mail. For the organiser's staff.</summary>
    [Alias("unheard")] Task<ImmutableArray<ActivityId>> Unheard(OrganisationId organiser, CancellationToken cancellation);
}

/// <summary>Why no e-mail is sent at the moment.</summary>
/// <param name="Since">The time of the first failure.</param>
/// <param name="Reason">What the mail server said, or why it could not be asked.</param>
[GenerateSerializer, Immutable, Alias("mail-server-trouble")]
public sealed partial record MailServerTrouble(DateTimeOffset Since, string Reason);

/// <summary>Sends all e-mail. A single grain, kept active by a reminder.</summary>
[Alias("mailer"), GrainKey('c', "mailer")]
public interface IMailerGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds. Idempotent.</summary>
    [Alias("start")] Task Start(CancellationToken cancellation);

    /// <summary>Runs a round immediately, because somebody is waiting for a message.</summary>
    [Alias("look-now")] Task LookNow(CancellationToken cancellation);

    /// <summary>Returns why no e-mail is sent; null if the mail server accepted the last message, or nothing was sent since the start.</summary>
    [Alias("trouble")] Task<MailServerTrouble?> Trouble(CancellationToken cancellation);
}
