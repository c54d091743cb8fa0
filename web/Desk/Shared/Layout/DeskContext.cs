using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>The context for rendering a desk page.</summary>
/// <param name="Site">The context of the public site, for names, dates and links.</param>
/// <param name="Words">The desk's texts.</param>
/// <param name="By">The signed-in caller, or the anonymous public.</param>
/// <param name="Organisation">The organisation that the page belongs to, if any.</param>
public sealed record DeskContext(SiteContext Site, DeskWords Words, Caller By, OrganisationId? Organisation)
{
    /// <summary>The path of the caller's start page.</summary>
    public string HomePath =>
        Organisation switch
        {
            { } organisation => DeskLinks.Of(organisation).HomePath,
            null when By.IsOperator => DeskLinks.Operation,
            null => Site.Links.FrontPagePath,
        };

    /// <summary>The addresses below <see cref="HomePath"/>.</summary>
    internal DeskLinks Links => new(HomePath);

    /// <summary>The organisation's name; the site's name on pages without an organisation.</summary>
    public string OrganisationOrSiteName =>
        Organisation is { } organisation ? Site.NameOf(organisation) : Site.SiteName;

    /// <summary>True if the caller may edit and respond for the organisation.</summary>
    public bool MayEdit => Organisation is { } organisation && By.MayEditFor(organisation);

    /// <summary>True for a centre. Other organisations have no opening hours, offerings or sources.</summary>
    public bool IsCentre => Site.Centres.Any(it => it.Id == Organisation);

    /// <summary>True for a member organisation.</summary>
    public bool IsMember => Organisation is { } organisation && Site.IsMemberOrganisation(organisation);

    /// <summary>The language that the organisation writes in, <c>nb</c> or <c>nn</c>, as its profile says.</summary>
    public string WrittenLanguage => Site.Centres.FirstOrDefault(it => it.Id == Organisation)?.Profile.Language ?? "nb";

    /// <summary>The language in which a new update, offering or activity begins.</summary>
    public string LanguageOfNewText => Words.IsEnglish ? Words.Language : WrittenLanguage;

    /// <summary>
    /// The text that stands for something in lists: the English one at the English desk, otherwise the first.
    /// </summary>
    internal UpdateText? ChooseTranslation(ImmutableArray<UpdateText> texts) =>
        Languages.Choose(texts, Words.IsEnglish ? "en" : null, it => it.Language);

    /// <inheritdoc cref="ChooseTranslation(ImmutableArray{UpdateText})"/>
    internal EntryText? ChooseTranslation(ImmutableArray<EntryText> texts) =>
        Languages.Choose(texts, Words.IsEnglish ? "en" : null);

    /// <summary>True if the caller may manage the organisation's people.</summary>
    public bool MayManageStaff => Organisation is { } organisation && By.MayLead(organisation);

    /// <summary>The organisations for which the browser has sessions; null stands for the installation.</summary>
    public ImmutableArray<OrganisationId?> SessionOrganisations { get; init; } = [];

    /// <summary>The name of an organisation; for an example, without the beginning that they all share.</summary>
    internal string ShortNameOf(OrganisationId organisation)
    {
        var name = Site.NameOf(organisation);
        if (!Site.IsExampleCentre(organisation))
        {
            return name;
        }

        var lastWord = name.Split(' ')[^1];
        return NorwegianDates.Capitalise(lastWord.Replace("Eksempel", "", StringComparison.Ordinal));
    }

    /// <summary>Adds the language to a public URL, because anonymous visitors get no cookie.</summary>
    public string UrlWithCurrentLanguage(string address) => DeskLanguage.AddToUrl(address, Words.Language);

    /// <summary>The language that the URL of the request names; null for none.</summary>
    public string? LanguageInUrl { get; init; }

    /// <summary>
    /// Adds the language to a URL only if it was just chosen, so that a default never replaces a stored choice.
    /// </summary>
    public string UrlWithExplicitLanguage(string address) => DeskLanguage.AddToUrl(address, LanguageInUrl);

    /// <summary>The URL of the page, without its language.</summary>
    public string PageUrl { get; init; } = "";

    /// <summary>The URL of the same page in a language.</summary>
    public string PageUrlInLanguage(SiteWords words) => DeskLanguage.AddToUrl(PageUrl, words.Language);

    /// <summary>The submitted fields; empty for a GET request.</summary>
    public IFormCollection SubmittedFields { get; init; } = FormCollection.Empty;

    /// <summary>The path of the page; empty in responses to forms.</summary>
    public string Path { get; init; } = "";

    /// <summary>What the caller has typed and not saved.</summary>
    internal PageForms UnsavedFormTexts { get; init; } = new();

    /// <summary>
    /// For components that look up what they show, such as the picture that an unsaved form has chosen.
    /// </summary>
    internal IGrainFactory Grains { get; init; } = null!;

    /// <summary>True at the desk of one of the demo's examples.</summary>
    internal bool IsDemoExample => Organisation is { } ownOrganisation && Site.IsExampleCentre(ownOrganisation);

    /// <summary>The other centres as options of a form: an example's fellow examples, then the regional ones.</summary>
    internal IEnumerable<(string Value, string Label)> OtherCentreOptions =>
        Site
            .Centres.Where(it => it.Id != Organisation)
            .OrderByDescending(it => IsDemoExample && Site.IsExampleCentre(it.Id))
            .ThenBy(it => it.Profile.Kind)
            .ThenBy(it => it.Profile.Name, NorwegianOrder.NameComparer)
            .Select(it => (it.Id.Value, it.Profile.Name));

    /// <summary>The other organisations that are no centres, as options of a form.</summary>
    internal IEnumerable<(string Value, string Label)> PartnerOptions =>
        Site.MemberOrganisations.Where(it => it.Id != Organisation).Select(it => (it.Id.Value, it.Name));

    /// <summary>All other organisations, as options of a form.</summary>
    internal IEnumerable<(string Value, string Label)> OtherOrganisationOptions =>
        OtherCentreOptions.Concat(PartnerOptions);

    internal IEnumerable<string> OtherRegionalCentreIds =>
        Site
            .Centres.Where(it => it.Id != Organisation && it.Profile.Kind == CentreKind.Regional)
            .Select(it => it.Id.Value);

    internal CentreContact? ContactOf(OrganisationId? centre) =>
        Site.Centres.FirstOrDefault(it => it.Id == centre)?.Profile.Contact;

    /// <summary>
    /// An id of the person in the browser's storage, so that it shows nobody else's text; empty for the public.
    /// </summary>
    public string BrowserStorageId =>
        (By.Person?.Value ?? By.Key?.Value) is { } who && By.Role != Role.None
            ? Digests.ShortHash(who, length: 16)
            : "";

    /// <summary>True if a hit of the search for a person has led here. Folds that can have the name are open.</summary>
    public bool IsOpenedFromHit { get; init; }

    /// <summary>True if the browser must drop the submitted form from its history.</summary>
    public bool DropsFormFromHistory { get; init; }

    /// <summary>A success message, if there is one.</summary>
    public string? SuccessMessage { get; init; }

    /// <summary>What was just cancelled or closed, which the success message offers to share.</summary>
    public ChangeScope? ChangesToShare { get; init; }

    /// <summary>An error message, if there is one.</summary>
    public string? ErrorMessage { get; init; }

    /// <summary>The fields of the form that somebody else changed, too, and differently.</summary>
    internal ImmutableArray<(Field Field, MergedText Text)> MergeConflicts { get; init; } = [];

    /// <summary>Returns the context with a refusal as the error message.</summary>
    public DeskContext WithError(Refusal refusal) => WithError(Words.RefusalMessageFor(refusal));

    /// <summary>Returns the context with an error message; null for none.</summary>
    public DeskContext WithError(string? error) => this with { ErrorMessage = error };

    /// <summary>A random number in every form of the page, which makes repeated submissions idempotent.</summary>
    public string FormNonce { get; init; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));
}
