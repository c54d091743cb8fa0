using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>One language of an update in the edit form.</summary>
/// <param name="Language">The language.</param>
/// <param name="Title">The title, as typed.</param>
/// <param name="Body">The text, as typed.</param>
/// <param name="Base">The <see cref="SignOf"/> of the text that editing started from; detects concurrent edits.</param>
public sealed record UpdateTextForm(string Language, string Title, string Body, string Base)
{
    /// <summary>The stored text after a concurrent edit by somebody else; else null.</summary>
    public UpdateText? Theirs { get; init; }

    /// <summary>Returns a short digest of a text; empty for null.</summary>
    public static string SignOf(UpdateText? text) => text is null ? ""
        : Convert.ToHexStringLower(
            System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes($"{text.Title}\n{text.Body.ReplaceLineEndings("\n")}")))[..16];

    /// <summary>Creates the form's fields from a stored text.</summary>
    public static UpdateTextForm Of(UpdateText text) => new(text.Language, text.Title, text.Body, SignOf(text));

    /// <summary>True if the text in the form differs from the one that editing started from.</summary>
    public bool IsChanged => SignOf(new(Language, Title, Body)) != Base && !(Base.Length == 0 && Title.Length == 0 && Body.Length == 0);
}

/// <summary>The model of an update's edit form.</summary>
/// <param name="Id">The update's id.</param>
/// <param name="Saved">The stored update; null for a new one.</param>
/// <param name="Texts">The texts by language, the original first.</param>
public sealed record UpdateFormModel(UpdateId Id, UpdateView? Saved, ImmutableArray<UpdateTextForm> Texts)
{
    /// <summary>The lead picture.</summary>
    public ShownPicture? Picture { get; init; }

    /// <summary>Its files, films and sound, and what kind of material it is.</summary>
    public MaterialForm Material { get; init; } = new();

    /// <summary>Centres to invite when the update is saved.</summary>
    public ImmutableArray<OrganisationId> Ask { get; init; } = [];

    /// <summary>The value of <see cref="Kind"/> for a correction.</summary>
    public const string Correction = "retting";

    /// <summary>The value of <see cref="Kind"/> for new content.</summary>
    public const string NewContent = "nytt";

    /// <summary>What the writer says about the change; empty for nothing yet.</summary>
    public string Kind { get; init; } = "";

    /// <summary>True if other centres have their names on it, so that the writer has to say what a change of the text is.</summary>
    public bool HasOtherNames => Saved?.Centres.Any(it => it.Consent == ConsentState.Accepted) == true;

    /// <summary>The centres for which nobody can answer at the desk.</summary>
    public ImmutableArray<OrganisationId> Unattended { get; init; } = [];

    /// <summary>Says who has changed the text meanwhile; null if nobody has.</summary>
    public string? ChangedMeanwhile { get; init; }

    /// <summary>The keys of its recovery topics.</summary>
    public ImmutableArray<string> Topics { get; init; } = [];

    /// <summary>The networks in whose feeds it appears.</summary>
    public ImmutableArray<NetworkId> Networks { get; init; } = [];

    /// <summary>The topics that editing started from, separated by spaces; detects changes.</summary>
    public string TopicsBefore { get; init; } = "";

    /// <summary>The networks that editing started from, separated by spaces.</summary>
    public string NetworksBefore { get; init; } = "";

    /// <summary>The picture that editing started from.</summary>
    public string PictureBefore { get; init; } = "";

    /// <summary>The fields that changed since editing started. Others stay null, so that concurrent edits are kept.</summary>
    public UpdateChange Change => Material.In(new(
        null, string.Join(' ', Topics) == TopicsBefore ? null : Topics, null, string.Join(' ', Networks) == NetworksBefore ? null : Networks, null,
        Picture: Picture?.Id.Value == PictureBefore ? null : Picture?.Id, HasNoPicture: Picture is null && PictureBefore.Length > 0));

    /// <summary>Creates the form from a stored update.</summary>
    /// <param name="id">The update's id.</param>
    /// <param name="saved">The stored update; null for a new one.</param>
    /// <param name="picture">Its picture.</param>
    /// <param name="language">The language that the organisation writes in.</param>
    public static UpdateFormModel Of(UpdateId id, UpdateView? saved, ShownPicture? picture, string language) => new(id, saved, TextsOf(saved, language))
    {
        Picture = picture,
        PictureBefore = picture?.Id.Value ?? "",
        Material = MaterialForm.Of(saved?.Content),
        Topics = saved?.Content.Topics ?? [],
        TopicsBefore = string.Join(' ', saved?.Content.Topics ?? []),
        Networks = saved?.Content.Networks ?? [],
        NetworksBefore = string.Join(' ', saved?.Content.Networks ?? []),
        When = saved?.PublishAt is { } at ? NorwegianDates.Local(at).ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture) : "",
    };

    /// <summary>Returns the form after saving, without changes.</summary>
    public UpdateFormModel After(UpdateView saved) => this with
    {
        Saved = saved,
        Texts = [.. Texts.Select(text => text with { Base = UpdateTextForm.SignOf(saved.Content.Texts.FirstOrDefault(now => now.Language == text.Language)) })],
        TopicsBefore = string.Join(' ', saved.Content.Topics),
        NetworksBefore = string.Join(' ', saved.Content.Networks),
        PictureBefore = saved.Content.Picture?.Value ?? "",
        Material = MaterialForm.Of(saved.Content) with { Properties = Material.Properties },
        Ask = [],
        Kind = "",
    };

    /// <summary>Returns the texts by language; one empty text for a new update.</summary>
    public static ImmutableArray<UpdateTextForm> TextsOf(UpdateView? saved, string language) =>
        saved is null || saved.Content.Texts.IsEmpty ? [new(language, "", "", "")] : [.. saved.Content.Texts.Select(UpdateTextForm.Of)];

    /// <summary>The networks that the organisation is a member of.</summary>
    public ImmutableArray<NetworkView> MemberOf { get; init; } = [];

    /// <summary>The scheduled publication as a <c>datetime-local</c> value; empty to publish immediately.</summary>
    public string When { get; init; } = "";

    /// <summary>True to show a preview.</summary>
    public bool IsPreviewed { get; init; }

    /// <summary>True if the update is published, so that every change is immediately visible.</summary>
    public bool IsOut => Saved?.State == UpdateState.Published;

    /// <summary>True if other centres can be invited. An imported update has no co-publishers.</summary>
    public bool MayAsk => Saved?.Imported is null;

    /// <summary>The supported languages, the most frequent first.</summary>
    public static ImmutableArray<string> AllLanguages { get; } = ["nb", "nn", "nb-x-lettlest", "se", "en"];

    /// <summary>The languages that can be added.</summary>
    public IEnumerable<string> OtherLanguages => AllLanguages.Except(Texts.Select(it => it.Language));

    /// <summary>Returns the centres that can still be invited, the regional ones first.</summary>
    /// <param name="all">All centres.</param>
    /// <param name="owner">The centre that owns the update.</param>
    public IEnumerable<CentreView> Others(ImmutableArray<CentreView> all, OrganisationId owner) =>
        all.Where(it => it.Id != owner && Saved?.Centres.Any(asked => asked.Id == it.Id) != true).OrderBy(it => it.Profile.Kind).ThenBy(
            it => it.Profile.Name, StringComparer.CurrentCulture);
}
