using System.Globalization;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Silo.Storage;

/// <summary>Something that was erased, by its id alone. Triggers write it to the table <c>erasure</c>.</summary>
/// <param name="SequenceNumber">
/// Increases with every erasure, also after a restore: microseconds since 1970, or the number before it plus one.
/// </param>
/// <param name="Kind">One of the constants here, or of <see cref="NoteKinds"/>.</param>
/// <param name="ActivityOrStream">
/// The activity of a registration or note, and the stream of a text; otherwise empty.
/// </param>
/// <param name="ErasedId">The id; the hash of a text.</param>
internal sealed record Erasure(long SequenceNumber, string Kind, string ActivityOrStream, string ErasedId)
{
    public const string Registration = "registration";
    public const string Person = "person";
    public const string Text = "text";
    public const string Picture = "picture";
    public const string File = "file";

    /// <summary>The id that a program has for an offering or an activity.</summary>
    public const string ExternalId = "external";

    /// <summary>A writer's unsaved texts in one form. The writer is the owner, and the form is the id.</summary>
    public const string Unsaved = UnsavedTextGrain.ErasureKind;

    /// <summary>Stands for an empty owner in <c>erased.log</c>.</summary>
    public const string NoOwner = "-";

    /// <summary>A text that was deleted without a redaction, because another one replaced it.</summary>
    public const string Replaced = "replaced";

    /// <summary>What a participant wrote, by the name of its column.</summary>
    public static ImmutableArray<string> NoteKinds { get; } = ["note", "food", "overnight", "transport"];

    public string LogLine =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{SequenceNumber} {Kind} {(ActivityOrStream.Length == 0 ? NoOwner : ActivityOrStream)} {ErasedId}"
        );

    public static Erasure Of(IRow row) => new(row.Long("number"), row.Text("kind"), row.Text("owner"), row.Text("id"));
}
