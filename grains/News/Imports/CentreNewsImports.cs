using System.Text.Json.Serialization;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>
/// The events of a centre's intake of imported items. Their names are stored in the journal permanently.
/// </summary>
[JsonDerivedType(typeof(ItemTaken), "intake.item_taken")]
[JsonDerivedType(typeof(ItemRecognised), "intake.item_recognised")]
[JsonDerivedType(typeof(AddressRecorded), "intake.address_recorded")]
[JsonDerivedType(typeof(AliasRecorded), "intake.alias_recorded")]
[JsonDerivedType(typeof(MergeProposed), "intake.merge_proposed")]
[JsonDerivedType(typeof(MergeDismissed), "intake.merge_dismissed")]
internal abstract record NewsImportEvent;

/// <summary>
/// A new item was imported as an update: its keys, hashed, and whether the update is held until staff publish it.
/// </summary>
internal sealed record ItemTaken(UpdateId Update, SourceId Source, ImmutableArray<string> Keys, bool IsHeld = false)
    : NewsImportEvent;

/// <summary>
/// An item was recognised as an existing update, imported or written here. The event adds the keys that were new.
/// </summary>
internal sealed record ItemRecognised(UpdateId Update, SourceId Source, ImmutableArray<string> Keys) : NewsImportEvent;

/// <summary>A mirror or the WordPress import named a post's original address. The event adds its hashed keys.</summary>
internal sealed record AddressRecorded(UpdateId Update, ImmutableArray<string> Keys) : NewsImportEvent;

/// <summary>A mirrored or exported post with this derived id was recognised as an existing update.</summary>
internal sealed record AliasRecorded(UpdateId Update, UpdateId Alias) : NewsImportEvent;

/// <summary>An imported update may be about the same as one written by the centre. A person has to decide.</summary>
internal sealed record MergeProposed(MergePair Pair, SourceId Source) : NewsImportEvent;

internal sealed record MergeDismissed(MergePair Pair) : NewsImportEvent;

/// <summary>An imported update, and the centre's own update into which it may be merged.</summary>
internal sealed record MergePair(UpdateId Imported, UpdateId Into);

/// <summary>
/// The state of a centre's intake. The keys of imported items are not included, because there are too many; they are
/// rows.
/// </summary>
internal sealed record CentreNewsImports
{
    public static CentreNewsImports None { get; } = new();

    /// <summary>The possible duplicates that nobody has decided on.</summary>
    public ImmutableArray<MergePair> Proposed { get; init; } = [];

    /// <summary>The pairs that are no duplicates. They are not proposed again.</summary>
    public ImmutableArray<MergePair> Dismissed { get; init; } = [];

    public static Decision<NewsImportEvent> RecordImportedItem(
        UpdateId update,
        SourceId source,
        ImmutableArray<string> keys,
        bool isHeld
    ) => new ItemTaken(update, source, keys, isHeld);

    public static Decision<NewsImportEvent> RecordRecognisedItem(
        UpdateId update,
        SourceId source,
        ImmutableArray<string> keys
    ) => keys.IsEmpty ? Decision.AlreadySo : new ItemRecognised(update, source, keys);

    /// <summary>
    /// The alias is logged as well, so that a mirror cannot republish a removed post after a restore.
    /// </summary>
    public static Decision<NewsImportEvent> RecordAlias(UpdateId update, UpdateId alias, DateTimeOffset now)
    {
        var logged = RemovalRows.LogRemovalStatement($"update/u:{update}", LostItems.AliasLogEntry(alias.Value), now);
        return Decision.Of<NewsImportEvent>(new AliasRecorded(update, alias)).Writing(logged);
    }

    public Decision<NewsImportEvent> ProposeMerge(MergePair pair, SourceId source) =>
        Proposed.Contains(pair) || Dismissed.Contains(pair) ? Decision.AlreadySo : new MergeProposed(pair, source);

    public Decision<NewsImportEvent> Dismiss(Caller by, OrganisationId centre, MergePair pair)
    {
        if (!by.MayReadFor(centre))
        {
            return NewsImportRefusals.NotFound;
        }

        if (!by.MayEditFor(centre))
        {
            return CommonRefusals.NotAnEditor;
        }

        if (Dismissed.Contains(pair))
        {
            return Decision.AlreadySo;
        }

        return Proposed.Contains(pair) ? new MergeDismissed(pair) : NewsImportRefusals.NotFound;
    }

    public CentreNewsImports With(NewsImportEvent change) =>
        change switch
        {
            MergeProposed proposed => this with { Proposed = Proposed.Add(proposed.Pair) },
            MergeDismissed dismissed => this with
            {
                Proposed = Proposed.Remove(dismissed.Pair),
                Dismissed = Dismissed.Add(dismissed.Pair),
            },
            _ => this,
        };
}
