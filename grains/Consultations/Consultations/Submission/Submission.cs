using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>The submission of a response.</summary>
/// <param name="Hash">SHA-256 of the file.</param>
/// <param name="Bytes">The size of the file in bytes.</param>
/// <param name="Stored">The hash of the stored file, which is kept as Base64.</param>
/// <param name="At">The time of the submission.</param>
/// <param name="Names">The organisations' names at that time, the lead's first.</param>
/// <param name="Facts">The details of dispatch and receipt.</param>
internal sealed record Submission(
    ResponseFormat Format,
    FileHash Hash,
    long Bytes,
    string Stored,
    DateTimeOffset At,
    ImmutableArray<NamedCentre> Names,
    SubmissionDetailHashes Facts
)
{
    /// <summary>The outcome of each request in the response; empty until it is recorded.</summary>
    public ImmutableArray<StoredOutcomePoint> Outcome { get; init; } = [];

    /// <summary>The date in the letter, if its file was fixed before the submission.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? FixedAt { get; init; }

    /// <summary>The hashes of the file and of all that was stored with it.</summary>
    public IEnumerable<string> FileAndTextHashes() =>
        ChangeableTextHashes().Concat([Stored, Facts.Sender]).OfType<string>();

    /// <summary>The hashes of the texts that can change after the submission.</summary>
    public IEnumerable<string> ChangeableTextHashes() =>
        Outcome
            .SelectMany(it => it.TextHashes())
            .Concat([Facts.Channel, Facts.Receipt, Facts.Reference])
            .OfType<string>()
            .Distinct();
}

/// <summary>An organisation and its name at the time.</summary>
internal sealed record NamedCentre(OrganisationId Id, string Name);

/// <summary>The details of dispatch and receipt: hashes of stored texts, and the URL of the publication.</summary>
/// <param name="Channel">How it was sent.</param>
/// <param name="Receipt">The issuer's confirmation.</param>
/// <param name="Reference">The issuer's reference for the response.</param>
/// <param name="PublishedUrl">The URL of the publication.</param>
/// <param name="Sender">The contact details in the letter; null in submissions of earlier releases.</param>
internal sealed record SubmissionDetailHashes(
    string Channel,
    string? Receipt,
    string? Reference,
    string? PublishedUrl,
    string? Sender = null
)
{
    /// <summary>True while the file is made and nobody has sent it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnsent { get; init; }

    /// <summary>When it was sent, if that was after the file was made.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? SentAt { get; init; }

    /// <summary>Applies a change, whose texts are given as hashes too.</summary>
    public SubmissionDetailHashes With(SubmissionChange storedChange) =>
        new(
            storedChange.Channel ?? Channel,
            storedChange.Receipt ?? Receipt,
            storedChange.Reference ?? Reference,
            storedChange.PublishedUrl switch
            {
                null => PublishedUrl,
                "" => null,
                var url => url,
            },
            Sender
        )
        {
            IsUnsent = IsUnsent && storedChange.SentAt is null,
            SentAt = IsUnsent ? storedChange.SentAt : SentAt,
        };
}

/// <summary>A request made in the response, and its outcome. Texts are given as hashes.</summary>
internal sealed record StoredOutcomePoint(string Asked, OutcomeOfPoint Outcome, string? Note)
{
    public IEnumerable<string> TextHashes() => Note is null ? [Asked] : [Asked, Note];
}
