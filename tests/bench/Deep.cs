using System.Globalization;
using System.Text.Json;

namespace NetworkBackend.Bench;

/// <summary>
/// Follows the links to next pages of a list, and prints the URL after a number of pages, or of the last page.
/// </summary>
internal static class Deep
{
    public static async Task<int> Run(string address, string pages)
    {
        using SocketsHttpHandler handler = new();
        using HttpMessageInvoker client = new(handler);
        var url = new Uri(address);
        for (var left = int.Parse(pages, CultureInfo.InvariantCulture); left > 0; left--)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, url);
            using var answer = await client.SendAsync(request, CancellationToken.None);
            using var page = JsonDocument.Parse(await answer.Content.ReadAsStreamAsync());
            if (page.RootElement.GetProperty("next").GetString() is not { } next)
            {
                break;
            }

            url = new Uri(url, next);
        }

        Console.WriteLine(url);
        return 0;
    }
}
