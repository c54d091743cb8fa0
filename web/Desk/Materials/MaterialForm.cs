using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>The files, films and sound of an update in its form, and what kind of material it is.</summary>
public sealed record MaterialForm
{
    /// <summary>The hidden field with <see cref="Signature"/> as editing started.</summary>
    internal const string Before = "var-slag";

    /// <summary>Its files.</summary>
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>The <see cref="FileUploads.Sign"/> of the stored files; detects changes.</summary>
    public string FilesBefore { get; init; } = "";

    /// <summary>The authors and titles of the files, and how much of each was checked.</summary>
    public ImmutableArray<FileProperties> Properties { get; init; } = [];

    /// <summary>The name of its <see cref="MaterialKind"/>; empty for news.</summary>
    public string Kind { get; init; } = "";

    /// <summary>Whom it is for.</summary>
    public ImmutableArray<ForWhom> ForWhom { get; init; } = [];

    /// <summary>Films and sound elsewhere.</summary>
    public ImmutableArray<MediaLink> Media { get; init; } = [];

    /// <summary>The <see cref="Signature"/> that editing started from.</summary>
    public string SignatureBefore { get; init; } = "";

    /// <summary>All values besides the files, as a short text that changes with each of them.</summary>
    public string Signature => string.Create(
        CultureInfo.InvariantCulture, $"{Kind}|{string.Join(' ', ForWhom)}|{string.Join(' ', Media.Select(it => $"{it.Kind} {it.Url} {it.Seconds} {it.HasCaptions}"))}");

    /// <summary>The material; null for news.</summary>
    public Material? Material => Enum.TryParse<MaterialKind>(Kind, out var kind) ? new(kind, ForWhom) : null;

    /// <summary>The form of a stored update.</summary>
    public static MaterialForm Of(UpdateContent? saved)
    {
        MaterialForm form = new()
        {
            Files = saved?.Files ?? [],
            FilesBefore = FileUploads.Sign(saved?.Files ?? []),
            Kind = saved?.Material?.Kind.ToString() ?? "",
            ForWhom = saved?.Material?.ForWhom ?? [],
            Media = saved?.Media ?? [],
        };
        return form with { SignatureBefore = form.Signature };
    }

    /// <summary>Adds the changed fields to a change. Others stay null, so that concurrent edits are kept.</summary>
    public UpdateChange In(UpdateChange change)
    {
        var isChanged = Signature != SignatureBefore;
        return change with
        {
            Files = FileUploads.Sign(Files) == FilesBefore ? null : [.. Files.Select(it => it.Id)],
            Media = isChanged ? Media : null,
            Material = isChanged ? Material : null,
            IsNoMaterial = isChanged && Material is null,
        };
    }

    /// <summary>The submitted form; that of the stored update if it has no such fields.</summary>
    internal static MaterialForm Read(DeskRequest it, ImmutableArray<AttachedFile> files, UpdateContent? saved)
    {
        var stored = Of(saved);
        return !it.Has(Before) ? stored with { Files = files } : new()
        {
            Files = files,
            FilesBefore = stored.FilesBefore,
            Kind = Enum.TryParse<MaterialKind>(it.Text("slag"), out var kind) ? kind.ToString() : "",
            ForWhom = [.. Enum.GetValues<ForWhom>().Where(who => it.Form["for-hvem"].Contains(who.ToString()))],
            Media = [.. Enumerable.Range(0, MediaLink.Most).Select(number => LinkIn(it, number, stored.Media)).OfType<MediaLink>()],
            SignatureBefore = it.Text(Before),
        };
    }

    /// <summary>A link with what is known of it besides, such as the size of a podcast's file.</summary>
    private static MediaLink? LinkIn(DeskRequest it, int number, ImmutableArray<MediaLink> known)
    {
        string Field(string name) => string.Create(CultureInfo.InvariantCulture, $"{name}-{number}");

        if (it.Address(Field("lenke"), MediaLink.LongestUrl) is not { } url)
        {
            return null;
        }

        MediaLink link = new(
            it.Has(Field("lyd")) ? MediaKind.Sound : MediaKind.Film, url, MaterialWords.Seconds(it.Line(Field("lengde"))), it.Has(Field("teksting")));
        return known.FirstOrDefault(other => other.Url == url) is { } before
            ? link with
            {
                MediaType = before.MediaType, Length = before.Length, HasCaptions = link.HasCaptions == true ? true : before.HasCaptions is null ? null : false,
            }
            : link;
    }
}
