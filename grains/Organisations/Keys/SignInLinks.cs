namespace NetworkBackend.Keys;

/// <summary>
/// Of the sign-in links that are handed to a person for one organisation, only the newest works. An earlier one may
/// have gone to a wrong number.
/// </summary>
internal static class SignInLinks
{
    /// <summary>The links that still work, although a newer one exists.</summary>
    /// <remarks>
    /// The event log's order decides, and not which request asks. So a repeated request ends no later link, and of two
    /// concurrent ones exactly one stays.
    /// </remarks>
    /// <param name="issued">A key that was just issued.</param>
    public static async Task<IEnumerable<KeyId>> FindReplaced(
        IReadModel readModel,
        KeyRequest issued,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (!IsHandedOver(issued) || issued.Person is not { } person)
        {
            return [];
        }

        var keys = await readModel.Query(
            $"""
            SELECT k.id AS id, k.request AS request, k.revoked AS revoked, k.retires AS retires
            FROM key_row k JOIN journal j ON j.stream = 'key/k:' || k.id AND j.version = 1
            WHERE k.person = {person.Value} AND k.issued >= {now - ApiKey.MaxLinkLifetime} ORDER BY j.position
            """,
            row =>
                (
                    Id: new KeyId(row.Text("id")),
                    Request: JournalJson.Read<KeyRequest>(row.Text("request")),
                    Works: row.TimeOrNull("revoked") is null && KeyQueries.IsStillValid(row, now)
                ),
            cancellation
        );
        var links = keys.Where(it => IsHandedOver(it.Request) && it.Request.Organisation == issued.Organisation);
        return links.SkipLast(1).Where(it => it.Works).Select(it => it.Id);
    }

    /// <summary>
    /// False for a link to the person's own sign-in address. Anybody can request one, so it must end no other link.
    /// </summary>
    private static bool IsHandedOver(KeyRequest request) =>
        request is { Purpose: KeyPurpose.SignInLink, SignInAddress: null };
}
