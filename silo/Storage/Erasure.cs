using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Silo.Storage;

/// <summary>Something that was erased, by its id alone. Triggers write it to the table <c>erasure</c>.</summary>
/// <param name="Number">Increases with every erasure, also after a restore: microseconds since 1970, or the number before it plus one.</param>
/// <param name="Kind">One of the constants here, or of <see cref="Notes"/>.</param>
/// <param name="Owner">The activity of a registration or note, and the stream of a text; otherwise empty.</param>
/// <param name="Id">The id; the hash of a text.</param>
internal sealed record Erasure(long Number, string Kind, string Owner, string Id)
{
    public const string Registration = "registration";
    public const string Person = "person";
    public const string Text = "text";
    public const string Picture = "picture";
    public const string File = "file";

    /// <summary>Stands for an empty owner in <c>erased.log</c>.</summary>
    public const string NoOwner = "-";

    /// <summary>A text that was deleted without a redaction, because another one replaced it.</summary>
    public const string Replaced = "replaced";

    /// <summary>What a participant wrote, by the name of its column.</summary>
    public static ImmutableArray<string> Notes { get; } = ["note", "food", "overnight", "transport"];

    public string Line =>
        string.Create(CultureInfo.InvariantCulture, $"{Number} {Kind} {(Owner.Length == 0 ? NoOwner : Owner)} {Id}");

    public static Erasure Of(IRow row) => new(row.Long("number"), row.Text("kind"), row.Text("owner"), row.Text("id"));
}
