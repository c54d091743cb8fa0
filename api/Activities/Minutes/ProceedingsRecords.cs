using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Minutes;
using NetworkBackend.PersonalData;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Minutes;

/// <summary>A question for the group work, with a summary of its results.</summary>
internal sealed record QuestionRequest
{
    /// <summary>The question, one line.</summary>
    [StringLength(PartTextLimits.Title, MinimumLength = 1)]
    public required string Question { get; init; }

    /// <summary>A summary of all tables' answers, in Markdown. Up to 200,000 bytes as UTF-8.</summary>
    [StringLength(PartTextLimits.Text)]
    public string Summary { get; init; } = "";

    public PartText ToText() => new(Question, Summary);
}

/// <summary>A table's answer to a question.</summary>
internal sealed record TableRequest
{
    /// <summary>The name of the table, one line without names of people. Defaults to its number.</summary>
    [StringLength(PartTextLimits.Title, MinimumLength = 1)]
    public string? Name { get; init; }

    /// <summary>The notes, in Markdown. Up to 200,000 bytes as UTF-8.</summary>
    [StringLength(PartTextLimits.Text)]
    public required string Notes { get; init; }

    public PartText ToText(int table) => new(Name ?? $"{table}", Notes);
}

/// <summary>The minutes of an activity.</summary>
internal sealed record MinutesRequest
{
    /// <summary>The title, one line.</summary>
    [StringLength(PartTextLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The text, in Markdown. Up to 200,000 bytes as UTF-8.</summary>
    [StringLength(PartTextLimits.Text)]
    public required string Text { get; init; }

    public PartText ToText() => new(Title, Text);
}

/// <summary>
/// An earlier version to erase permanently, everywhere. The reason remains visible to readers of the text.
/// </summary>
internal sealed record PartRedactRequest
{
    /// <summary>The number of the version.</summary>
    [Range(1, int.MaxValue)]
    public required int Version { get; init; }

    /// <summary>The reason. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }

    public PartRedaction ToRedaction(PartId part) => new(part, Version, Reason);
}

/// <summary>An agreement to the minutes.</summary>
internal sealed record AgreementRequest
{
    /// <summary>The hash of the version that was read.</summary>
    [StringLength(64, MinimumLength = 64)]
    public required string Hash { get; init; }
}

/// <summary>A text to copy from an activity.</summary>
internal sealed record SourceRequest
{
    public required ActivityId Activity { get; init; }

    public required PartId Part { get; init; }

    /// <summary>The version. Defaults to the latest.</summary>
    [Range(1, int.MaxValue)]
    public int? Version { get; init; }

    public PartSource ToSource() => new(Activity, Part, Version);
}

/// <summary>The source of a copied text.</summary>
/// <param name="Activity">The activity whose minutes or group work the text was copied from.</param>
/// <param name="Part">The text within the activity, for example <c>minutes</c>.</param>
/// <param name="Version">The version that was copied. The text may have been edited since.</param>
/// <param name="Hash">SHA-256 of that version's title, an empty line and its text.</param>
internal sealed record SourceResponse(ActivityId Activity, PartId Part, int Version, string Hash)
{
    public static SourceResponse From(Provenance provenance) =>
        new(provenance.Activity, provenance.Part, provenance.Version, provenance.Hash);
}

/// <summary>A question of the group work, with a summary of its results.</summary>
/// <param name="Number">The question's number, from 1.</param>
/// <param name="Question">The wording that the tables answer, in one line.</param>
/// <param name="Summary">A summary of all tables' answers, in Markdown.</param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">SHA-256 of the question, an empty line and the summary.</param>
/// <param name="At">The time of the last edit.</param>
internal sealed record QuestionResponse(
    int Number,
    string Question,
    string Summary,
    int Version,
    string Hash,
    DateTimeOffset At
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag => EntityTag.Of(Version);

    public static QuestionResponse From(PartView part) =>
        new(part.Part.Id.Question!.Value, part.Part.Title, part.Text, part.Part.Version, part.Part.Hash, part.Part.At);
}

/// <summary>A table's answer to a question.</summary>
/// <param name="Question">The question's number.</param>
/// <param name="Table">The table's number.</param>
/// <param name="Name">One line. It is the table's number if nobody gave it a name.</param>
/// <param name="Notes">The notes, in Markdown.</param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">SHA-256 of the name, an empty line and the notes.</param>
/// <param name="At">The time of the last edit.</param>
internal sealed record TableResponse(
    int Question,
    int Table,
    string Name,
    string Notes,
    int Version,
    string Hash,
    DateTimeOffset At
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag => EntityTag.Of(Version);

    public static TableResponse From(PartView part) =>
        new(
            part.Part.Id.Question!.Value,
            part.Part.Id.Table!.Value,
            part.Part.Title,
            part.Text,
            part.Part.Version,
            part.Part.Hash,
            part.Part.At
        );
}

/// <summary>A table's answer without its notes.</summary>
internal sealed record TableSummaryResponse(
    int Table,
    string Name,
    int Version,
    string Hash,
    int Bytes,
    DateTimeOffset At
)
{
    public static TableSummaryResponse From(PartSummary part) =>
        new(part.Id.Table!.Value, part.Title, part.Version, part.Hash, part.Bytes, part.At);
}

/// <summary>A question with its tables, without their texts.</summary>
internal sealed record QuestionSummaryResponse(
    int Number,
    string Question,
    int Version,
    string Hash,
    int Bytes,
    DateTimeOffset At,
    ImmutableArray<TableSummaryResponse> Tables
);

/// <summary>A passage that may be personal data. A person has to confirm it before the report is published.</summary>
/// <param name="Id">The id to send in <c>confirmedFindings</c>. Equal passages have the same one.</param>
/// <param name="Kind">The kind of personal data.</param>
/// <param name="Part">The text that has it.</param>
/// <param name="Excerpt">The passage.</param>
internal sealed record ReportFindingResponse(string Id, FindingKind Kind, PartId Part, string Excerpt);

/// <summary>The findings that hold an activity's report.</summary>
/// <param name="Items">The findings, in the order of the texts.</param>
internal sealed record ReportFindingsResponse(ImmutableArray<ReportFindingResponse> Items) : ISensitive
{
    public static ReportFindingsResponse From(ImmutableArray<ReportFinding> findings) =>
        new([.. findings.Select(it => new ReportFindingResponse(it.Id, it.Kind, it.Part, it.Excerpt))]);
}

/// <summary>The group work of an activity.</summary>
/// <param name="Items">The questions, sorted by number.</param>
internal sealed record GroupWorkResponse(ImmutableArray<QuestionSummaryResponse> Items)
{
    public static GroupWorkResponse From(ImmutableArray<PartSummary> parts) =>
        new([
            .. from question in parts
            where question.Id.Table is null
            let tables = parts
                .Where(it => it.Id.Table is not null && it.Id.Question == question.Id.Question)
                .Select(TableSummaryResponse.From)
            select new QuestionSummaryResponse(
                question.Id.Question!.Value,
                question.Title,
                question.Version,
                question.Hash,
                question.Bytes,
                question.At,
                [.. tables]
            ),
        ]);
}

/// <summary>The minutes of an activity, and the number of participants who agree to them.</summary>
/// <param name="Title">One line above the text. It is part of what participants agree to.</param>
/// <param name="Text">The text, in Markdown.</param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">SHA-256 of the title, an empty line and the text. Send it to agree to the minutes.</param>
/// <param name="At">The time of the last edit.</param>
/// <param name="Agreed">The number of participants who agree to this version. Their names are not disclosed.</param>
/// <param name="Earlier">The number of participants who agreed to an earlier version only.</param>
/// <param name="YouAgreed">
/// Whether the caller agrees to this version. Omitted for callers who did not take part.
/// </param>
internal sealed record MinutesResponse(
    string Title,
    string Text,
    int Version,
    string Hash,
    DateTimeOffset At,
    int Agreed,
    int Earlier,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? YouAgreed
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag =>
        EntityTag.Of(
            Version,
            $"{Agreed}-{Earlier}-{(YouAgreed switch { null => "other", true => "agreed", _ => "asked" })}"
        );

    public static MinutesResponse From(MinutesView minutes) =>
        new(
            minutes.Minutes.Part.Title,
            minutes.Minutes.Text,
            minutes.Minutes.Part.Version,
            minutes.Minutes.Part.Hash,
            minutes.Minutes.Part.At,
            minutes.Agreed,
            minutes.Earlier,
            minutes.YouAgreed
        );
}

/// <summary>A text in a given version.</summary>
/// <param name="Part">The text within the activity, for example <c>minutes</c>.</param>
/// <param name="Title">One line: the question, the table's name, or the title of the minutes.</param>
/// <param name="Text">The text, in Markdown.</param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">SHA-256 of the title, an empty line and the text.</param>
/// <param name="At">The time of the edit.</param>
internal sealed record PartResponse(PartId Part, string Title, string Text, int Version, string Hash, DateTimeOffset At)
{
    public static PartResponse From(PartView part) =>
        new(part.Part.Id, part.Part.Title, part.Text, part.Part.Version, part.Part.Hash, part.Part.At);
}

/// <summary>A version of a text, with its author. <c>redacted</c> is present if it was erased.</summary>
internal sealed record PartVersionResponse(
    int Number,
    string Hash,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PartErasureResponse? Redacted
)
{
    public static PartVersionResponse From(PartVersion version) =>
        new(
            version.Number,
            version.Hash,
            version.At,
            version.Person,
            version.Organisation,
            version.Redacted is { } redacted ? new(redacted.At, redacted.Reason) : null
        );
}

/// <summary>When and why a version was erased.</summary>
internal sealed record PartErasureResponse(
    DateTimeOffset At,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason
);
