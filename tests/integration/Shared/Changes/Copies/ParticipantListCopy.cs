using System.Text.Json;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Changes.Copies;

/// <summary>A list of participants that is kept by webhooks alone, with the manual's rule.</summary>
internal sealed class ParticipantListCopy(RegistrationSubscriber program)
{
    /// <summary>These follow from other rows or from the activity, so no event of the row reports them.</summary>
    private static readonly string[] derivedFields = ["place", "signedUpAgain", "activityState", "detailsUntil"];

    private readonly Dictionary<string, string> _rows = [];

    public async Task RefreshAndCompare(string activity)
    {
        foreach (var (url, isDeleted) in await program.TakeEvents())
        {
            _rows.Remove(url);
            var row = isDeleted ? null : await program.Key.Get(url).IsStatus(200);
            if (row is not null && !IsErased(row.Json))
            {
                _rows[url] = OwnFieldsOf(row.Json);
            }
        }

        var original = await program.Key.Get($"{activity}/registrations?limit=100").IsStatus(200);
        Assert.Equal(original.Items.Where(it => !IsErased(it)).Select(OwnFieldsOf).Order(), _rows.Values.Order());
    }

    private static bool IsErased(JsonElement row) => row.TryGetProperty("erased", out _);

    private static string OwnFieldsOf(JsonElement row) =>
        string.Join(' ', row.EnumerateObject().Where(it => !derivedFields.Contains(it.Name)));
}
