using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>A question that an activity can ask people who sign up.</summary>
public enum SignUpQuestion
{
    /// <summary>Allergies and diet.</summary>
    Food,

    /// <summary>Whether they need a bed.</summary>
    Overnight,

    /// <summary>What help they need to get there.</summary>
    Transport,
}

/// <summary>
/// What a participant answered. It can be about their health, and is stored and erased with their note.
/// </summary>
/// <param name="Food">
/// Allergies and diet. Null if not answered; in a correction, null keeps the answer and an empty text removes it.
/// </param>
/// <param name="Overnight">
/// Whether they need a bed. Null if not answered; in a correction, null keeps the answer.
/// </param>
/// <param name="Transport">What help they need to get there. Null and empty as for <paramref name="Food"/>.</param>
[GenerateSerializer, Immutable, Alias("sign-up-answers")]
public sealed partial record SignUpAnswers(
    [Text(300, ErasedBy.Deletion)] string? Food,
    bool? Overnight,
    [Text(300, ErasedBy.Deletion)] string? Transport
)
{
    /// <summary>Returns the type's name only, so that logs never contain personal data.</summary>
    public override string ToString() => nameof(SignUpAnswers);
}
