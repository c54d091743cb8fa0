using System.ComponentModel;
using NetworkBackend.Pictures;

namespace NetworkBackend.Centres;

/// <summary>Keeps source compiling that takes a record apart as an earlier release had it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierCentreRecords
{
    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this CentreProfile record,
        out CentreKind kind,
        out string name,
        out string? summary,
        out string? place,
        out string? region,
        out string? site,
        out ImmutableArray<string> departments,
        out ImmutableArray<string> values,
        out Board? board,
        out CentreContact? contact,
        out PictureId? picture,
        out string? language
    )
    {
        kind = record.Kind;
        name = record.Name;
        summary = record.Summary;
        place = record.Place;
        region = record.Region;
        site = record.Site;
        departments = record.Departments;
        values = record.Values;
        board = record.Board;
        contact = record.Contact;
        picture = record.Picture;
        language = record.Language;
    }
}
