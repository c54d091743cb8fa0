using System.Text.Json.Serialization;
using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The events of a page. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(PageWritten), "page.written")]
[JsonDerivedType(typeof(PageRemoved), "page.removed")]
[JsonDerivedType(typeof(PageHidden), "page.hidden")]
[JsonDerivedType(typeof(PageShown), "page.shown")]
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

/// <summary>Only its editors can read the page from now on, because its original in WordPress is not public.</summary>
internal sealed record PageHidden : PageEvent;

/// <summary>An editor has published a hidden page again.</summary>
internal sealed record PageShown : PageEvent;
