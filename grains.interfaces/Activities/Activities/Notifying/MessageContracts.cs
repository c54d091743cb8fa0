namespace NetworkBackend.Activities;

/// <summary>A message to everybody who has a seat.</summary>
/// <param name="Text">Its words.</param>
/// <param name="ListsCalls">True to put those whom no e-mail reaches on the list of calls.</param>
[GenerateSerializer, Immutable, Alias("participant-message")]
public sealed partial record ParticipantMessage(string Text, bool ListsCalls = false);

/// <summary>A message that was sent to the participants, as an organiser sees it.</summary>
/// <param name="Number">Its position among the activity's messages, from 1.</param>
/// <param name="At">When it was sent.</param>
/// <param name="Text">Its words; null after their erasure.</param>
/// <param name="Untold">The participants who are still to be called about it.</param>
[GenerateSerializer, Immutable, Alias("sent-message-view")]
public sealed partial record SentMessageView(
    int Number,
    DateTimeOffset At,
    string? Text,
    ImmutableArray<RegistrationId> Untold
);
