using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.WebSub;

/// <summary>
/// A request to the hub, as a form (WebSub, section 5.1). Unknown fields are ignored, as the standard requires.
/// </summary>
/// <param name="Topic">The URL of the feed document.</param>
/// <param name="Callback">The subscriber's callback URL.</param>
/// <param name="Subscribes">True to subscribe, false to unsubscribe.</param>
/// <param name="Lease">The requested duration; null for the default.</param>
/// <param name="Secret">The secret for signatures; null for none.</param>
internal sealed record HubForm(string Topic, string Callback, bool Subscribes, TimeSpan? Lease, string? Secret)
    : IBoundParameter
{
    public const string MediaType = "application/x-www-form-urlencoded";
    private const int MaxAddressLength = 2000;
    private const int SecretEnds = 200;

    public Problem? Problem { get; private init; }

    private static Problem NotAForm { get; } =
        new(415, "hub.media_type", "Send the subscription as a form: `application/x-www-form-urlencoded`.");

    private static Problem UnknownMode { get; } =
        new(
            422,
            "hub.mode_unknown",
            "`hub.mode` must be `subscribe` or `unsubscribe`, and sent once. This hub needs no notifications about its own feeds."
        );

    private static Problem CallbackRefused { get; } =
        new(
            422,
            "hub.callback_refused",
            "`hub.callback` must be a public http or https URL on port 80, 443 or from 1024, with at most 2000 characters. "
                + "It must not have a user name or a fragment."
        );

    private static Problem InvalidLease { get; } =
        new(
            422,
            "hub.lease_invalid",
            "`hub.lease_seconds` must be a whole number from 1. The server limits it to between five minutes and 30 days, and sends the result to the callback."
        );

    private static Problem SecretTooLong { get; } =
        new(422, "hub.secret_too_long", "`hub.secret` must have fewer than 200 bytes.");

    public static async ValueTask<HubForm?> BindAsync(HttpContext http)
    {
        var (bytes, problem) = await BodyReader.ReadBytes(http.Request, HasFormContentType, NotAForm);
        return problem is null ? Parse(QueryHelpers.ParseQuery(Encoding.UTF8.GetString(bytes))) : FromProblem(problem);
    }

    /// <summary>Omits all values, because the form can contain a secret.</summary>
    public override string ToString() => nameof(HubForm);

    private static HubForm Parse(Dictionary<string, StringValues> form)
    {
        var mode = SingleValueOf(form, "hub.mode");
        var topic = SingleValueOf(form, "hub.topic");
        var callback = SingleValueOf(form, "hub.callback");
        var lease = SingleValueOf(form, "hub.lease_seconds");
        var secret = SingleValueOf(form, "hub.secret");
        if (mode is not ("subscribe" or "unsubscribe"))
        {
            return FromProblem(UnknownMode);
        }

        if (topic is null || topic.Length > MaxAddressLength)
        {
            return FromProblem(Topics.UnknownTopic);
        }

        if (callback is null || !IsValidUrl(callback))
        {
            return FromProblem(CallbackRefused);
        }

        var subscribes = mode == "subscribe";
        long seconds = 0;
        if (subscribes && lease is not null)
        {
            var isNumber = long.TryParse(lease, NumberStyles.None, CultureInfo.InvariantCulture, out seconds);
            if (!isNumber || seconds == 0)
            {
                return FromProblem(InvalidLease);
            }
        }

        if (secret is not null && Encoding.UTF8.GetByteCount(secret) >= SecretEnds)
        {
            return FromProblem(SecretTooLong);
        }

        TimeSpan? duration = lease is null ? null : TimeSpan.FromSeconds(Math.Min(seconds, int.MaxValue));
        return new(topic, callback, subscribes, duration, secret);
    }

    private static HubForm FromProblem(Problem problem) =>
        new("", "", Subscribes: false, Lease: null, Secret: null) { Problem = problem };

    /// <summary>The value of a field. Empty and repeated fields count as missing.</summary>
    private static string? SingleValueOf(Dictionary<string, StringValues> form, string name) =>
        form.TryGetValue(name, out var values) && values is [{ Length: > 0 } one] ? one : null;

    private static bool IsValidUrl(string text) =>
        text.Length <= MaxAddressLength
        && !text.Any(it => it <= ' ' || it > '~')
        && Uri.TryCreate(text, UriKind.Absolute, out var address)
        && address
            is {
                Scheme: "http" or "https",
                Host.Length: > 0,
                UserInfo.Length: 0,
                Fragment.Length: 0,
                Port: 80 or 443 or >= 1024
            };

    private static bool HasFormContentType(HttpRequest request) =>
        Microsoft.Net.Http.Headers.MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        && type.MediaType.Equals(MediaType, StringComparison.OrdinalIgnoreCase);
}
