using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Pictures.Desk;

/// <summary>Staff take a photo out of an activity or a profile, because somebody on it has asked.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class ErasingReplacedPictures(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly (string, object?) erase = ("slett-gammelt", "on");
    private static readonly (string, object?) removePhoto = ("uten-bilde", "on");

    private string _centre = "";
    private string _photo = "";
    private Visitor _staff = null!;

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _photo = await gateway.Operator.UploadPhoto(_centre);
        _staff = await Visitor.SignInAt(gateway, _centre, "leader");
    }

    public Task DisposeAsync()
    {
        _staff.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task erasing_an_activitys_earlier_versions_erases_its_former_photo_and_tells_programs(bool isReplaced)
    {
        var activity = await PublishActivity();
        var laterChanges = await gateway.Public.ReadToEnd("/v1/changes");
        (string, object?)[] change = isReplaced
            ? [("bilde", Drawings.Jpeg(900, 600)), ("alt", "Et rom")]
            : [removePhoto];

        await SaveActivity(activity, [.. change, erase]);

        _staff.Shows("Det som sto før, er slettet for godt.");
        await AssertErased(_photo);
        await AssertRemovalIsAnnounced(laterChanges);
        if (isReplaced)
        {
            var current = await gateway.Public.Get($"/v1/activities/{activity}");
            await AssertPublic(current.Text("picture"));
        }
    }

    [Fact]
    public async Task an_activitys_current_photo_survives_the_erasure()
    {
        await SaveActivity(await PublishActivity(), ("tittel", "Maling"), erase);

        _staff.Shows("Det som sto før, er slettet for godt.");
        await AssertPublic(_photo);
    }

    [Fact]
    public async Task a_photo_that_was_removed_without_erasing_goes_with_a_later_redaction()
    {
        var activity = await PublishActivity();
        await SaveActivity(activity, removePhoto);
        await gateway.Operator.Get($"/v1/pictures/{_photo}").IsStatus(200);

        await Redact(activity);

        await AssertErased(_photo);
    }

    [Fact]
    public async Task a_photo_that_another_activity_shows_stays_and_the_page_says_so()
    {
        var activity = await PublishActivity();
        var other = await PublishActivity();

        await SaveActivity(activity, removePhoto, erase);

        _staff.Shows("er slettet for godt. Bilder som også brukes andre steder");
        await AssertPublic(_photo);
        await SaveActivity(other, removePhoto, erase);
        await AssertErased(_photo);
    }

    [Fact]
    public async Task a_redaction_erases_a_former_photo_also_when_no_text_is_left_to_erase()
    {
        var activity = await PublishActivity();
        var other = await PublishActivity();
        await SaveActivity(activity, removePhoto, erase);
        await SaveActivity(other, removePhoto);

        await Redact(activity);

        await AssertErased(_photo);
    }

    [Fact]
    public async Task erasing_a_centres_earlier_profiles_erases_its_former_photo_and_logo()
    {
        var logo = await gateway.Operator.UploadPhoto(_centre);
        await gateway
            .Operator.Patch($"/v1/centres/{_centre}", new { picture = _photo, logo }, IfMatch.Any)
            .IsStatus(200);
        var laterChanges = await gateway.Public.ReadToEnd("/v1/changes");

        await SaveProfile(removePhoto, ("uten-logo", "on"), erase);

        await AssertErased(_photo);
        await AssertErased(logo);
        await AssertRemovalIsAnnounced(laterChanges);
    }

    [Fact]
    public async Task a_centres_former_photo_stays_while_it_is_the_logo()
    {
        var both = new { picture = _photo, logo = _photo };
        await gateway.Operator.Patch($"/v1/centres/{_centre}", both, IfMatch.Any).IsStatus(200);

        await SaveProfile(removePhoto, erase);

        await AssertPublic(_photo);
        await SaveProfile(("uten-logo", "on"));
        await AssertErased(_photo);
    }

    [Fact]
    public async Task a_members_logo_is_erased_when_it_is_removed_at_the_desk()
    {
        var member = await gateway.CreateMember();
        await gateway.Operator.Patch($"/v1/members/{member}", new { logo = _photo }, IfMatch.Any).IsStatus(200);
        using var leader = await Visitor.SignInAt(gateway, member, "leader");
        await leader.Open($"/desk/{member}/organisasjonen");
        leader.Shows("Det du tar bort, slettes for godt når du lagrer.");

        await leader.Press("Lagre", ("uten-logo", "on"));

        await AssertErased(_photo);
    }

    private async Task<string> PublishActivity()
    {
        var starts = TestClock.Now.AddDays(10);
        var plan = ExampleItems.Activity(
            _centre,
            starts,
            starts.AddHours(1),
            seats: 10,
            place: "Salen",
            picture: _photo
        );
        var proposed = await gateway.Operator.Post("/v1/activities", plan).IsStatus(201);
        await gateway.Operator.Post($"/v1/activities/{proposed.Text("id")}/confirm", null, IfMatch.Any).IsStatus(200);
        return proposed.Text("id");
    }

    private async Task SaveActivity(string activity, params (string Name, object? Value)[] typed)
    {
        await _staff.Open($"/desk/{_centre}/aktiviteter/{activity}");
        await _staff.Press("Lagre", typed);
        _staff.Shows("Aktiviteten er oppdatert.");
    }

    private async Task SaveProfile(params (string Name, object? Value)[] typed)
    {
        await _staff.Open($"/desk/{_centre}/senteret");
        await _staff.Press("Lagre", typed);
        Assert.Equal(200, _staff.Status);
    }

    private async Task Redact(string activity) =>
        await gateway
            .Operator.Post($"/v1/activities/{activity}/redactions", new { reason = "Et bilde" }, IfMatch.Any)
            .IsStatus(200);

    private async Task AssertPublic(string picture) =>
        await gateway.Public.Get($"/pictures/{picture}-480.jpg").IsStatus(200);

    private async Task AssertErased(string picture)
    {
        await gateway.Operator.Get($"/v1/pictures/{picture}").IsStatus(404);
        await _staff.Open($"/desk/{_centre}/bilder/{picture}-480.jpg");
        Assert.Equal(404, _staff.Status);
    }

    private async Task AssertRemovalIsAnnounced(string laterChanges)
    {
        // As the outbox sweeper does, without waiting for its next round.
        var picture = gateway.Services.GetRequiredService<IGrainFactory>().Picture(new(_photo));
        var outbox = await gateway
            .Services.GetRequiredService<IEventStore>()
            .ReadOutbox($"{picture.GetGrainId()}", default);
        foreach (var _ in outbox)
        {
            Assert.True(await picture.DispatchOutbox(default));
        }

        var changes = await gateway.Public.Get(laterChanges).IsStatus(200);
        var ofPhoto = changes.Items.Where(it => it.GetProperty("id").GetString() == _photo);
        Assert.Equal(["picture.removed"], ofPhoto.Select(it => it.GetProperty("type").GetString()));
    }
}
