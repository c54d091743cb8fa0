using NetworkBackend.Activities;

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
[GenerateSerializer, Immutable, Alias("restore-note")]
public sealed partial record RestoreNote(
    string Type,
    string Title,
    string Page,
    RegistrationId? Registration = null,
    ActivityId? Activity = null
);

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

    /// <summary>Fill in the fields that a restore has emptied.</summary>
    public const string Texts = "restore.texts";

    /// <summary>Ask participants for contact details that were removed, or give them a new link.</summary>
    public const string Contacts = "restore.contacts";

    /// <summary>Erase a withdrawn post if a restore has brought erased words back into it.</summary>
    public const string ErasedWords = "restore.erased_words";

    /// <summary>The address of their page within an organisation's desk.</summary>
    public const string Page = "gjenoppretting";

    /// <summary>All of them.</summary>
    public static ImmutableArray<string> All { get; } = [Check, Contacts, Texts, ErasedWords];
}
