using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources.Recognising;

public class ComparingPictureUrls
{
    [Theory]
    [InlineData("https://scontent-a.example/v/1_n.jpg?oh=1&oe=2", "https://scontent-b.example/v/1_n.jpg?oh=3&oe=4")]
    [InlineData("http://a.example/tur.JPG?resize=300", "https://www.a.example/tur.JPG?resize=600")]
    [InlineData("https://a.example/i.php?id=5&Expires=1&_nc_x=1", "https://a.example/i.php?Expires=2&id=5")]
    [InlineData("https://a.example/1?url=https://b.example/x.png", "https://a.example/2?url=https://b.example/x.png")]
    public void a_host_or_a_signature_makes_no_other_picture(string one, string other) =>
        Assert.Equal(PictureUrlDigest.Compute(one), PictureUrlDigest.Compute(other));

    [Theory]
    [InlineData("https://a.example/tur.jpg", "https://a.example/tur-e1700000000.jpg")]
    [InlineData("https://a.example/2025/tur.jpg", "https://a.example/2026/tur.jpg")]
    [InlineData("https://a.example/bilde.ashx?fil=5", "https://a.example/bilde.ashx?fil=6")]
    [InlineData("https://a.example/bilde.jpg?id=5", "https://a.example/bilde.jpg?id=6")]
    [InlineData("https://a.example/bilde?5", "https://a.example/bilde?6")]
    [InlineData("https://a.example/_next/image?url=%2Fa.jpg", "https://a.example/_next/image?url=%2Fb.jpg")]
    public void another_path_or_id_is_another_picture(string one, string other) =>
        Assert.NotEqual(PictureUrlDigest.Compute(one), PictureUrlDigest.Compute(other));
}
