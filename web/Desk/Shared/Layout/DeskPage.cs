using System.Globalization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>A page or form of the desk.</summary>
/// <param name="PermissionName">Its name in the table of permissions.</param>
/// <param name="HttpMethodName"><c>GET</c> for a page, <c>POST</c> for a form.</param>
/// <param name="RoutePattern">The route pattern. With <c>{organisation}</c>, it belongs to that organisation.</param>
/// <param name="MinimumRole">The minimum role; <see cref="Role.None"/> for everybody.</param>
/// <param name="Handler">Handles the request.</param>
internal sealed record DeskPage(
    string PermissionName,
    string HttpMethodName,
    string RoutePattern,
    Role MinimumRole,
    DeskHandler Handler
)
{
    /// <summary>The name of the organisation in the route pattern.</summary>
    public const string OrganisationValue = "organisation";

    /// <summary>
    /// True if it requires a recent sign-in, because it shows participants or changes who has access.
    /// </summary>
    public bool NeedsRecentSignIn { get; init; }

    /// <summary>The name of the form's buttons.</summary>
    public string ButtonName { get; init; } = "knapp";

    /// <summary>
    /// Their values, beside <see cref="DeskButtons.Save"/>. A form that is sent with any other does nothing.
    /// </summary>
    public ImmutableArray<string> AllowedButtonValues { get; init; } = [];

    /// <summary>
    /// Returns the texts that become public, to ask about personal data in them. A <see cref="Forms.Form"/> knows its
    /// own.
    /// </summary>
    public Func<DeskRequest, CancellationToken, Task<TextsToPublish?>>? FindPublicTexts { get; init; }

    /// <summary>
    /// Handles the request instead while the database or a silo is unavailable; null to fail. Its context knows no
    /// organisations, so it is for operators only.
    /// </summary>
    public DeskHandler? OutageHandler { get; init; }

    /// <summary>True for a form with files, which are stored as they arrive.</summary>
    public bool AcceptsFileUploads { get; init; }

    /// <summary>True for a form that sends no text to save.</summary>
    public bool SkipsKeepingUnsavedText { get; init; }

    /// <summary>
    /// True for a form with a person's details, which Back and reload must not send again. Its path must have a page
    /// too.
    /// </summary>
    public bool DropsFormFromHistory { get; init; }

    /// <summary>
    /// True for public forms that take a seat or send an e-mail. Their handler heeds
    /// <see cref="DeskRequest.IsOverSignUpLimit"/>.
    /// </summary>
    public Func<IFormCollection, bool>? CountsAsSignUp { get; init; }

    /// <summary>
    /// True for a form that is one idempotent command, so that reloading the error page of an outage doubles nothing.
    /// </summary>
    public bool IsSafeToResend { get; init; }

    /// <summary>True if the path has the secret code of a private link.</summary>
    public bool HasSecretCode => RoutePattern.Contains("{kode}", StringComparison.Ordinal);

    /// <summary>True if it belongs to an organisation.</summary>
    public bool BelongsToOrganisation => RoutePattern.Contains($"{{{OrganisationValue}}}", StringComparison.Ordinal);

    public bool HasOnlyDeclaredButtons(IFormCollection form) =>
        form["knapp"]
            .Concat(form[ButtonName])
            .All(it => it is null or "" or DeskButtons.Save || AllowedButtonValues.Contains(it));
}

/// <summary>The base class of the desk's pages and components.</summary>
public abstract class DeskComponent : ComponentBase
{
    /// <summary>The rendering context.</summary>
    [Parameter, EditorRequired]
    public required DeskContext At { get; set; }

    protected DeskWords Words => At.Words;

    /// <summary>Renders sanitised HTML without encoding it.</summary>
    protected static MarkupString RawHtml(string safe) => new(safe);

    /// <summary>
    /// A hidden field with a declared button's value, for a form that a script sends without a click.
    /// </summary>
    protected static MarkupString HiddenButtonValueInput(string value) =>
        new($"<input type=\"hidden\" name=\"knapp\" value=\"{value}\">");

    /// <summary>
    /// The content of a <c>textarea</c>. Browsers drop its first line feed, and would read the usual encoding of old
    /// control characters, such as <c>&amp;#x96;</c>, as other characters.
    /// </summary>
    internal static MarkupString TextAreaContent(string? text) =>
        new(
            "\n" + text?.Replace("&", "&amp;", StringComparison.Ordinal).Replace("<", "&lt;", StringComparison.Ordinal)
        );

    /// <summary>Returns the submitted value when a form is shown again after an error, else the stored one.</summary>
    protected string? SubmittedOrStored(string name, string? stored = null) =>
        At.SubmittedFields.TryGetValue(name, out var typed) ? typed.ToString() : stored;

    /// <summary>The submitted number, or else the stored one.</summary>
    protected string? SubmittedOrStored(string name, int? stored) =>
        SubmittedOrStored(name, stored?.ToString(CultureInfo.InvariantCulture));

    /// <summary>
    /// A link that opens the phone's own messages. A Norwegian landline takes none, so the sender chooses a number
    /// then.
    /// </summary>
    protected static string SmsLink(string? telephone, string text)
    {
        var number = TelephoneNumber.ToDiallable(telephone ?? "") ?? "";
        var isLandline = number.Replace("+47", "", StringComparison.Ordinal) is [not ('4' or '9' or '+' or '0'), ..];
        return $"sms:{(isLandline ? "" : number)}?&body={Uri.EscapeDataString(text)}";
    }

    /// <summary>Formats a date and time.</summary>
    protected string FormatDayAndTime(DateTimeOffset at) =>
        NorwegianDates.FormatDateAndTime(at, At.Site.Words, At.Site.Now);

    /// <summary>Formats a deadline, with its hour unless it is the end of a day.</summary>
    protected string FormatDeadline(DateTimeOffset at) => NorwegianDates.FormatDeadline(at, At.Site.Words, At.Site.Now);

    /// <summary>Formats a date.</summary>
    protected string FormatLocalDay(DateTimeOffset at) => NorwegianDates.FormatDate(at, At.Words, At.Site.Now);
}

/// <summary>The base class of desk pages with a model.</summary>
/// <typeparam name="TModel">The type of the model.</typeparam>
public abstract class DeskPageOf<TModel> : DeskComponent
{
    [Parameter, EditorRequired]
    public required TModel Model { get; set; }
}
