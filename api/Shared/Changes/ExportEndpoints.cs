using System.Security.Cryptography;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Changes;

namespace NetworkBackend.Api.Changes;

/// <summary>
/// Maps the endpoints of exports, which contain the resources that were public at one position. Nothing is stored: each
/// part is created on request (see <c>ExportQueries</c>).
/// </summary>
internal sealed class ExportEndpoints : IEndpoints
{
    private const string Path = "/v1/export";

    /// <summary>The maximum time to create a page of the list.</summary>
    private static readonly TimeSpan maxTimePerPage = TimeSpan.FromSeconds(1);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/export").InChapter(ChangeEndpoints.Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, ListParts).WithOperation(ChangeOperations.ListExportParts);
        group.MapMethods("/{type}", Endpoints.GetAndHeadMethods, DownloadPart)
            .WithOperation(ChangeOperations.GetExportPart).ProducesFile(ExportedLines.MediaType);
    }

    private static async Task<ApiResult<ExportResponse>> ListParts(
        Page page,
        HttpContext http,
        IGrainFactory grains,
        ExportLimiter limiter,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var epoch = await grains.Installation.GetEpoch(cancellation);
        var foundPlace = page.After is null
            ? new ExportPlace(
                epoch,
                await grains.ChangeQueries.GetLastPosition(cancellation),
                ExportedKind.All[0].Type,
                ""
            )
            : ExportPlace.Parse(page.After);
        if (foundPlace is not { } place || ExportedKind.Find(place.Type) is not { } kind)
        {
            return GatewayProblems.CursorInvalid;
        }

        if (place.Epoch != epoch)
        {
            return ChangeEndpoints.ResyncRequired;
        }

        using var turn = await limiter.AcquireSlot(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        var parts = ImmutableArray.CreateBuilder<ExportPartResponse>();
        var began = clock.GetTimestamp();
        while (
            kind is not null
            && (parts.Count == 0 || (parts.Count < page.Limit && clock.GetElapsedTime(began) < maxTimePerPage))
        )
        {
            var lines = await kind.Read(
                grains.ExportQueries,
                new ExportRange(place.Position, place.After.Length == 0 ? null : place.After, null),
                cancellation
            );
            if (lines.Count > 0)
            {
                var address = $"{Path}/{kind.Type}";
                var part = Cursor.Encode(
                    Page.CursorScopeOf(address, ""),
                    new ExportPart(epoch, place.Position, place.After, lines.Last!).ToString()
                );
                var hash = Convert.ToHexStringLower(SHA256.HashData(lines.Body));
                parts.Add(
                    new ExportPartResponse(
                        kind.Type,
                        $"{address}?cursor={part}",
                        lines.Count,
                        lines.Body.Length,
                        hash,
                        kind.Url,
                        kind.Related
                    )
                );
            }

            kind = lines.IsEnd ? ExportedKind.NextAfter(kind) : kind;
            place = place with { Type = kind?.Type ?? "", After = lines.IsEnd ? "" : lines.Last! };
        }

        var changes =
            $"/v1/changes?after={Cursor.Encode(Page.CursorScopeOf("/v1/changes", ""), ChangeFilter.FormatCursorKey(epoch, place.Position))}";
        return new ExportResponse(
            place.Position,
            changes,
            parts.ToImmutable(),
            kind is null ? null : page.NextPageUrl(place.ToString()),
            LeftOutResponse.All
        );
    }

    private static async Task<FileResult> DownloadPart(
        string type,
        ExportPartFilter filter,
        HttpContext http,
        IGrainFactory grains,
        ExportLimiter limiter,
        CancellationToken cancellation
    )
    {
        if (ExportedKind.Find(type) is not { } kind || filter.Part is not { } part)
        {
            return GatewayProblems.CursorInvalid;
        }

        if (part.Epoch != await grains.Installation.GetEpoch(cancellation))
        {
            return ChangeEndpoints.ResyncRequired;
        }

        using var turn = await limiter.AcquireSlot(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        var lines = await kind.Read(
            grains.ExportQueries,
            new ExportRange(part.Position, part.After.Length == 0 ? null : part.After, part.Until),
            cancellation
        );
        if (!lines.IsEnd)
        {
            return GatewayProblems.CursorInvalid; // such a cursor was never issued, because listed parts are never too large
        }

        return new FileResult(lines.Body, ExportedLines.MediaType, $"{type}.jsonl", EntityTag.Of(lines.Body));
    }
}
