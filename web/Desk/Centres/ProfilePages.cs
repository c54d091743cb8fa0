using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.OpenDoors;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The model of the page about a centre and its opening hours.</summary>
/// <param name="Centre">The stored centre.</param>
/// <param name="Profile">The form of its profile.</param>
/// <param name="Hours">Its opening hours.</param>
/// <param name="Week">Their form.</param>
/// <param name="IsAboutHours">True at the address of the hours, where they come first.</param>
public sealed record CentreModel(
    CentreView Centre,
    Form<CentreProfile> Profile,
    HoursForm Hours,
    Form<CentreHours> Week,
    bool IsAboutHours
) : IFormModel
{
    /// <summary>The form on the page, with the fields of both.</summary>
    public required Form Whole { get; init; }

    /// <summary>The form that was sent.</summary>
    public required Form Form { get; init; }
}

/// <summary>The page about a centre, and the form of its profile.</summary>
internal sealed class ProfilePages(PageRenderer renderer, FormEditor editor) : IDeskSection
{
    public static DeskMenuEntry Menu { get; } =
        new(6, links => links.CentreProfile, at => at.Words.Centre)
        {
            Help = it => [.. it.HelpWithProfile, .. it.HelpWithHours],
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("profilePage", "GET", DeskLinks.Routes.CentreProfile, Role.Reader, renderer.Shows<ProfilePage, CentreModel>(Load)),
        new("saveProfile", "POST", DeskLinks.Routes.CentreProfile, Role.Editor, CentreForm.Saves(editor, renderer)),
    ];

    public static async Task<CentreModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var at = request.At;
        if (
            (await at.Grains.Centre(request.Organisation).Get(cancellation)).Value
            is not { Profile: var profile } centre
        )
        {
            return null;
        }

        HoursForm hours = (await at.Grains.Hours(centre.Id).Get(cancellation)).Value is { } view
            ? new(view.Hours, view.Version, view.Question, view.NeedsCheck) { InProfile = view.InProfile }
            : new(
                new CentreHours(WeeklyTimes.None, Visits.WalkIn, profile.Contact?.Address, profile.Contact?.Telephone),
                0,
                Question: null,
                NeedsCheck: false
            );
        var form = FormOf(at, centre, hours.Hours)
            .AddEach(await PictureUploads.Fields(at, profile.Picture, cancellation));
        var week = hours.FormOf(at);
        var isAboutHours = request.Path.StartsWith(at.Links.Hours, StringComparison.OrdinalIgnoreCase);
        var whole = CentreForm.Of(request, form, week, isAboutHours);
        Form half = isAboutHours ? week : form;
        return new(centre, form, hours, week, isAboutHours)
        {
            Whole = whole,
            Form = request.Has(CentreForm.IsWhole) ? whole : half,
        };
    }

    /// <summary>The fields of a profile. With <paramref name="hours"/>, it has the telephone number and the address that the site shows.</summary>
    public static Form<CentreProfile> FormOf(DeskContext at, CentreView centre, CentreHours? hours)
    {
        var words = at.Words;
        var site = at.Site.Words;
        var contact = centre.Profile.Contact ?? CentreContact.None;
        var profile = centre.Profile with
        {
            Contact = hours is null ? contact : contact with { Telephone = hours.Telephone, Address = hours.Address },
        };
        var hasHoursAsText = contact.OpeningHours is not null || hours is not { Week.Times.IsEmpty: false };
        var regional = Field.Checkbox(words.RegionalCentre, "regionalt", profile.Kind == CentreKind.Regional);
        Form<CentreProfile> form = new(profile)
        {
            Version = centre.Version,
            Stream = ("centre", centre.Id.Value),
            History = new(ProfileVersions.Name, centre.Id.Value),
            IsPublic = true,
        };
        return form.Text(CentreProfileFields.ContactTelephone, site.Telephone, "telefon")
            .Text(CentreProfileFields.ContactAddress, words.AddressWithTown, "adresse")
            .Text(CentreProfileFields.Summary, words.WhatYouDo, "om")
            .Folded(words.MoreAboutCentre)
            .Text(CentreProfileFields.Name, words.TheirName, "navn")
            .Add(at.By.IsOperator ? regional : null, (centreProfile, typed) =>
                centreProfile with
                {
                    Kind = typed.Has(regional.Name) ? CentreKind.Regional : CentreKind.Local,
                }
            )
            .Logo(words, profile.Logo, (it, logo) => it with { Logo = logo })
            .Text(CentreProfileFields.ContactEmail, site.Email, "epost")
            .Text(CentreProfileFields.Site, site.OwnSite, "nettsted")
            .Text(CentreProfileFields.Place, words.Place, "sted")
            .Text(CentreProfileFields.Region, words.Region, "region")
            .Text(CentreProfileFields.Departments, $"{site.Departments} ({words.OnePerLine})", "avdelinger")
            .Text(CentreProfileFields.Values, $"{site.StandsFor} ({words.OnePerLine})", "verdier")
            .Add(
                Field.Radios(
                    words.WeWriteIn,
                    "sprakform",
                    [("nb", words.NameOfLanguage("nb")), ("nn", words.NameOfLanguage("nn"))],
                    profile.Language ?? "nb"
                ),
                (it, typed) => it with { Language = typed.Text("sprakform") == "nn" ? "nn" : "nb" }
            )
            .Text(CentreProfileFields.ContactOpeningHours, words.HoursAsText, "apent", it =>
                hasHoursAsText ? it : null
            );
    }
}
