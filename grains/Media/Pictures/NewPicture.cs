using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Pictures;

/// <summary>A new picture. Its files are hashed once, because a decision can run several times.</summary>
internal sealed class NewPicture(OrganisationId owner, PictureCaption caption, ImmutableArray<PictureFile> files)
{
    public OrganisationId Owner => owner;

    public PictureCaption Caption => caption;

    public ImmutableArray<PictureFile> Files => files;

    public Photo Photo => field ??= Photo.Of(owner, files);

    /// <summary>SHA-256 of its files and its caption.</summary>
    public string Hash => field ??= HashFilesAndCaption();

    private string HashFilesAndCaption()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in files)
        {
            hash.AppendData(file.Content.AsSpan());
        }

        hash.AppendData(Encoding.UTF8.GetBytes(Picture.HashOfCaption(caption)));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
