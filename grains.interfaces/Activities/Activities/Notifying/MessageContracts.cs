namespace NetworkBackend.Activities;

/// <summary>Who may read a message on their private page, once they have a seat or an offer.</summary>
public enum MessageAudience
{
    /// <summary>Those who are signed up or waiting when it is sent.</summary>
    Current,

    /// <summary>Also everybody who signs up later.</summary>
    CurrentAndLater,
}

/// <summary>A message to the participants. Those who have a seat get it by e-mail.</summary>
/// <param name="Text">Its words.</param>
/// <param name="ListsCalls">True to put those whom no e-mail reaches on the list of calls.</param>
/// <param name="Audience">Who may read it.</param>
[GenerateSerializer, Immutable, Alias("participant-message")]
public sealed partial record ParticipantMessage(
    string Text,
    bool ListsCalls = false,
    MessageAudience Audience = MessageAudience.Current
);

/// <summary>A message from the organisers, as a participant sees it.</summary>
/// <param name="At">When it was sent.</param>
/// <param name="Text">Its words.</param>
[GenerateSerializer, Immutable, Alias("received-message")]
public sealed partial record ReceivedMessage(DateTimeOffset At, string Text);

/// <summary>A message that was sent to the participants, as an organiser sees it.</summary>
/// <param name="Number">Its position among the activity's messages, from 1.</param>
/// <param name="At">When it was sent.</param>
/// <param name="Text">Its words; null after their erasure.</param>
/// <param name="Untold">The participants who are still to be called about it.</param>
/// <param name="Audience">Who may read it.</param>
[GenerateSerializer, Immutable, Alias("sent-message-view")]
public sealed partial record SentMessageView(
    int Number,
    DateTimeOffset At,
    string? Text,
    ImmutableArray<RegistrationId> Untold,
    MessageAudience Audience
);
