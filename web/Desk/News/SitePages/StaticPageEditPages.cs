using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Pages;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The model of a static page's edit form.</summary>
/// <param name="Id">Its id; <c>ny</c> for a new page.</param>
/// <param name="OtherTranslations">The texts in other languages, which stay as they are.</param>
/// <param name="Form">The form of the text in the language of the interface.</param>
public sealed record StaticPageForm(string Id, ImmutableArray<UpdateText> OtherTranslations, Form<UpdateText> Form)
    : IFormModel<UpdateText>
{
    /// <summary>True for a stored page that the caller edits, unless the site always has it.</summary>
    public bool MayRemove { get; init; }

    /// <summary>True if visitors cannot read the page until it is saved.</summary>
    public bool IsHidden { get; init; }
}

/// <summary>The model of the list of static pages.</summary>
/// <param name="OwnPages">The centre's own pages.</param>
/// <param name="NetworkWidePages">The pages of the whole network.</param>
/// <param name="MayEditNetworkPages">True if the caller can write these.</param>
/// <param name="HiddenPages">The hidden pages that the caller can write.</param>
public sealed record SitePageLists(
    ImmutableArray<PageSummary> OwnPages,
    ImmutableArray<PageSummary> NetworkWidePages,
    bool MayEditNetworkPages,
    ImmutableArray<PageSummary> HiddenPages
);

/// <summary>
/// Edits the site's static pages. For the centres that coordinate the network, and for a centre its own pages.
/// </summary>
internal sealed class StaticPageEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int MaxPages = 500;

    /// <summary>The input that says whose a new page is, and its values.</summary>
    private const string Owner = "eier",
        WholeNetwork = "alle",
        OwnCentre = "senter";

    public static DeskMenuEntry MenuEntry { get; } =
        new(9, links => links.SitePages, at => at.Words.PagesOfTheSite)
        {
            HelpTopics = words => words.HelpWithPages,
            Part = MenuPart.More,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("sitePagesPage", "GET", DeskLinks.Routes.SitePages, Role.Reader, List),
        new("sitePagePage", "GET", DeskLinks.Routes.SitePage(new("{side}")), Role.Reader,
            renderer.CreateShowPageHandler<SitePagePage, StaticPageForm>(LoadFormModel)),
        new("saveSitePage", "POST", DeskLinks.Routes.SitePage(new("{side}")), Role.Editor,
            editor.CreateMergeAndSaveHandler<SitePagePage, StaticPageForm>(LoadFormModel, SavePage))
            { AcceptsFileUploads = true },
        new("removeSitePage", "POST", DeskLinks.Routes.SitePageRemoval(new("{side}")), Role.Editor, RemovePage) { AllowedButtonValues = [DeskButtons.Erase] },
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<SitePagesPage>(
            request.Context,
            new SitePageLists(
                await grains.PageQueries.ListByCentre(request.Organisation, MaxPages, cancellation),
                await grains.PageQueries.ListByCentre(null, MaxPages, cancellation),
                await grains.PageQueries.CanEditAll(request.By, cancellation),
                await grains.PageQueries.ListHidden(request.By, request.Organisation, MaxPages, cancellation)
            )
        );

    /// <summary>
    /// The page in the language of the interface; its text in another language, or the usual one, if there is none.
    /// </summary>
    private async Task<StaticPageForm?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.RouteValues["side"];
        var isNew = name == DeskLinks.New;
        var isNamed = PageId.TryFrom(name, out var id) && !isNew;
        if (isNamed)
        {
            id = await grains.PageQueries.GetId(id, cancellation);
        }

        var page = isNamed ? (await grains.Page(id).GetIncludingHidden(request.By, cancellation)).Value : null;
        if (isNamed && page is null && id.Value != name)
        {
            return null; // the form would show the id, and so confirm a guess at an erased slug
        }

        // The form's address is stored with unsaved texts, so it must not have the slug.
        name = isNamed ? id.Value : name;
        var words = request.Context.Words;
        var isHidden = page is { IsHidden: true };
        var onlyLanguage = isNamed ? StaticPages.FixedLanguageOf(id) : null;
        var language = words.IsEnglish && onlyLanguage is not null ? "nb" : words.Language; // the Sámi and easy-read pages have no English text
        var text = page?.Texts.OrderBy(it => it.Language != language).FirstOrDefault();
        var usual = isNamed ? StaticPages.DefaultTextOf(id, request.Context.Site.Words) : null;
        var (title, body) = text is not null ? (text.Title, text.Body) : usual ?? ("", "");
        var others = page?.Texts.RemoveAll(it => it.Language == language) ?? [];
        Form<UpdateText> form = new(new UpdateText(language, title, body))
        {
            StoredVersion = page?.Version ?? 0,
            VersionHistoryKey = isHidden ? null : new(StaticPageVersions.Name, name),
            IsPublic = true,
            KnownPublicTexts = others.Select(TextsToPublish.JoinTitleAndBody),
            Files = page?.Files ?? [],
        };
        var mayEditAll = await grains.PageQueries.CanEditAll(request.By, cancellation);
        if (isNew && mayEditAll && request.Context.IsCentre)
        {
            (string, string)[] owners =
            [
                (WholeNetwork, words.PagesOfAll),
                (OwnCentre, request.Context.Site.NameOf(request.Organisation)),
            ];
            form.Add(Field.Radios(words.WhosePage, Owner, owners, WholeNetwork));
        }

        form.AddText(UpdateTextFields.Title, words.Title, "tittel-side")
            .AddText(UpdateTextFields.Body, words.Text, "tekst-side", input =>
                input with
                {
                    Type = InputType.Editor,
                    TextLanguage = onlyLanguage ?? text?.Language,
                }
            );
        var mayEdit = mayEditAll || (page?.Centre is { } centre && request.By.MayEditFor(centre));
        return new(name, others, form)
        {
            MayRemove = mayEdit && page is not null && !PageId.Fixed.Contains(id),
            IsHidden = isHidden,
        };
    }

    private async Task<Outcome<DeskResponse>> SavePage(
        SubmittedEdit edit,
        StaticPageForm page,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        if (!PageId.TryFrom(page.Id, out var id))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.NameNeedsLetters);
        }

        PageChange change = new(
            [page.Form.ApplySubmittedChanges(request), .. page.OtherTranslations],
            [.. edit.Files.Select(it => it.Id)],
            request.ErasesEarlierVersions
        );
        var saved =
            page.Id == DeskLinks.New
                ? await CreatePage(request, change, cancellation)
                : await grains.Page(id).Revise(edit.Command, change, cancellation);
        return saved.Select(it =>
            DeskResponse.Redirect(request.Context.Site.Links.PathOf(it.Slug)) with
            {
                ClearsUnsavedText = true,
            }
        );
    }

    private async Task<Outcome<PageView>> CreatePage(
        DeskRequest request,
        PageChange content,
        CancellationToken cancellation
    )
    {
        var isOwn = request.Context.IsCentre && request.ReadText(Owner) != WholeNetwork;
        OrganisationId? centre = isOwn ? request.Organisation : null;
        Outcome<PageView> created = DeskWords.InvalidInputRefusal(request.Context.Words.NameNeedsLetters);
        foreach (var slug in NewPageIds.CandidatesFor(content.Texts[0].Title, centre, request.SubmissionDigest()))
        {
            var id = isOwn ? slug : await grains.PageQueries.GetId(slug, cancellation);
            NewPage page = new(centre, content with { Slug = slug });
            created = await grains.Page(id).Create(request.CreateCommand($":{id}"), page, cancellation);
            if (created.Refusal?.Code != "page.id_taken")
            {
                break;
            }
        }

        return created;
    }

    private async Task<DeskResponse> RemovePage(DeskRequest request, CancellationToken cancellation)
    {
        if (!PageId.TryFrom(request.RouteValues["side"], out var id))
        {
            return request.RedirectToSectionList();
        }

        var removed =
            request.PressedButton == DeskButtons.Erase
                ? await grains.Page(id).Remove(request.CreateCommand(), cancellation)
                : request.Context.Words.UnknownButton;
        return removed.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.SitePages, SitePageMessages.PageRemoved)
            : await List(request.WithError(removed.Refusal), cancellation);
    }
}
