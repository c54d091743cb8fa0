using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Centres;
using NetworkBackend.CrisisHelp;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pictures;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Centres;

/// <summary>The order of the refusals of organisations, and of their pictures, hours and keys.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class BreakingSeveralRulesAtOnce(RunningGateway gateway)
{
    private static readonly string tooLong = new('x', 5000);
    private static readonly PictureId unknownPicture = new("pic-doesnotexist");

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task editing_a_centre_checks_picture_caller_lengths_logo_name_and_alt_text_in_order()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        var centre = Grains.Centre(id);
        var valid = (await centre.Get(default)).Value!.Profile with { Picture = await Upload(id) };
        await centre.SaveProfile(By(id), valid, default).Succeeds();
        var renamed = valid with { Name = await TakenName() };
        var withLogo = renamed with { Logo = unknownPicture };

        await AssertRefused("centre.no_such_picture", Edit(withLogo with { Picture = unknownPicture }, Role.Reader));
        await AssertRefused("centre.not_leader", Edit(withLogo, Role.Reader));
        await AssertRefused("text.too_long", Edit(withLogo with { Summary = tooLong }));
        await AssertRefused("picture.no_such_logo", Edit(withLogo));
        await AssertRefused("member.name_taken", Edit(renamed));
        await AssertRefused("text.too_long", Edit(valid));

        Task<Outcome<CentreView>> Edit(CentreProfile profile, Role role = Role.Leader) =>
            centre.EditProfileAndContact(By(id, role), profile, pictureAlt: tooLong, erasesEarlier: false, default);
    }

    [Fact]
    public async Task a_redaction_checks_caller_and_reason_even_with_nothing_to_erase()
    {
        OrganisationId id = new(await gateway.CreateCentre());

        await AssertRefused(
            "centre.not_leader",
            Grains.Centre(id).RedactEarlierProfiles(By(id, Role.Reader), tooLong, default)
        );
        await AssertRefused("text.too_long", Grains.Centre(id).RedactEarlierProfiles(By(id), tooLong, default));
    }

    [Fact]
    public async Task saving_a_member_checks_site_name_lengths_and_logo_in_order()
    {
        OrganisationId id = new(await gateway.CreateMember());
        var member = Grains.Member(id);
        var withLogo = (await member.Get(default)).Value!.Profile with { Logo = unknownPicture };
        var withSummary = withLogo with { Summary = tooLong };
        var renamed = withSummary with { Name = await TakenName() };

        await AssertRefused("member.site", member.SaveProfile(By(id), renamed with { Site = "nowhere" }, default));
        await AssertRefused("member.name_taken", member.SaveProfile(By(id), renamed, default));
        await AssertRefused("text.too_long", member.SaveProfile(By(id), withSummary, default));
        await AssertRefused("picture.no_such_logo", member.SaveProfile(By(id), withLogo, default));
    }

    [Fact]
    public async Task a_network_checks_lengths_and_logo_before_a_closed_founder()
    {
        var founder = await ClosedCentre();
        var name = gateway.UniqueName("nettverk");
        var network = Grains.Network(new(name));
        NetworkProfile valid = new(NetworkKind.Regional, name, Goals: [], From: null, To: null);
        var withLogo = valid with { Logo = unknownPicture };

        await AssertRefused(
            "text.too_long",
            network.SaveProfile(By(founder), withLogo with { Purpose = tooLong }, default)
        );
        await AssertRefused("picture.no_such_logo", network.SaveProfile(By(founder), withLogo, default));
        await AssertRefused("centre.closed", network.SaveProfile(By(founder), valid, default));
    }

    [Fact]
    public async Task a_membership_checks_a_closed_centre_last()
    {
        NetworkId network = new(await gateway.CreateNetwork());
        OrganisationId coordinator = new(await gateway.CreateMember());
        var closed = await ClosedCentre();
        var membership = Grains.Membership(network, closed);
        await Grains.Membership(network, coordinator).Sync(BySystem(), "coordinator", since: null, default);

        await AssertRefused("centre.closed", membership.ApplyForMembership(By(closed), "member", default));
        await AssertRefused("centre.closed", membership.InviteOrganisation(By(coordinator), "member", default));
        await AssertRefused(
            MembershipRefusals.UnknownRole.Code,
            membership.InviteOrganisation(By(coordinator), "king", default)
        );
        await AssertRefused(
            MembershipRefusals.NotFound.Code,
            membership.ChangeRole(By(coordinator), "member", default)
        );
        Assert.Equal("centre.closed", (await membership.Sync(By(coordinator), "member", since: null, default)).Code);

        await membership.InviteOrganisation(BySystem(), "member", default);
        await membership.InviteOrganisation(By(coordinator), "member", default).Succeeds();
        await AssertRefused("centre.closed", membership.Accept(By(closed), since: null, default));
    }

    [Fact]
    public async Task a_picture_checks_the_caption_last()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        var stored = Grains.Picture(await Upload(id));
        PictureCaption caption = new(tooLong);
        PictureFile file = new(Width: 1, Height: 1, Content: [0]);

        await AssertRefused("picture.exists", stored.Store(By(id), id, caption, [file], default));
        await AssertRefused(
            "text.too_long",
            Grains.Picture(unknownPicture).Store(By(id), id, caption, [file], default)
        );
        await AssertRefused("picture.not_editor", stored.SetCaption(By(id, Role.Reader), caption, default));
        await AssertRefused("text.too_long", stored.SetCaption(By(id), caption, default));
    }

    [Fact]
    public async Task opening_hours_check_centre_date_and_lengths_in_order()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        CentreHours hours = new(WeeklyTimes.None, Visits.WalkIn, FirstVisit: tooLong);
        var checkedLater = hours with { Checked = DateOnly.MaxValue };

        await AssertRefused(
            "centre.not_found",
            Grains.Hours(new("no-such-centre")).SaveHours(By(id), checkedLater, default)
        );
        await AssertRefused("hours.checked_later", Grains.Hours(id).SaveHours(By(id), checkedLater, default));
        await AssertRefused("text.too_long", Grains.Hours(id).SaveHours(By(id), hours, default));
        Assert.Equal("text.too_long", (await Grains.Hours(id).PreviewSaveHours(Caller.System, hours, default))?.Code);
    }

    [Theory]
    [InlineData(HelpKind.Centre, "no-such-centre", "help.no_such_centre")]
    [InlineData(HelpKind.Telephone, "no number", "help.target")]
    [InlineData(HelpKind.Telephone, "116 123", "text.too_long")]
    public async Task help_words_check_targets_before_lengths(HelpKind kind, string target, string code)
    {
        HelpEntry entry = new(Words: [tooLong], LeadsTo: [new(kind, target, "Hjelp")]);

        await AssertRefused(code, Grains.HelpWords.ReplaceEntries(BySystem(), [entry], default));
    }

    [Fact]
    public async Task a_key_checks_the_length_of_the_label_last()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        var key = Grains.ApiKey(new("key-neverissued"));
        KeyRequest request = new(tooLong, id, Role.Editor, Person: null, Scopes: [], Expires: null);
        var forStranger = request with { Person = new("per-doesnotexist") };

        await AssertRefused(KeyRefusals.BeyondThePerson.Code, key.Issue(By(id), forStranger, default));
        await AssertRefused("text.too_long", key.Issue(By(id), request, default));
    }

    private static async Task AssertRefused<T>(string code, Task<Outcome<T>> command) =>
        Assert.Equal(code, (await command).Refusal?.Code);

    private static Command BySystem() => new(Caller.System, $"{Guid.NewGuid():N}", Fingerprint: "");

    private static Command By(OrganisationId organisation, Role role = Role.Leader) =>
        BySystem() with
        {
            By = new(Person: null, organisation, role, Scopes: [], Key: null),
        };

    private async Task<PictureId> Upload(OrganisationId owner)
    {
        PictureId id = new($"pic-{Guid.NewGuid():N}"[..16]);
        PictureFile file = new(Width: 1, Height: 1, Content: [0]);
        await Grains.Picture(id).Store(By(owner), owner, new("Huset"), [file], default).Succeeds();
        return id;
    }

    private async Task<string> TakenName()
    {
        var network = Grains.Network(new(await gateway.CreateNetwork()));
        return (await network.Get(default)).Value!.Profile.Name;
    }

    private async Task<OrganisationId> ClosedCentre()
    {
        OrganisationId id = new(await gateway.CreateCentre());
        await Grains.Centre(id).Close(BySystem(), successor: null, default).Succeeds();
        return id;
    }
}
