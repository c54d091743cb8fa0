using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Tests.Centres;

/// <summary>How centres, members and networks differ in what a save erases, and who gets a contested name.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class SavingAProfile(RunningGateway gateway)
{
    private const string FormerText = "Spør etter Ragnhild Fjellstad";
    private const string NewText = "Spør i resepsjonen";

    private static readonly PictureId noPicture = new("");

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_centre_erases_its_former_logo_always_and_its_earlier_texts_and_photo_when_asked(
        bool erasesEarlier
    )
    {
        OrganisationId id = new(await gateway.CreateCentre());
        var centre = Grains.Centre(id);
        var photo = await Upload(id);
        var logo = await Upload(id);
        var created = (await centre.Get(default)).Value!.Profile;
        var former = created with { Summary = FormerText, Picture = photo, Logo = logo };
        await centre.SaveProfile(ByOperator(), former, default).Succeeds();
        var corrected = former with { Summary = NewText, Picture = noPicture, Logo = noPicture };

        await centre
            .EditProfileAndContact(ByOperator(isFromDesk: true), corrected, pictureAlt: null, erasesEarlier, default)
            .Succeeds();

        Assert.Equal(!erasesEarlier, await IsStored(centre, FormerText));
        Assert.Equal(!erasesEarlier, await Exists(photo));
        Assert.False(await Exists(logo));
        Assert.True(await IsStored(centre, NewText));
    }

    [Fact]
    public async Task a_save_that_asks_to_erase_earlier_profiles_creates_no_centre()
    {
        var existing = await Grains.Centre(new(await gateway.CreateCentre())).Get(default);
        var profile = existing.Value!.Profile;
        var unknown = Grains.Centre(new(gateway.UniqueName("ukjent")));

        var saved = await unknown.EditProfileAndContact(
            ByOperator(),
            profile,
            pictureAlt: null,
            erasesEarlier: true,
            default
        );

        Assert.Equal(CentreRefusals.NotFound, saved.Refusal);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_member_erases_replaced_texts_and_its_former_logo(bool isFromDesk)
    {
        OrganisationId id = new(await gateway.CreateMember());
        var member = Grains.Member(id);
        var logo = await Upload(id);
        var created = (await member.Get(default)).Value!.Profile;
        var former = created with { Summary = FormerText, Logo = logo };
        await member.SaveProfile(ByOperator(), former, default).Succeeds();
        var corrected = former with { Summary = NewText, Logo = noPicture };

        await member.SaveProfile(ByOperator(isFromDesk), corrected, default).Succeeds();

        Assert.False(await IsStored(member, FormerText));
        Assert.True(await IsStored(member, NewText));
        Assert.False(await Exists(logo));
    }

    [Fact]
    public async Task a_replaced_logo_stays_while_another_profile_shows_it()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        var centre = Grains.Centre(id);
        var network = Grains.Network(new(await gateway.CreateNetwork()));
        var logo = await Upload(id);
        var ofCentre = (await centre.Get(default)).Value!.Profile;
        var ofNetwork = (await network.Get(default)).Value!.Profile;
        await centre.SaveProfile(ByOperator(), ofCentre with { Logo = logo }, default).Succeeds();
        await network.SaveProfile(ByOperator(), ofNetwork with { Logo = logo }, default).Succeeds();

        await centre.SaveProfile(ByOperator(), ofCentre with { Logo = await Upload(id) }, default).Succeeds();

        Assert.True(await Exists(logo));
        await network.SaveProfile(ByOperator(), ofNetwork with { Logo = noPicture }, default).Succeeds();
        Assert.False(await Exists(logo));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_network_erases_replaced_texts_and_its_former_logo(bool isFromDesk)
    {
        var network = Grains.Network(new(await gateway.CreateNetwork()));
        var logo = await Upload(new(await gateway.CreateMember()));
        var created = (await network.Get(default)).Value!.Profile;
        var former = created with { Purpose = FormerText, Logo = logo };
        await network.SaveProfile(ByOperator(), former, default).Succeeds();
        var corrected = former with { Purpose = NewText, Logo = noPicture };

        await network.SaveProfile(ByOperator(isFromDesk), corrected, default).Succeeds();

        Assert.False(await IsStored(network, FormerText));
        Assert.True(await IsStored(network, NewText));
        Assert.False(await Exists(logo));
    }

    [Fact]
    public async Task a_name_that_only_the_transaction_finds_taken_gets_the_usual_refusal()
    {
        OrganisationId id = new(await gateway.CreateMember());
        var member = Grains.Member(id);
        var created = (await member.Get(default)).Value!.Profile;
        var name = await TakeNameUnseenByTheLookup();
        NetworkProfile network = new(NetworkKind.Regional, name, Goals: [], From: null, To: null);

        var renamed = await member.SaveProfile(ByLeaderOf(id), created with { Name = name }, default);
        var started = await Grains
            .Network(new(gateway.UniqueName("nett")))
            .SaveProfile(ByLeaderOf(id), network, default);

        Assert.Equal(MemberRefusals.NameTaken, renamed.Refusal);
        Assert.Equal(NetworkRefusals.NameTaken, started.Refusal);
    }

    private static Command ByOperator(bool isFromDesk = false) =>
        new(Caller.System, $"{Guid.NewGuid():N}", Fingerprint: "") { IsFromDesk = isFromDesk };

    private static Command ByLeaderOf(OrganisationId organisation) =>
        ByOperator() with
        {
            By = TestCaller.Leader(organisation),
        };

    /// <summary>As if another member took it just after the grain's lookup, which reads the profiles.</summary>
    private async Task<string> TakeNameUnseenByTheLookup()
    {
        var name = gateway.UniqueName("Sammen");
        var key = NetworkNames.ComparisonKeyOf(name);
        var rival = await gateway.CreateMember();
        var take = Statement.Of($"UPDATE member_row SET name_key = {key} WHERE id = {rival}");
        await gateway.Services.GetRequiredService<IEventStore>().Write([take], TestClock.Now, default);
        return name;
    }

    private async Task<PictureId> Upload(OrganisationId owner)
    {
        PictureId id = new($"pic-{Guid.NewGuid():N}"[..16]);
        PictureFile file = new(Width: 1, Height: 1, Content: [0]);
        await Grains.Picture(id).Store(ByLeaderOf(owner), owner, new("Huset"), [file], default).Succeeds();
        return id;
    }

    private async Task<bool> Exists(PictureId picture) =>
        await gateway.Operator.Get($"/v1/pictures/{picture}") is { Status: 200 };

    private async Task<bool> IsStored(IAddressable grain, string text)
    {
        var stream = grain.GetGrainId().ToString();
        var bodies = await gateway
            .Services.GetRequiredService<IReadModel>()
            .Query($"SELECT body FROM content WHERE stream = {stream}", row => row.Text("body"), default);
        return bodies.Any(it => it.Contains(text, StringComparison.Ordinal));
    }
}
