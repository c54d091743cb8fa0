using NetworkBackend.Pictures;
using SkiaSharp;

namespace NetworkBackend.Api.Pictures;

/// <summary>
/// Converts an uploaded picture for the site: upright, in several sizes, as JPEG without metadata about place, time and
/// camera.
/// </summary>
internal static class PictureEncoder
{
    /// <summary>The widths in pixels. Pictures are never enlarged.</summary>
    private static readonly int[] widths = [480, 960, 1600];

    /// <summary>
    /// The maximum number of pixels, which is as many as telephones have. Most JPEG files can be decoded at a reduced
    /// size.
    /// </summary>
    private const long MaxPixels = 210_000_000;

    /// <summary>
    /// The maximum number of pixels of a JPEG file in several scans, each of which takes up to 6 bytes. A small file
    /// can claim to have them.
    /// </summary>
    private const long MaxPixelsInScans = 40_000_000;

    /// <summary>
    /// The maximum number of pixels to decode, each of which takes 4 bytes. PNG and GIF cannot be decoded at a reduced
    /// size.
    /// </summary>
    private const long MaxPixelsRead = 50_000_000;

    private const int Quality = 82;

    public static Problem Unreadable { get; } =
        new(
            422,
            "picture.unreadable",
            "The file is not a valid picture. Send a JPEG, PNG, WebP or GIF. To take JPEG photos with an iPhone, choose Settings, Camera, Formats, Most "
                + "Compatible."
        );

    public static Problem TooManyPixels { get; } =
        new(
            422,
            "picture.too_many_pixels",
            "The picture has too many pixels: more than 210 million as JPEG, 40 million as progressive JPEG, or 50 million as PNG, WebP or GIF. Make it smaller "
                + "first."
        );

    /// <summary>One picture at a time, because it can take 250 MB of memory.</summary>
    private static readonly SemaphoreSlim turn = new(1, 1);

    /// <summary>Encodes a picture when all others are finished.</summary>
    public static async Task<(ImmutableArray<PictureFile> Files, Problem? Problem)> EncodeOneAtATime(
        byte[] uploaded,
        CancellationToken cancellation
    )
    {
        await turn.WaitAsync(cancellation);
        try
        {
            return await Task.Run(() => EncodeJpegsInAllSizes(uploaded), cancellation);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>The files from the smallest to the largest, or the error.</summary>
    public static (ImmutableArray<PictureFile> Files, Problem? Problem) EncodeJpegsInAllSizes(byte[] uploaded)
    {
        using var data = SKData.CreateCopy(uploaded);
        using var codec = SKCodec.Create(data);
        if (codec is null || codec.Info is not { Width: > 0, Height: > 0 } size)
        {
            return ([], Unreadable);
        }

        var isInScans = codec.EncodedFormat == SKEncodedImageFormat.Jpeg && JpegScans.HasMultipleScans(uploaded);
        if ((long)size.Width * size.Height > (isInScans ? MaxPixelsInScans : MaxPixels))
        {
            return ([], TooManyPixels);
        }

        // Some formats can be decoded at a reduced size, which saves memory and time.
        var scale = Math.Min(1f, 2f * widths[^1] / Math.Min(size.Width, size.Height));
        var read = codec.GetScaledDimensions(scale);
        if ((long)read.Width * read.Height > MaxPixelsRead)
        {
            return ([], TooManyPixels);
        }

        using SKBitmap bitmap = new(
            new SKImageInfo(
                read.Width,
                read.Height,
                SKColorType.Rgba8888,
                SKAlphaType.Premul,
                SKColorSpace.CreateSrgb()
            )
        );
        if (
            codec.GetPixels(bitmap.Info, bitmap.GetPixels())
            is not (SKCodecResult.Success or SKCodecResult.IncompleteInput)
        )
        {
            return ([], Unreadable);
        }

        bitmap.SetImmutable(); // else the next line copies it
        using var picture = SKImage.FromBitmap(bitmap);
        var upright = SwapsWidthAndHeight(codec.EncodedOrigin) ? new SKSizeI(read.Height, read.Width) : read;
        var sizes = widths.Where(it => it < upright.Width).Append(Math.Min(upright.Width, widths[^1])).Distinct();
        return ([.. sizes.Select(width => ResizeAndEncode(picture, codec.EncodedOrigin, upright, width))], null);
    }

    private static bool SwapsWidthAndHeight(SKEncodedOrigin origin) =>
        origin
            is SKEncodedOrigin.LeftTop
                or SKEncodedOrigin.RightTop
                or SKEncodedOrigin.RightBottom
                or SKEncodedOrigin.LeftBottom;

    private static PictureFile ResizeAndEncode(SKImage picture, SKEncodedOrigin origin, SKSizeI upright, int width)
    {
        var height = Math.Max(1, (int)Math.Round((double)upright.Height * width / upright.Width));
        using var surface = SKSurface.Create(new SKImageInfo(width, height, SKColorType.Rgba8888, SKAlphaType.Premul));
        surface.Canvas.Clear(SKColors.White); // JPEG has no transparency
        surface.Canvas.Scale((float)width / upright.Width, (float)height / upright.Height);
        surface.Canvas.Concat(OrientationMatrix(origin, upright.Width, upright.Height));
        surface.Canvas.DrawImage(picture, 0, 0, new SKSamplingOptions(SKFilterMode.Linear, SKMipmapMode.Linear));
        using var image = surface.Snapshot();
        using var file = image.Encode(SKEncodedImageFormat.Jpeg, Quality);
        return new(width, height, [.. file.AsSpan()]);
    }

    /// <summary>
    /// Turns the picture as its metadata says. Cameras store the orientation there, and the metadata is removed.
    /// </summary>
    private static SKMatrix OrientationMatrix(SKEncodedOrigin origin, int width, int height) =>
        origin switch
        {
            SKEncodedOrigin.TopRight => new(-1, 0, width, 0, 1, 0, 0, 0, 1),
            SKEncodedOrigin.BottomRight => new(-1, 0, width, 0, -1, height, 0, 0, 1),
            SKEncodedOrigin.BottomLeft => new(1, 0, 0, 0, -1, height, 0, 0, 1),
            SKEncodedOrigin.LeftTop => new(0, 1, 0, 1, 0, 0, 0, 0, 1),
            SKEncodedOrigin.RightTop => new(0, -1, width, 1, 0, 0, 0, 0, 1),
            SKEncodedOrigin.RightBottom => new(0, -1, width, -1, 0, height, 0, 0, 1),
            SKEncodedOrigin.LeftBottom => new(0, 1, 0, -1, 0, height, 0, 0, 1),
            _ => SKMatrix.Identity,
        };
}
