using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The model of the edit form for a centre's profile.</summary>
/// <param name="Profile">The profile in the form.</param>
/// <param name="Picture">The centre's picture.</param>
/// <param name="Version">The version that it is based on.</param>
/// <param name="Hours">The centre's opening hours; null if nobody has written them.</param>
public sealed record ProfileForm(CentreProfile Profile, ShownPicture? Picture, long Version, HoursView? Hours);

/// <summary>The edit form for a centre's profile.</summary>
internal sealed class ProfilePages(IGrainFactory grains, PageRenderer renderer, PictureUploads pictures) : IDeskSection
{
    public const string Path = "senteret";

    private static readonly PictureId noPicture = new("");

    public static DeskMenuEntry Menu { get; } = new(6, $"/{Path}", at => at.Words.Centre) { Help = words => words.HelpWithProfile, IsMore = true };

    public ImmutableArray<DeskPage> Pages =>
    [
        new("profilePage", "GET", "/desk/{organisation}/senteret", Role.Reader, Show),
        new("saveProfile", "POST", "/desk/{organisation}/senteret", Role.Editor, Save) { Publishes = Public },
    ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        var centre = await grains.Centre(it.Organisation).Get(cancellation);
        if (centre.Value is not { Profile: var profile, Version: var version })
        {
            return DeskResponse.To(it.At.Home);
        }

        var hours = (await grains.Hours(it.Organisation).Get(cancellation)).Value;
        return await Page(it.At, new(Shown(profile, hours), await pictures.Find(profile.Picture, cancellation), version, hours));
    }

    /// <summary>Saves what the form changed. What colleagues have saved meanwhile stays.</summary>
    private async Task<DeskResponse> Save(DeskRequest it, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            var centre = await grains.Centre(it.Organisation).Get(cancellation);
            if (!centre.Succeeded)
            {
                return DeskResponse.To(it.At.Home);
            }

            var hours = (await grains.Hours(it.Organisation).Get(cancellation)).Value;
            var before = Shown(centre.Value.Profile, hours);
            StoredForm now = new(centre.Value.Version, FieldsOf(before, await pictures.Find(before.Picture, cancellation), it.At));
            var merged = await new SharedForms(grains).Merge(
                it, now, null, () => grains.VersionQueries.LastAuthor(it.By, "centre", it.Organisation.Value, cancellation), cancellation);
            var (picture, error) = await pictures.Take(merged, before.Picture, cancellation);
            ProfileForm typed = new(Written(merged, before) with { Picture = picture?.Id ?? noPicture }, picture, merged.Number("versjon") ?? 0, hours);
            error ??= merged.HasImpossibleEmail("epost") && merged.Line("epost") != before.Contact?.Email ? it.At.Words.WriteWholeAddress : null;
            if (error is not null)
            {
                return await Page(merged.At.With(error), typed);
            }

            var saved = await Write(it, now.ExpectedBy(merged), typed.Profile, before.Contact, centre.Value.Profile.Contact, cancellation);
            if (saved.Succeeded)
            {
                return DeskResponse.To($"{it.At.Home}/{Path}", "lagret");
            }

            if (SharedForms.AnswerTo(saved.Refusal, merged, attempt) is { } at)
            {
                return await Page(at, typed);
            }
        }
    }

    /// <summary>
    /// Writes the profile. The form may have shown a telephone number or address from the opening hours: left as it is, it answers no question and the
    /// profile keeps its own; changed, it replaces both, also if the profile has it already.
    /// </summary>
    private async Task<Outcome<CentreView>> Write(
        DeskRequest it, long expected, CentreProfile typed, CentreContact? shown, CentreContact? stored, CancellationToken cancellation)
    {
        var contact = typed.Contact ?? CentreContact.None;
        ContactChange change = new(
            contact.Telephone == shown?.Telephone ? null : contact.Telephone ?? "", contact.Address == shown?.Address ? null : contact.Address ?? "");
        var written = contact with
        {
            Telephone = change.Telephone is null ? stored?.Telephone ?? contact.Telephone : contact.Telephone,
            Address = change.Address is null ? stored?.Address ?? contact.Address : contact.Address,
        };
        var saved = await grains.Centre(it.Organisation).Put(it.Command(expected: expected), typed with { Contact = written }, cancellation);
        return saved is { Succeeded: true, Replayed: false } && change != ContactChange.None && shown != stored
            ? await grains.Hours(it.Organisation).SettleContact(it.Command(":hours"), change, cancellation) : saved;
    }

    /// <summary>The profile with the telephone number and the address that the site shows.</summary>
    private static CentreProfile Shown(CentreProfile profile, HoursView? hours) => hours is null ? profile
        : profile with { Contact = (profile.Contact ?? CentreContact.None) with { Telephone = hours.Hours.Telephone, Address = hours.Hours.Address } };

    /// <summary>The fields of <see cref="ProfilePage"/>.</summary>
    internal static ImmutableArray<SharedField> FieldsOf(CentreProfile it, ShownPicture? picture, DeskContext at) =>
        [.. TextsOf(it, at), .. SharedField.Of(picture, at.Words)];

    /// <summary>The same without the picture.</summary>
    internal static ImmutableArray<SharedField> TextsOf(CentreProfile it, DeskContext at)
    {
        var (words, site) = (at.Words, at.Site.Words);
        return
        [
            SharedField.Line(words.TheirName, "navn", it.Name), SharedField.Text(words.WhatYouDo, "om", it.Summary),
            SharedField.Line(site.Telephone, "telefon", it.Contact?.Telephone), SharedField.Line(site.Email, "epost", it.Contact?.Email),
            SharedField.Line(site.Address, "adresse", it.Contact?.Address), SharedField.Line(site.OpeningHours, "apent", it.Contact?.OpeningHours),
            SharedField.Line(words.Place, "sted", it.Place), SharedField.Line(words.Region, "region", it.Region),
            SharedField.Line(site.OwnSite, "nettsted", it.Site), SharedField.Text(site.Departments, "avdelinger", string.Join('\n', it.Departments)),
            SharedField.Text(site.StandsFor, "verdier", string.Join('\n', it.Values)),
            SharedField.Ticks(words.WeWriteIn, "sprakform", [it.Language ?? "nb"], SiteWords.NameOf),
        ];
    }

    private static CentreProfile Written(DeskRequest it, CentreProfile before) => before with
    {
        Name = it.Line("navn", 200),
        Summary = it.TextOrNull("om", 4000),
        Place = it.LineOrNull("sted"),
        Region = it.LineOrNull("region"),
        Site = it.Address("nettsted", 500),
        Departments = it.Lines("avdelinger"),
        Values = it.Lines("verdier"),
        Contact = new(it.LineOrNull("telefon", 40), it.Email("epost"), it.LineOrNull("adresse", 300), it.LineOrNull("apent", 300)),
        Language = it.Text("sprakform") is "nn" or "nb" ? it.Text("sprakform") : before.Language,
    };

    private async Task<DeskResponse> Page(DeskContext at, ProfileForm profile) => await renderer.Desk<ProfilePage>(at, profile);

    /// <summary>The centre's own telephone number and address are meant to be public, and may be repeated in the description.</summary>
    private async Task<PublicForm?> Public(DeskRequest it, CancellationToken cancellation)
    {
        var stored = (await grains.Centre(it.Organisation).Get(cancellation)).Value?.Profile;
        return PublicForm.Of(
            [$"{stored?.Summary}\n{string.Join('\n', stored?.Departments ?? [])}", $"Telefon {it.Line("telefon")}\n{it.Line("epost")}"],
            it.Line("navn"), it.Text("om"), it.Text("avdelinger"), it.Text("verdier"), it.Line("alt", 1000));
    }
}
