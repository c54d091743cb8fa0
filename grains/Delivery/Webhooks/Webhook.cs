using System.Text.Json.Serialization;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Webhooks;

/// <summary>The state of a webhook.</summary>
internal sealed record Webhook
{
    /// <summary>
    /// The maximum for each organisation. Every webhook costs a row for each change, and faulty clients register a new
    /// one at every start.
    /// </summary>
    public const int MaxPerOrganisation = 100;

    public static Webhook None { get; } = new();

    public WebhookState State { get; init; }
    public OrganisationId? Organisation { get; init; }
    public WebhookSettings? Settings { get; init; }
    public string Source { get; init; } = "";

    /// <summary>The value from which the current secret is derived.</summary>
    public string SecretOf { get; init; } = "";

    /// <summary>The value from which the previous secret is derived.</summary>
    public string? FormerSecretOf { get; init; }

    /// <summary>Until when the previous secret is valid.</summary>
    public DateTimeOffset? FormerUntil { get; init; }

    public string? Reason { get; init; }
    public DateTimeOffset Registered { get; init; }

    /// <summary>True if it receives deliveries.</summary>
    [JsonIgnore]
    public bool IsActive => State == WebhookState.Active;

    /// <summary>Why the caller cannot see it; null if they can.</summary>
    public Refusal? CheckVisible(Caller by) =>
        State == WebhookState.Unknown || !MayRead(by, Organisation) ? WebhookRefusals.NotFound : null;

    /// <summary>Why the caller cannot edit it; null if they can.</summary>
    public Refusal? CheckEditor(Caller by) =>
        CheckVisible(by) ?? (MayEdit(by, Organisation) ? null : CommonRefusals.NotAnEditor);

    public static bool MayRead(Caller by, OrganisationId? organisation) =>
        organisation is { } id ? by.MayReadFor(id) : by.IsOperator;

    /// <param name="draft">The requested webhook.</param>
    /// <param name="secretOf">The value from which its secret is derived.</param>
    /// <param name="organisationExists">False if there is no such centre or member.</param>
    /// <param name="others">
    /// The number of the organisation's webhooks. Those registered concurrently may be missing.
    /// </param>
    public Decision<WebhookEvent> Register(
        Caller by,
        WebhookDraft draft,
        string secretOf,
        bool organisationExists,
        int others,
        DateTimeOffset now
    )
    {
        if (Settings is not null)
        {
            return CheckVisible(by) ?? WebhookRefusals.Exists;
        }

        if (!MayEdit(by, draft.Organisation))
        {
            var isOwnOrganisation = by.Organisation is not null && by.Organisation == draft.Organisation;
            return isOwnOrganisation ? CommonRefusals.NotAnEditor : WebhookRefusals.NotYours;
        }

        if (!organisationExists)
        {
            return WebhookRefusals.NoSuchOrganisation;
        }

        if (others >= MaxPerOrganisation)
        {
            return WebhookRefusals.TooMany;
        }

        WebhookSettings settings = new(draft.Address, draft.Types, draft.Selection);
        return CheckSettings(settings) is { } refusal
            ? refusal
            : new WebhookRegistered(draft.Organisation, NormaliseSettings(settings), draft.Source, secretOf, now);
    }

    public Decision<WebhookEvent> Change(Caller by, WebhookChange change)
    {
        if (CheckEditor(by) is { } accessRefusal)
        {
            return accessRefusal;
        }

        WebhookSettings requested = new(
            change.Address ?? Settings!.Address,
            change.Types ?? Settings!.Types,
            change.Selection ?? Settings!.Selection
        );
        if (CheckSettings(requested) is { } refusal)
        {
            return refusal;
        }

        var settings = NormaliseSettings(requested);
        WebhookEvent[] settingsEvents = settings == Settings ? [] : [new WebhookChanged(settings)];
        WebhookEvent[] stateEvents = (change.IsDisabled, State) switch
        {
            (true, WebhookState.Active) => [new WebhookDisabled(Code: null)],
            (false, WebhookState.Disabled) => [new WebhookEnabled()],
            _ => [],
        };
        ImmutableArray<WebhookEvent> events = [.. settingsEvents, .. stateEvents];
        return events.IsEmpty ? Decision.AlreadySo : events;
    }

    /// <summary>
    /// Replaces the secret. At most two are valid at a time. Without an overlap, as after a leak, only the new one is
    /// valid.
    /// </summary>
    public Decision<WebhookEvent> Rotate(Caller by, string secretOf, TimeSpan overlap, DateTimeOffset now) =>
        CheckEditor(by) switch
        {
            { } refusal => refusal,
            _ when overlap > TimeSpan.Zero && FormerUntil > now => WebhookRefusals.IsRotated,
            _ => new WebhookRotated(secretOf, now + overlap),
        };

    public Decision<WebhookEvent> Remove(Caller by) => CheckEditor(by) is { } refusal ? refusal : new WebhookRemoved();

    public Refusal? CheckCanReplay(Caller by) => CheckEditor(by) ?? (IsActive ? null : WebhookRefusals.Disabled);

    /// <summary>
    /// Disables the webhook automatically, because its server answered 410 Gone or has been unavailable for too long.
    /// </summary>
    public Decision<WebhookEvent> Disable(string code) => IsActive ? new WebhookDisabled(code) : Decision.AlreadySo;

    public Webhook With(WebhookEvent change) =>
        change switch
        {
            WebhookRegistered registered => this with
            {
                State = WebhookState.Active,
                Organisation = registered.Organisation,
                Settings = registered.Settings,
                Source = registered.Source,
                SecretOf = registered.SecretOf,
                Registered = registered.At,
            },
            WebhookChanged changed => this with { Settings = changed.Settings },
            WebhookRotated rotated => this with
            {
                SecretOf = rotated.SecretOf,
                FormerSecretOf = SecretOf,
                FormerUntil = rotated.Until,
            },
            WebhookDisabled disabled => this with { State = WebhookState.Disabled, Reason = disabled.Code },
            WebhookEnabled => this with { State = WebhookState.Active, Reason = null },
            WebhookRemoved => this with { State = WebhookState.Unknown, Reason = null },
            _ => this,
        };

    public WebhookView ToView(WebhookId id, long version, string? secret) =>
        new(
            Id: id,
            Version: version,
            Organisation: Organisation,
            Address: Settings!.Address,
            Types: Settings.Types,
            State: State,
            Reason: Reason,
            Registered: Registered,
            Secret: secret,
            BothUntil: FormerUntil
        )
        {
            Selection = Settings.Selection,
        };

    /// <summary>The values from which the currently valid secrets are derived, newest first.</summary>
    public IEnumerable<string> ValidSecretSeeds(DateTimeOffset now) =>
        FormerUntil > now ? [SecretOf, FormerSecretOf!] : [SecretOf];

    private static bool MayEdit(Caller by, OrganisationId? organisation) =>
        organisation is { } id ? by.MayEditFor(id) : by.IsOperator;

    private static WebhookSettings NormaliseSettings(WebhookSettings settings) =>
        new(
            new Uri(settings.Address).GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped),
            [.. settings.Types.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)],
            settings.Selection is "" ? null : settings.Selection
        );

    private static Refusal? CheckSettings(WebhookSettings settings)
    {
        if (
            !Uri.TryCreate(settings.Address, UriKind.Absolute, out var address)
            || address is not { Scheme: "http" or "https", Host.Length: > 0 }
        )
        {
            return WebhookRefusals.NotHttp;
        }

        if (address.UserInfo.Length > 0)
        {
            return WebhookRefusals.WithPassword;
        }

        if (!PublicAddresses.HasWebSchemeAndPort(address))
        {
            return WebhookRefusals.Port;
        }

        var error = string.IsNullOrEmpty(settings.Selection) ? null : SelectedList.Read(settings.Selection).Error;
        if (error is null)
        {
            return null;
        }

        return WebhookRefusals.Selection with
        {
            Detail = $"{error} {WebhookRefusals.Selection.Detail}",
        };
    }
}
