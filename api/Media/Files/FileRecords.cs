using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Files;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Api.Files;

/// <summary>A file of an update.</summary>
/// <param name="Id">The id of this version.</param>
/// <param name="Version">Its number, from 1.</param>
/// <param name="Name">The name that it was uploaded under, with an ending such as <c>.pdf</c>.</param>
/// <param name="MediaType">
/// The type of a PDF, Word, PowerPoint, Excel or OpenDocument file, such as <c>application/pdf</c>.
/// </param>
/// <param name="Bytes">The size.</param>
/// <param name="Sha256">The SHA-256 of the bytes that readers download, in lower-case hex.</param>
/// <param name="Url">The path of the newest version. It stays the same when a new version replaces this one.</param>
/// <param name="VersionUrl">The path of exactly this version. Once it is replaced, only its owner reads it.</param>
internal sealed record AttachedFileResponse(
    FileId Id,
    int Version,
    string Name,
    string MediaType,
    long Bytes,
    string Sha256,
    string Url,
    string VersionUrl
)
{
    public static AttachedFileResponse From(AttachedFile file) =>
        new(
            file.Id,
            file.Number,
            file.Name,
            file.MediaType,
            file.Length,
            file.Hash,
            FileUrls.LatestVersionPath(file),
            FileUrls.ExactVersionPath(file)
        );
}

/// <summary>
/// A file with its owner. <c>textRead</c> is how much of its text the search and the check for personal data know.
/// </summary>
internal sealed record StoredFileResponse(
    OrganisationId Owner,
    FileId Id,
    int Version,
    string Name,
    string MediaType,
    long Bytes,
    string Sha256,
    string Url,
    string VersionUrl,
    FileReading TextRead
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static StoredFileResponse From(FileView view)
    {
        var response = AttachedFileResponse.From(view.File);
        return new(
            view.Owner,
            response.Id,
            response.Version,
            response.Name,
            response.MediaType,
            response.Bytes,
            response.Sha256,
            response.Url,
            response.VersionUrl,
            view.Reading
        )
        {
            Tag = EntityTag.Of(view.Version),
        };
    }
}
