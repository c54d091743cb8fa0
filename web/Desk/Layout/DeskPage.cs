using System.Globalization;
using Microsoft.AspNetCore.Components;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Pasting;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>A page or form of the desk.</summary>
/// <param name="Name">Its name in the table of permissions.</param>
/// <param name="Method"><c>GET</c> for a page, <c>POST</c> for a form.</param>
/// <param name="Pattern">The route pattern. With <c>{organisation}</c>, it belongs to that organisation.</param>
/// <param name="Least">The minimum role; <see cref="Role.None"/> for everybody.</param>
/// <param name="Answer">Handles the request.</param>
internal sealed record DeskPage(string Name, string Method, string Pattern, Role Least, Func<DeskRequest, CancellationToken, Task<DeskResponse>> Answer)
{
    /// <summary>The name of the organisation in the route pattern.</summary>
    public const string OrganisationValue = "organisation";

    /// <summary>True if it requires a recent sign-in, because it shows participants or binds the organisation.</summary>
    public bool NeedsRecentSignIn { get; init; }

    /// <summary>Returns the texts that become public with the form, or null if none do: people are asked first whether they contain personal data.</summary>
    public Func<DeskRequest, CancellationToken, Task<PublicForm?>>? Publishes { get; init; }

    /// <summary>
    /// Handles the request instead while the database or a silo is unavailable; null to fail. Its context knows no organisations, so it is for operators only.
    /// </summary>
    public Func<DeskRequest, CancellationToken, Task<DeskResponse>>? InOutage { get; init; }

    /// <summary>True for a form with files, which are stored as they arrive.</summary>
    public bool TakesFiles { get; init; }

    /// <summary>True for a form that sends no text to save.</summary>
    public bool KeepsNothing { get; init; }

    /// <summary>True if the path has the secret code of a private link.</summary>
    public bool HasCode => Pattern.Contains("{kode}", StringComparison.Ordinal);

    /// <summary>True if it belongs to an organisation.</summary>
    public bool IsOfAnOrganisation => Pattern.Contains($"{{{OrganisationValue}}}", StringComparison.Ordinal);
}

/// <summary>The base class of the desk's pages and components.</summary>
public abstract class DeskComponent : ComponentBase
{
    /// <summary>The rendering context.</summary>
    [Parameter, EditorRequired]
    public required DeskContext At { get; set; }

    protected DeskWords Words => At.Words;

    /// <summary>Renders sanitised HTML without encoding it.</summary>
    protected static MarkupString Html(string safe) => new(safe);

    /// <summary>Renders a text as it looks, for editing. Stands right after the label of its field, and is hidden without a script.</summary>
    protected static MarkupString Editable(string? text) => new(EditedTexts.Begin + EditedTexts.Html(text) + EditedTexts.End);

    /// <summary>Returns the submitted value when a form is shown again after an error, else the stored one.</summary>
    protected string? Value(string name, string? stored = null) => At.Form.TryGetValue(name, out var typed) ? typed.ToString() : stored;

    /// <summary>The submitted number, or else the stored one.</summary>
    protected string? Value(string name, int? stored) => Value(name, stored?.ToString(CultureInfo.InvariantCulture));

    /// <summary>Returns whether a checkbox or radio button is selected: as submitted when a form is shown again, else as stored.</summary>
    /// <param name="with">A text field of the same form, which shows whether it was submitted: browsers omit unchecked boxes.</param>
    /// <param name="name">The name of the checkbox or radio button.</param>
    /// <param name="value">Its value.</param>
    /// <param name="stored">The stored state.</param>
    protected bool IsTicked(string with, string name, string value, bool stored = false) => At.Form.ContainsKey(with) ? At.Form[name].Contains(value) : stored;

    /// <summary>Formats a date and time.</summary>
    protected string DayAndTime(DateTimeOffset at) => NorwegianDates.DayAndTime(at, At.Site.Words, At.Site.Now);

    /// <summary>Formats a date.</summary>
    protected string Day(DateTimeOffset at) => NorwegianDates.Day(at, At.Site.Now);
}

/// <summary>The base class of desk pages with a model.</summary>
/// <typeparam name="TModel">The type of the model.</typeparam>
public abstract class DeskPageOf<TModel> : DeskComponent
{
    [Parameter, EditorRequired]
    public required TModel Model { get; set; }
}
