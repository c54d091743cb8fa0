using NetworkBackend.Api.Pictures;

namespace NetworkBackend.Tests.Pictures;

public class EncodingPictures
{
    [Fact, Trait("Size", "rest")]
    public void a_large_picture_is_encoded_480_960_and_1600_pixels_wide()
    {
        var (files, problem) = PictureEncoder.EncodeJpegsInAllSizes(Drawings.Jpeg(3000, 2000));
        Assert.Null(problem);
        Assert.Equal([(480, 320), (960, 640), (1600, 1067)], files.Select(it => (it.Width, it.Height)));
    }

    [Fact]
    public void a_small_picture_is_never_enlarged() =>
        Assert.Equal(
            [(480, 240), (600, 300)],
            PictureEncoder.EncodeJpegsInAllSizes(Drawings.Png(600, 300)).Files.Select(it => (it.Width, it.Height))
        );

    [Fact]
    public void a_rotated_picture_is_turned_upright_and_loses_its_exif_data()
    {
        var file = Assert.Single(PictureEncoder.EncodeJpegsInAllSizes(Drawings.Turned(80, 40)).Files);

        Assert.Equal((40, 80), (file.Width, file.Height));
        var top = Drawings.At(file.Content.AsSpan(), 0.5, 0.2);
        var bottom = Drawings.At(file.Content.AsSpan(), 0.5, 0.8);
        Assert.True(top.Red > 200 && bottom.Blue > 200, $"the top is {top}, the bottom {bottom}");
        Assert.Equal(-1, file.Content.AsSpan().IndexOf("Exif"u8));
    }

    [Theory]
    [InlineData("")]
    [InlineData("<svg xmlns='http://www.w3.org/2000/svg'/>")]
    [InlineData("\u0089PNG\r\n\u001a\n and then nothing")]
    public void a_file_that_is_not_a_picture_is_refused(string text) =>
        Assert.Equal(
            "picture.unreadable",
            PictureEncoder.EncodeJpegsInAllSizes([.. text.Select(it => (byte)it)]).Problem?.Code
        );

    [Theory]
    [InlineData(30), InlineData(255)]
    public void a_small_png_that_declares_huge_dimensions_is_refused(byte side256)
    {
        var png = Drawings.Png(8, 8);
        byte[] side = [0, 0, side256, 0];
        byte[] huge =
        [
            .. png[..16],
            .. side,
            .. side,
            .. png[24..29],
            .. Checksum([.. "IHDR"u8, .. side, .. side, .. png[24..29]]),
            .. png[33..],
        ];
        Assert.Equal("picture.too_many_pixels", PictureEncoder.EncodeJpegsInAllSizes(huge).Problem?.Code);
    }

    [Theory]
    [
        InlineData(0xC0, 3, null),
        InlineData(0xC1, 3, null),
        InlineData(0xC2, 3, "picture.too_many_pixels"),
        InlineData(0xC0, 1, "picture.too_many_pixels")
    ]
    [Trait("Size", "rest")]
    public void a_huge_progressive_or_multi_scan_jpeg_is_refused(byte frame, byte componentsInScan, string? problem) =>
        Assert.Equal(
            problem,
            PictureEncoder
                .EncodeJpegsInAllSizes(Drawings.ClaimingToBe(16_320, 12_240, frame, componentsInScan))
                .Problem?.Code
        );

    [Fact, Trait("Size", "rest")]
    public async Task queued_pictures_are_all_encoded_even_if_one_waiting_caller_cancels()
    {
        var picture = Drawings.Jpeg(1200, 800);
        using CancellationTokenSource gone = new();
        var all = Enumerable
            .Range(0, 8)
            .Select(_ => PictureEncoder.EncodeOneAtATime(picture, CancellationToken.None))
            .ToArray();
        var impatient = PictureEncoder.EncodeOneAtATime(picture, gone.Token);
        await gone.CancelAsync();

        Assert.All(await Task.WhenAll(all), it => Assert.Equal(3, it.Files.Length));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => impatient);
        Assert.Null((await PictureEncoder.EncodeOneAtATime(picture, CancellationToken.None)).Problem);
    }

    /// <summary>As PNG has it (ISO 3309).</summary>
    private static byte[] Checksum(byte[] of)
    {
        var crc =
            of.Aggregate(uint.MaxValue, (sum, octet) =>
                Enumerable
                    .Range(0, 8)
                    .Aggregate(sum ^ octet, (now, _) => (now & 1) == 0 ? now >> 1 : (now >> 1) ^ 0xedb88320)
            ) ^ uint.MaxValue;
        return [(byte)(crc >> 24), (byte)(crc >> 16), (byte)(crc >> 8), (byte)crc];
    }
}
