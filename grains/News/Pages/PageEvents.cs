using System.Text.Json.Serialization;
using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The events of a page. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(PageWritten), "page.written")]
[JsonDerivedType(typeof(PageRemoved), "page.removed")]
internal abstract record PageEvent;

/// <param name="Texts">The hashes of the new texts, by language.</param>
/// <param name="At">The time of the edit.</param>
/// <param name="Centre">The centre that it belongs to from now on; null if that has not changed.</param>
/// <param name="Files">Its files; null for none.</param>
internal sealed record PageWritten(
    ImmutableArray<TextHash> Texts,
    DateTimeOffset At,
    OrganisationId? Centre = null,
    ImmutableArray<FileId>? Files = null
) : PageEvent;

internal sealed record PageRemoved : PageEvent;
