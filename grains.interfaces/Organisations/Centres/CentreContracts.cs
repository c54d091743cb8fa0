using NetworkBackend.Activities;
using NetworkBackend.Changes;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Centres;

/// <summary>The type of centre.</summary>
public enum CentreKind
{
    /// <summary>A regional centre, a hub of the national network.</summary>
    Regional,

    Local,
}

/// <summary>The elected user board that governs a centre.</summary>
/// <param name="Seats">The number of members.</param>
/// <param name="TermEnds">The last day of its term.</param>
[GenerateSerializer, Immutable, Alias("board")]
public sealed partial record Board(
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string? Mandate,
    int? Seats,
    DateOnly? TermEnds
);

/// <summary>Public contact details of a centre, never of a person.</summary>
/// <param name="Telephone">Telephone number in display format, e.g. <c>62 50 97 55</c>.</param>
/// <param name="Email">E-mail address.</param>
/// <param name="Address">Visiting address, in one line.</param>
/// <param name="OpeningHours">Opening hours, in one line.</param>
[GenerateSerializer, Immutable, Alias("centre-contact")]
public sealed partial record CentreContact(
    [Text(40, ErasedBy.Redaction, Kind = TextKind.Telephone, Public = true)] string? Telephone = null,
    [Text(254, ErasedBy.Redaction, Kind = TextKind.Email, Public = true)] string? Email = null,
    [Text(300, ErasedBy.Redaction, Public = true)] string? Address = null,
    [Text(300, ErasedBy.Redaction, Public = true)] string? OpeningHours = null
)
{
    /// <summary>Empty contact details.</summary>
    public static CentreContact None { get; } = new();
}

/// <summary>
/// A new telephone number or address of a centre. Null keeps the current one, and an empty text removes it.
/// </summary>
/// <param name="Address">The visiting address.</param>
[GenerateSerializer, Immutable, Alias("contact-change")]
public sealed partial record ContactChange(string? Telephone = null, string? Address = null)
{
    /// <summary>No change.</summary>
    public static ContactChange None { get; } = new();
}

/// <summary>A centre's profile.</summary>
/// <param name="Kind">Regional or local.</param>
/// <param name="Summary">A description.</param>
/// <param name="Place">Its location.</param>
/// <param name="Region">The region that it serves.</param>
/// <param name="Site">The URL of its own website, http or https.</param>
/// <param name="Board">Its user board.</param>
/// <param name="Contact">
/// Contact details. In a change, null keeps the current ones and <see cref="CentreContact.None"/> removes them.
/// </param>
/// <param name="Picture">A picture. In a change, null keeps the current one and an empty id removes it.</param>
/// <param name="Language">
/// The language that the centre writes in, <c>nb</c> or <c>nn</c>. Null means <c>nb</c>; in a change, it keeps the
/// current one.
/// </param>
/// <param name="Logo">Its logo. In a change, null keeps the current one and an empty id removes it.</param>
[GenerateSerializer, Immutable, Alias("centre-profile")]
public sealed partial record CentreProfile(
    CentreKind Kind,
    [Text(200, ErasedBy.Redaction, Public = true, Searched = true)] string Name,
    [Text(4000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true, Searched = true)] string? Summary,
    [Text(200, ErasedBy.Redaction, Public = true, Searched = true)] string? Place,
    [Text(200, ErasedBy.Nothing, Public = true, Searched = true)] string? Region,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Url, Public = true)] string? Site,
    [Text(200, ErasedBy.Redaction, MaxItems = 100, Public = true, Searched = true)] ImmutableArray<string> Departments,
    [Text(200, ErasedBy.Redaction, MaxItems = 100, Public = true, Searched = true)] ImmutableArray<string> Values,
    Board? Board,
    CentreContact? Contact = null,
    PictureId? Picture = null,
    string? Language = null,
    PictureId? Logo = null
);

/// <summary>The end of a centre. It leaves every list, and its history stays.</summary>
/// <param name="At">When it was closed.</param>
/// <param name="Successor">The centre to go to instead.</param>
[GenerateSerializer, Immutable, Alias("centre-closing")]
public sealed partial record CentreClosing(DateTimeOffset At, OrganisationId? Successor);

/// <summary>A centre, as returned to callers.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="IsTermOver">True after the last day of its board's term, in Europe/Oslo.</param>
/// <param name="Closing">Its end; null while it exists.</param>
/// <param name="HasHours">
/// Only as pages show it (<see cref="ICentreQueries.GetForDisplay"/>): true if its page has opening hours for each day.
/// </param>
[GenerateSerializer, Immutable, Alias("centre-view")]
public sealed partial record CentreView(
    OrganisationId Id,
    long Version,
    CentreProfile Profile,
    bool IsTermOver,
    CentreClosing? Closing = null,
    bool HasHours = false
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("centre", "/v1/centres/{id}", "centre.changed", "centre.created", "hours.changed");
}

/// <summary>A notification for a centre, about a consultation, an activity, a source or a webhook.</summary>
/// <param name="Seq">The position in the global sequence of changes.</param>
/// <param name="Type">The event type, e.g. <c>response.reminder</c>.</param>
/// <param name="At">When it happened.</param>
/// <param name="Sections">The sections of the response that it concerns; empty for the whole response.</param>
/// <param name="Update">The update that was imported from the source; null if it concerns the source itself.</param>
[GenerateSerializer, Immutable, Alias("centre-notice")]
public sealed partial record CentreNotice(
    long Seq,
    string Type,
    ConsultationId? Consultation,
    ActivityId? Activity,
    DateTimeOffset At,
    ImmutableArray<int> Sections,
    SourceId? Source = null,
    UpdateId? Update = null,
    WebhookId? Webhook = null
);

/// <summary>A cursor in a centre's notifications.</summary>
/// <param name="Seq">As <see cref="CentreNotice.Seq"/>.</param>
/// <param name="Type">As <see cref="CentreNotice.Type"/>: one change can cause several notifications.</param>
[GenerateSerializer, Immutable, Alias("notice-cursor")]
public sealed partial record NoticeCursor(long Seq, string Type);
