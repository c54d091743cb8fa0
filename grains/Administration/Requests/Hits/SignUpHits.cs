using NetworkBackend.Activities;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in what participants wrote when they signed up, as far as the leader may read it.</summary>
internal static class SignUpHits
{
    public static async IAsyncEnumerable<TextHit> FindInSignUps(TextSearch search)
    {
        foreach (var place in await FindCandidates(search))
        {
            var grain = search.Grains.Activity(place.Activity);
            var activity = await grain.Get(search.By, search.Cancellation);
            var registration = await grain.GetRegistration(search.By, place.Id, search.Cancellation);
            if (!activity.Succeeded || !registration.Succeeded)
            {
                continue;
            }

            TextHit baseHit = new(TextHitKind.SignUp, place.Activity.Value, activity.Value.Profile.Title, Excerpts: [])
            {
                Registration = place.Id,
            };
            foreach (var hit in search.HitsIn(baseHit, new Passages(TextsIn(registration.Value.Details))))
            {
                yield return hit;
            }
        }
    }

    private static async Task<IEnumerable<RegistrationPlace>> FindCandidates(TextSearch search)
    {
        Statement query = new(
            $"""
            SELECT activity, {RegistrantRows.Columns} FROM registrant
            WHERE activity IN (SELECT l.activity FROM activity_label l WHERE l.kind = 'any.party' AND l.value = @p0)
              AND COALESCE(note, food, transport, phone) IS NOT NULL
            ORDER BY activity, registration
            """,
            [search.Organisation.Value]
        );
        var places = await search.ReadModel.Query(query, ReadIfMatching, search.Cancellation);
        return places.OfType<RegistrationPlace>();

        RegistrationPlace? ReadIfMatching(IRow row)
        {
            var registrant = RegistrantRows.Read(row);
            return TextsIn(registrant.Details).Any(search.Term.OccursIn)
                ? new RegistrationPlace(new ActivityId(row.Text("activity")), registrant.Registration)
                : null;
        }
    }

    private static IEnumerable<string> TextsIn(RegistrantDetails? details) =>
        SignUpText.ListIn(details).Select(it => it.Text);
}
