using NetworkBackend.Activities;

namespace NetworkBackend.Notifications;

/// <summary>Words the text messages that staff send from their own phones. Stateless; any key works.</summary>
[Alias("sms-queries"), GrainKey('q', "sms")]
public interface ISmsQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns a text for each recipient, in their order and language. It has only the subject of the e-mail that they
    /// would have got, the next time and the sender's name, because others can see a locked phone. Empty for an activity
    /// that is not public.
    /// </summary>
    [Alias("compose")]
    Task<ImmutableArray<string>> ListTexts(SmsQuery query, CancellationToken cancellation);
}

/// <summary>Asks for the text messages about an activity.</summary>
/// <param name="Recipients">Its participants who are to be told something.</param>
/// <param name="Sender">The first name that signs each text; null for none.</param>
[GenerateSerializer, Immutable, Alias("sms-query")]
public sealed partial record SmsQuery(ActivityId Activity, ImmutableArray<SmsRecipient> Recipients, string? Sender);

/// <summary>A participant, and what they have not heard.</summary>
/// <param name="Change">The changes; null for none.</param>
/// <param name="HasMessage">True if the organisers have sent a message.</param>
[GenerateSerializer, Immutable, Alias("sms-recipient")]
public sealed partial record SmsRecipient(RegistrationView Registration, UntoldChange? Change, bool HasMessage);
