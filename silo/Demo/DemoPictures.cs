using System.Globalization;
using NetworkBackend.Members;
using NetworkBackend.Pictures;

namespace NetworkBackend.Silo.Demo;

/// <summary>Stores the demo network's pictures, which already have the widths that the site needs.</summary>
internal sealed class DemoPictures(IGrainFactory grains)
{
    private const double HeightOfWidth = 1067.0 / 1600;

    /// <summary>The picture's id; null without a picture.</summary>
    public async Task<PictureId?> StorePicture(
        OrganisationId owner,
        DemoFile.Picture? picture,
        string folder,
        CancellationToken cancellation
    )
    {
        if (picture is null || !Directory.Exists(folder))
        {
            return null;
        }

        PictureId id = new($"pic-demo{picture.Name}{owner.Value.Replace("-", "", StringComparison.Ordinal)}");
        var files = ImmutableArray.CreateBuilder<PictureFile>();
        foreach (var width in new[] { 480, 960, 1600 })
        {
            var content = await File.ReadAllBytesAsync(
                Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{picture.Name}-{width}.jpg")),
                cancellation
            );
            files.Add(new(width, (int)Math.Round(width * HeightOfWidth), ImmutableArray.Create(content)));
        }

        DemoSteps.ThrowIfRefused(
            await grains
                .Picture(id)
                .Store(
                    DemoSteps.CommandFor("picture", id.Value),
                    owner,
                    new PictureCaption(picture.Alt, picture.FocusX, picture.FocusY),
                    files.ToImmutable(),
                    cancellation
                )
        );
        return id;
    }
}
