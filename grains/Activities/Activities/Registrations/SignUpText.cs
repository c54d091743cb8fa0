namespace NetworkBackend.Activities;

/// <summary>Something that a participant wrote when signing up, and that can name other people.</summary>
/// <param name="Column">Its column in the table <c>registrant</c>.</param>
internal sealed record SignUpText(string Column, string Text)
{
    public const string PhoneColumn = "phone";

    /// <summary>The note, the answers, and a telephone number with words, such as "912 34 567 (Kari)".</summary>
    public static ImmutableArray<SignUpText> ListIn(RegistrantDetails? details)
    {
        var phoneWithWords = details?.Phone is { } phone && phone.Any(char.IsLetter) ? phone : null;
        (string Column, string? Text)[] fields =
        [
            ("note", details?.Note),
            ("food", details?.Answers?.Food),
            ("transport", details?.Answers?.Transport),
            (PhoneColumn, phoneWithWords),
        ];
        return [.. fields.Where(it => it.Text is not null).Select(it => new SignUpText(it.Column, it.Text!))];
    }

    /// <summary>Stores what is left of the text. Fails if somebody has changed it meanwhile.</summary>
    /// <remarks>The column is emptied first, so that its trigger logs an erasure, which a restore repeats.</remarks>
    public ImmutableArray<Statement> ShorteningStatements(RegistrationId registration, string remainder)
    {
        Statement emptying = new(
            $"UPDATE registrant SET {Column} = NULL WHERE registration = @p0 AND {Column} = @p1",
            [registration.Value, Text],
            ActivityRefusals.ComingMeanwhile.Code
        );
        Statement writing = new(
            $"UPDATE registrant SET {Column} = @p1 WHERE registration = @p0",
            [registration.Value, remainder]
        );
        return [emptying with { IsErasure = true }, writing];
    }
}
