namespace NetworkBackend.Pictures;

/// <summary>Finds the pictures that are copies of one <see cref="Photo"/>, and the items that have them.</summary>
internal static class PhotoCopies
{
    /// <summary>The photo of a picture; null if the picture is erased.</summary>
    public static async Task<Photo?> FindPhoto(IReadModel readModel, PictureId picture, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            $"SELECT owner, pixels FROM picture WHERE id = {picture.Value} AND pixels IS NOT NULL",
            row => new Photo(new OrganisationId(row.Text("owner")), row.Text("pixels")),
            cancellation
        );
        return found.FirstOrDefault();
    }

    public static async Task<CopiesOfPhoto> ListCopies(
        IReadModel readModel,
        Photo photo,
        CancellationToken cancellation
    )
    {
        var copies = await readModel.Query(
            $"""
            SELECT p.id AS id, (SELECT MAX(u.audience) FROM picture_use u WHERE u.picture = p.id) AS audience
            FROM picture p WHERE p.owner = {photo.Owner.Value} AND p.pixels = {photo.Pixels} ORDER BY p.id
            """,
            row => (Id: new PictureId(row.Text("id")), IsInUse: row.LongOrNull("audience") > 0),
            cancellation
        );
        var inUse = copies.Where(it => it.IsInUse).Select(it => it.Id);
        return new(photo, [.. copies.Select(it => it.Id)], [.. inUse]);
    }

    /// <summary>The items that have a copy, or had one. Only updates come with their titles.</summary>
    public static Task<ImmutableArray<PhotoUse>> ListUses(
        IReadModel readModel,
        Photo photo,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.kind AS kind, u.id AS id, MAX(u.audience) AS audience, (
              SELECT c.title FROM update_row r JOIN update_variant v ON v.update_id = r.id AND v.revision = r.revision
              JOIN content c ON c.stream = 'update/u:' || r.id AND c.hash = v.hash AND NOT c.redacted
              WHERE u.kind = 'update' AND r.id = u.id ORDER BY v.place LIMIT 1) AS title
            FROM picture p JOIN picture_use u ON u.picture = p.id
            WHERE p.owner = {photo.Owner.Value} AND p.pixels = {photo.Pixels} GROUP BY u.kind, u.id
            """,
            row => new PhotoUse(
                PlaceOf(row.Text("kind")),
                row.Text("id"),
                row.TextOrNull("title"),
                IsCurrent: (PictureAudience)row.Long("audience") != PictureAudience.Nobody
            ),
            cancellation
        );

    private static PhotoPlace PlaceOf(string kind) =>
        kind switch
        {
            "update" => PhotoPlace.Update,
            "activity" => PhotoPlace.Activity,
            "centre" => PhotoPlace.CentreProfile,
            _ when kind == Logos.UseKindOf("network") => PhotoPlace.NetworkLogo,
            _ => PhotoPlace.OrganisationLogo,
        };
}
