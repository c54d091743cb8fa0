using NetworkBackend.Pictures;

namespace NetworkBackend.Tests.Pictures;

public class ErasingAPhotoEverywhere
{
    private const string Own = "pic-aaaaaaaaaaaa";
    private const string Copy = "pic-bbbbbbbbbbbb";

    private static readonly OrganisationId owner = new("sagatun");

    [Theory]
    [InlineData("picture.copy_in_use", false, Copy)]
    [InlineData(null, true, Copy)]
    [InlineData(null, false, Own, Copy)]
    [InlineData(null, false, Own)]
    [InlineData(null, false)]
    public void only_an_unused_picture_whose_copy_is_in_use_needs_a_confirmation(
        string? code,
        bool isConfirmed,
        params string[] inUse
    ) => Assert.Equal(code, Erase(TestCaller.Editor(owner), isConfirmed, inUse)?.Code);

    [Fact]
    public void another_centre_does_not_learn_that_a_copy_is_in_use() =>
        Assert.Equal(PictureRefusals.NotAnEditor, Erase(TestCaller.Editor(new("kbt")), isConfirmed: false, [Copy]));

    private static Refusal? Erase(Caller by, bool isConfirmed, string[] inUse)
    {
        var picture = Picture.None with { Owner = owner };
        PictureChangeAudience nobody = new(IsEverybody: false, Networks: []);
        PictureContext context = new(new(Own), $"picture/b:{Own}", by, nobody, DateTimeOffset.UnixEpoch);
        var usedIds = inUse.Select(it => new PictureId(it));
        CopiesOfPhoto copies = new(new Photo(owner, "pixels"), [new(Own), new(Copy)], [.. usedIds]);
        return picture.RemoveEverywhere(context, copies, isConfirmed).Refusal;
    }
}
