using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Requests;
using NetworkBackend.Web.Desk.SitePages;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The model of the page about a centre and its opening hours.</summary>
/// <param name="Centre">The stored centre.</param>
/// <param name="ShowsHoursFirst">True at the address of the hours, where they come first.</param>
public sealed record CentreModel(
    CentreView Centre,
    Form<CentreProfile> ProfileForm,
    HoursForm OpeningHoursModel,
    Form<CentreHours> WeekForm,
    bool ShowsHoursFirst
) : IFormModel
{
    /// <summary>The form on the page, with the fields of both.</summary>
    public required Form Form { get; init; }
}

/// <summary>The page about a centre, and the form of its profile.</summary>
internal sealed class ProfilePages(PageRenderer renderer, FormEditor editor) : IDeskSection
{
    public static DeskMenuEntry MenuEntry { get; } =
        new(6, links => links.CentreProfile, at => at.Words.Centre)
        {
            HelpTopics = it => [.. it.HelpWithProfile, .. it.HelpWithHours],
            Icon = DeskIcon.House,
            Subpages = [StaticPageEditPages.MenuEntry, PersonRequestPages.MenuEntry],
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("profilePage", "GET", DeskLinks.Routes.CentreProfile, Role.Reader, renderer.CreateShowPageHandler<ProfilePage, CentreModel>(LoadCentreModel)),
        new("saveProfile", "POST", DeskLinks.Routes.CentreProfile, Role.Editor, CentreForm.SaveHandler(editor, renderer)),
    ];

    public static async Task<CentreModel?> LoadCentreModel(DeskRequest request, CancellationToken cancellation)
    {
        var at = request.Context;
        if (
            (await at.Grains.Centre(request.Organisation).Get(cancellation)).Value
            is not { Profile: var profile } centre
        )
        {
            return null;
        }

        HoursForm hours = (await at.Grains.Hours(centre.Id).Get(cancellation)).Value is { } view
            ? new(view.Hours, view.Version, view.Question, view.NeedsCheck)
            {
                ConflictingProfileContact = view.InProfile,
            }
            : new(
                new CentreHours(WeeklyTimes.None, Visits.WalkIn, profile.Contact?.Address, profile.Contact?.Telephone),
                0,
                PendingSeasonQuestion: null,
                NeedsConfirmation: false
            );
        var form = BuildForm(at, centre, hours.Hours)
            .AddFields(await PictureUploads.LoadFields(at, profile.Picture, cancellation));
        var week = hours.BuildForm(at);
        var isAboutHours = request.Path.StartsWith(at.Links.Hours, StringComparison.OrdinalIgnoreCase);
        var wholeForm = CentreForm.CombineProfileAndHours(request, form, week, isAboutHours);
        return new(centre, form, hours, week, isAboutHours) { Form = wholeForm };
    }

    /// <summary>
    /// The fields of a profile. With <paramref name="hours"/>, it has the telephone number and the address that the
    /// site shows.
    /// </summary>
    public static Form<CentreProfile> BuildForm(DeskContext at, CentreView centre, CentreHours? hours)
    {
        var words = at.Words;
        var siteWords = at.Site.Words;
        var contact = centre.Profile.Contact ?? CentreContact.None;
        var profile = centre.Profile with
        {
            Contact = hours is null ? contact : contact with { Telephone = hours.Telephone, Address = hours.Address },
        };
        var hasHoursAsText = contact.OpeningHours is not null || hours is not { Week.Times.IsEmpty: false };
        var regional = Field.Checkbox(words.RegionalCentre, "regionalt", profile.Kind == CentreKind.Regional);
        Form<CentreProfile> form = new(profile)
        {
            StoredVersion = centre.Version,
            EventStreamKey = ("centre", centre.Id.Value),
            VersionHistoryKey = new(ProfileVersions.Name, centre.Id.Value),
            IsPublic = true,
        };
        return form.AddText(CentreProfileFields.ContactTelephone, siteWords.Telephone, "telefon")
            .AddText(CentreProfileFields.ContactAddress, words.AddressWithTown, "adresse")
            .AddText(CentreProfileFields.Summary, words.WhatYouDo, "om")
            .BeginFold(words.MoreAboutCentre)
            .AddText(CentreProfileFields.Name, words.TheirName, "navn")
            .Add(at.By.IsOperator ? regional : null, (centreProfile, request) =>
                centreProfile with
                {
                    Kind = request.HasField(regional.Name) ? CentreKind.Regional : CentreKind.Local,
                }
            )
            .AddLogoField(words, profile.Logo, (it, logo) => it with { Logo = logo })
            .AddText(CentreProfileFields.ContactEmail, siteWords.Email, "epost")
            .AddText(CentreProfileFields.Site, siteWords.OwnSite, "nettsted")
            .AddText(CentreProfileFields.Place, words.Place, "sted")
            .AddText(CentreProfileFields.Region, words.Region, "region")
            .AddText(CentreProfileFields.Departments, $"{siteWords.Departments} ({words.OnePerLine})", "avdelinger")
            .AddText(CentreProfileFields.Values, $"{siteWords.StandsFor} ({words.OnePerLine})", "verdier")
            .Add(
                Field.Radios(
                    words.WeWriteIn,
                    "sprakform",
                    [("nb", words.NameOfLanguage("nb")), ("nn", words.NameOfLanguage("nn"))],
                    profile.Language ?? "nb"
                ),
                (it, request) => it with { Language = request.ReadText("sprakform") == "nn" ? "nn" : "nb" }
            )
            .AddText(CentreProfileFields.ContactOpeningHours, words.HoursAsText, "apent", it =>
                hasHoursAsText ? it : null
            );
    }
}
