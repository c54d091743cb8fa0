namespace NetworkBackend.Activities;

/// <summary>The file format of a document about an activity.</summary>
public enum ActivityFileFormat
{
    /// <summary>CommonMark.</summary>
    Markdown,

    /// <summary>HTML in a single self-contained page.</summary>
    Html,

    /// <summary>Word (Office Open XML).</summary>
    Docx,
}

/// <summary>A generated document about an activity.</summary>
/// <param name="Content">The bytes. Equal content gives equal bytes.</param>
[GenerateSerializer, Immutable, Alias("activity-file")]
public sealed partial record ActivityFile(ActivityFileFormat Format, ImmutableArray<byte> Content);
