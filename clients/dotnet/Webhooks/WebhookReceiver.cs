using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using StandardWebhooks;
using StandardWebhooks.Diagnostics;

namespace NetworkBackend.ApiClient;

/// <summary>Verifies deliveries with the Standard Webhooks library.</summary>
public static partial class WebhookReceiver
{
    /// <summary>Deliveries have about 1 KiB, and anybody can send to a receiver.</summary>
    private const int MaxBodyBytes = 64 * 1024;

    /// <summary>Returns the event of a delivery, from its raw body.</summary>
    /// <exception cref="WebhookVerificationException">The signature is wrong, or older than five minutes.</exception>
    public static WebhookEvent Verify(string secret, string body, IHeaderDictionary headers)
    {
        StandardWebhook verifier = new(Checked(secret), WebhookConfigurationOptions.StandardWebhooks);
        HeaderDictionary single = new()
        {
            ["webhook-id"] = headers["webhook-id"],
            ["webhook-timestamp"] = headers["webhook-timestamp"],
        };
        WebhookVerificationException failure = new("The request has no signature.");

        // One by one: the library matches only the first of several, which a rotated secret brings, and crashes on an
        // empty one.
        foreach (
            var signature in headers["webhook-signature"].ToString().Split(' ').Where(it => Signature().IsMatch(it))
        )
        {
            single["webhook-signature"] = signature;
            try
            {
                verifier.Verify(body, single);
                return JsonSerializer.Deserialize<WebhookEvent>(body, ApiObject.JsonOptions)!;
            }
            catch (WebhookVerificationException mismatch)
            {
                failure = mismatch;
            }
        }

        throw failure;
    }

    /// <summary>
    /// Receives deliveries at a path. It answers 400 to what is not signed, 204 when <paramref name="handle"/> has
    /// finished, and 500 if that throws, so that the server tries again.
    /// </summary>
    public static IEndpointConventionBuilder MapWebhook(
        this IEndpointRouteBuilder endpoints,
        string pattern,
        string? secret,
        Func<WebhookEvent, Task> handle
    )
    {
        var valid = Checked(secret);
        return endpoints.MapPost(pattern, async http =>
        {
            if (await ReadAsync(http, valid).ConfigureAwait(false) is not { } delivery)
            {
                http.Response.StatusCode = StatusCodes.Status400BadRequest;
                return;
            }

            await handle(delivery).ConfigureAwait(false);
            http.Response.StatusCode = StatusCodes.Status204NoContent;
        });
    }

    private static async Task<WebhookEvent?> ReadAsync(HttpContext http, string secret)
    {
        var body = new byte[MaxBodyBytes + 1];
        var length = await http
            .Request.Body.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, http.RequestAborted)
            .ConfigureAwait(false);
        try
        {
            return length > MaxBodyBytes
                ? null
                : Verify(secret, Encoding.UTF8.GetString(body, 0, length), http.Request.Headers);
        }
        catch (WebhookVerificationException)
        {
            return null;
        }
    }

    private static string Checked(string? secret) =>
        secret?.StartsWith("whsec_", StringComparison.Ordinal) == true
            ? secret
            : throw new ArgumentException("Pass the webhook's secret, which begins with whsec_.", nameof(secret));

    [GeneratedRegex("^v1,[A-Za-z0-9+/]{43}=$")]
    private static partial Regex Signature();
}
