namespace NetworkBackend.Api.Push;

/// <summary>Marks the simulated requests by which documents are rendered for subscribers.</summary>
internal static class Deliveries
{
    private static readonly object key = new();

    public static void MarkAsDelivery(this HttpContext http) => http.Items[key] = key;

    public static bool IsDelivery(this HttpContext http) => http.Items.ContainsKey(key);
}
