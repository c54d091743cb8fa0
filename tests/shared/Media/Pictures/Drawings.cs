using SkiaSharp;

namespace NetworkBackend.Tests.Pictures;

/// <summary>Pictures for tests: the left half red, the right half blue.</summary>
internal static class Drawings
{
    private static int drawn;

    /// <summary>A small PNG whose pixels no earlier call has returned, so that erasing it leaves the others.</summary>
    public static byte[] UniquePng()
    {
        var (row, column) = Math.DivRem(Interlocked.Increment(ref drawn), 64);
        return Png(64 + column, 64 + row);
    }

    public static byte[] Png(int width, int height) => Encoded(width, height, SKEncodedImageFormat.Png);

    public static byte[] Jpeg(int width, int height) => Encoded(width, height, SKEncodedImageFormat.Jpeg);

    /// <summary>
    /// A JPEG as a telephone that was held upright writes it: lying, with a note that it is to be turned, and with
    /// where it was taken.
    /// </summary>
    public static byte[] Turned(int width, int height)
    {
        // An Exif segment with one entry, the orientation: 6, a quarter turn to the right.
        byte[] exif =
        [
            0xff,
            0xe1,
            0,
            34,
            .. "Exif\0\0"u8,
            .. "MM\0*"u8,
            0,
            0,
            0,
            8,
            0,
            1,
            0x01,
            0x12,
            0,
            3,
            0,
            0,
            0,
            1,
            0,
            6,
            0,
            0,
            0,
            0,
            0,
            0,
        ];
        var plain = Jpeg(width, height);
        return [.. plain[..2], .. exif, .. plain[2..]];
    }

    /// <summary>A small JPEG that claims another size, as 200-megapixel telephones and hostile files do.</summary>
    /// <param name="width">The claimed width.</param>
    /// <param name="height">The claimed height.</param>
    /// <param name="frame">The marker of its frame: 0xC0 for an ordinary JPEG, 0xC2 for a progressive one.</param>
    /// <param name="componentsInScan">The number of colour components in the first scan, 1 or 3.</param>
    public static byte[] ClaimingToBe(int width, int height, byte frame, byte componentsInScan)
    {
        var file = Jpeg(64, 64);
        var size = file.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xff, 0xc0]);
        byte[] claimed =
        [
            0xff,
            frame,
            .. file[(size + 2)..(size + 5)],
            (byte)(height >> 8),
            (byte)height,
            (byte)(width >> 8),
            (byte)width,
        ];
        var scan = file.AsSpan().IndexOf((ReadOnlySpan<byte>)[0xff, 0xda]);
        byte[] components = componentsInScan == 3 ? file[scan..(scan + 14)] : [0xff, 0xda, 0, 8, 1, 1, 0, 0, 63, 0];
        return [.. file[..size], .. claimed, .. file[(size + 9)..scan], .. components, .. file[(scan + 14)..]];
    }

    /// <summary>The colour of a point, as red, green and blue.</summary>
    public static (byte Red, byte Green, byte Blue) At(ReadOnlySpan<byte> picture, double x, double y)
    {
        using var bitmap = SKBitmap.Decode(picture);
        var colour = bitmap.GetPixel((int)(x * bitmap.Width), (int)(y * bitmap.Height));
        return (colour.Red, colour.Green, colour.Blue);
    }

    private static byte[] Encoded(int width, int height, SKEncodedImageFormat format)
    {
        using var surface = SKSurface.Create(new SKImageInfo(width, height));
        surface.Canvas.Clear(SKColors.Red);
        using SKPaint blue = new() { Color = SKColors.Blue };
        surface.Canvas.DrawRect(width / 2f, 0, width / 2f, height, blue);
        using var image = surface.Snapshot();
        using var data = image.Encode(format, 95);
        return data.ToArray();
    }
}
