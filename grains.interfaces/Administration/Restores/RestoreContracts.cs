using NetworkBackend.Activities;
using NetworkBackend.Files;
using NetworkBackend.Journals;
using NetworkBackend.Pictures;

namespace NetworkBackend.Restores;

/// <summary>The time whose changes a restore has lost.</summary>
/// <param name="From">The last time that the backup knows of.</param>
/// <param name="Until">The first start after the restore.</param>
[GenerateSerializer, Immutable, Alias("lost-period")]
public sealed partial record LostPeriod(DateTimeOffset From, DateTimeOffset Until);

/// <summary>One thing that staff have to look at after a restore.</summary>
/// <param name="Type">The type of its task, one of <see cref="RestoreTaskTypes"/>.</param>
/// <param name="Title">The period, the item with its emptied field, the post, or the activity.</param>
/// <param name="Page">Its address within the organisation's desk.</param>
/// <param name="Registration">The participant whose contact detail or link was removed.</param>
/// <param name="Activity">The activity of that participant.</param>
/// <param name="Hidden">What the restore has hidden; null if it has erased the field, and for readers.</param>
[GenerateSerializer, Immutable, Alias("restore-note")]
public sealed partial record RestoreNote(
    string Type,
    string Title,
    string Page,
    RegistrationId? Registration = null,
    ActivityId? Activity = null,
    HiddenNote? Hidden = null
);

/// <summary>What staff need to decide about a hidden text or attachment.</summary>
/// <param name="Id">Names it in <see cref="IRestoresGrain.RepublishHiddenPart"/>.</param>
/// <param name="Picture">The picture, if it is one.</param>
/// <param name="File">The file, if it is one.</param>
[GenerateSerializer, Immutable, Alias("hidden-note")]
public sealed partial record HiddenNote(string Id, HiddenPart Part, ShownPicture? Picture, AttachedFile? File);

/// <summary>A step that the last restore has repeated.</summary>
/// <param name="What">The kind of step, in words.</param>
/// <param name="Item">The name of what it changed.</param>
/// <param name="Details">Whose item that is, and the organisation, dates or field that the step is about.</param>
/// <param name="Page">The address of the item within <c>/desk</c>; null if it has none.</param>
[GenerateSerializer, Immutable, Alias("repeated-step")]
public sealed partial record RepeatedStep(string What, string Item, string Details, string? Page);

/// <summary>The types of tasks after a restore. The values are public and never change.</summary>
public static class RestoreTaskTypes
{
    /// <summary>Enter again the changes that a restore from a backup has lost.</summary>
    public const string Check = "restore.check";

    /// <summary>Check the texts and attachments that a restore has hidden or emptied.</summary>
    public const string Texts = "restore.texts";

    /// <summary>Ask participants for contact details that were removed, or give them a new link.</summary>
    public const string Contacts = "restore.contacts";

    /// <summary>Erase a withdrawn post if a restore has brought erased words back into it.</summary>
    public const string ErasedWords = "restore.erased_words";

    /// <summary>The address of their page within an organisation's desk.</summary>
    public const string Page = "gjenoppretting";

    public static ImmutableArray<string> All { get; } = [Check, Contacts, Texts, ErasedWords];
}
