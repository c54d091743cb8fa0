using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.OpeningHours;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.OpeningHours;

/// <summary>A centre's door now.</summary>
/// <param name="Centre">The centre, as in <c>GET /v1/centres/{id}</c>.</param>
/// <param name="State">What the opening hours say about it.</param>
/// <param name="Opens">When it opens or opened today; null if it does not, or if nobody knows.</param>
/// <param name="Closes">When it closes or closed today.</param>
/// <param name="NextOpens">
/// When it opens next after today; null if that is unknown, or more than two weeks away.
/// </param>
/// <param name="ChangesAt">When this may change.</param>
/// <param name="Town">Where the centre is, such as <c>Hamar</c>; null if that is unknown.</param>
/// <param name="Address">The street address.</param>
/// <param name="Telephone">The telephone number.</param>
/// <param name="Kilometres">The distance from the place, as the crow flies; null without a place.</param>
/// <param name="Instead">
/// For a centre without a telephone number: the nearest one that has one and is open now; null if there is none.
/// </param>
/// <param name="CanWalkIn">
/// True if people can walk in now: by the opening hours, or because a public walk-in item is on in the house.
/// </param>
/// <param name="StepFree">Whether the entrance is step-free.</param>
internal sealed record DoorResponse(
    OrganisationId Centre,
    DoorState State,
    DateTimeOffset? Opens,
    DateTimeOffset? Closes,
    DateTimeOffset? NextOpens,
    DateTimeOffset ChangesAt,
    string? Town,
    string? Address,
    string? Telephone,
    int? Kilometres,
    OtherTelephoneResponse? Instead,
    bool CanWalkIn,
    StepFreeEntrance StepFree
)
{
    public static DoorResponse From(OpeningStatus door) =>
        new(
            door.Centre,
            door.State,
            door.Opening?.Opens,
            door.Opening?.Closes,
            door.Next?.Opens,
            door.ChangesAt,
            door.Town,
            door.Address,
            door.Telephone,
            door.Distance,
            door.Instead is { } other ? new(other.Centre, other.Telephone) : null,
            door.CanWalkIn,
            door.StepFree
        );
}

/// <summary>A centre that people can call.</summary>
internal sealed record OtherTelephoneResponse(OrganisationId Centre, string Telephone);

/// <summary>The doors of all centres.</summary>
/// <param name="Place">
/// The place from which they are sorted, with its county if others have that name; null without one.
/// </param>
/// <param name="Others">
/// Other places of that name, or with nearly the name that was typed, to ask which was meant.
/// </param>
/// <param name="Items">The doors: open ones first, or with a place the nearest first.</param>
/// <param name="Guessed">
/// True if the text does not name the place for certain, e.g. because it is misspelt or is a county. Tell people which
/// was taken.
/// </param>
/// <param name="Far">
/// True if every centre that takes visits is more than 60 km from the place. Offer telephone and video first.
/// </param>
/// <param name="Next">The URL of the next page; null on the last.</param>
internal sealed record DoorsResponse(
    string? Place,
    ImmutableArray<string> Others,
    ImmutableArray<DoorResponse> Items,
    bool Guessed,
    bool Far,
    string? Next
) : IPaged;

/// <summary>Which doors to list, and from where to look.</summary>
internal sealed record OpeningStatusFilter(Selection Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    /// <summary>More than the country has, because a request without a limit has always returned all.</summary>
    private const int MaxDoors = 2000;

    private static readonly SelectionRules rules = new("centre", "place");

    /// <summary>
    /// The time of the first page, and the last centre. Doors are sorted as they were then, so that none is skipped
    /// when one opens.
    /// </summary>
    public (DateTimeOffset Time, OrganisationId Id)? After =>
        TimeCursorKey.Parse<OrganisationId>(Page.After) is { Time.Year: > 2000 and < 9000 } key ? key : null;

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && After is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<OpeningStatusFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new OpeningStatusFilter(
                query.ReadSelection(rules),
                query.ReadPaginationParameters(usual: MaxDoors, maxLimit: MaxDoors)
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "place",
            "A town, city district, municipality, postcode or address in Norway, as people type it, e.g. Elverum. Sorts the centres by distance."
        );
        builder.DocumentSelectionAndEnableCache(new SelectionRules("centre"), dated: "");
        builder.DocumentPaginationParameters(MaxDoors, MaxDoors);
    }
}

internal sealed class OpeningStatusEndpoints : IEndpoints
{
    private static readonly Problem noSuchPlace = new(
        404,
        "doors.no_such_place",
        "No place in Norway has this name. Check the spelling, or send a postcode. Without `place`, all centres are listed."
    );

    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/doors")
            .InChapter(CentreEndpoints.Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, ListOpeningStatuses)
            .WithOperation(OpeningHoursOperations.ListDoors);

    private static async Task<ApiResult<DoorsResponse>> ListOpeningStatuses(
        OpeningStatusFilter filter,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var now = clock.GetUtcNow();
        var place = filter.Selection.Place;
        var centres = filter.Selection.Centres;
        var (nearby, doors) = await DoorsAt(now);
        if (place is not null && nearby is null)
        {
            return noSuchPlace;
        }

        if (filter.After is var (began, last))
        {
            var order = (await DoorsAt(began)).Doors.Select(it => it.Centre).ToList();
            doors = [.. order.Skip(order.IndexOf(last) + 1).Join(doors, it => it, it => it.Centre, (_, door) => door)];
        }

        var page = filter.Page.ToListResponse(
            doors.RemoveAll(it => !centres.IsEmpty && !centres.Contains(it.Centre)),
            it => TimeCursorKey.Format(filter.After?.Time ?? now, it.Centre.Value),
            DoorResponse.From
        );
        return new DoorsResponse(
            nearby?.Name,
            nearby?.Others ?? [],
            page.Items,
            nearby?.IsGuess ?? false,
            nearby?.IsFar ?? false,
            page.Next
        );

        async Task<(OpeningStatusesNearPlace? Near, ImmutableArray<OpeningStatus> Doors)> DoorsAt(DateTimeOffset time)
        {
            var foundDoors = place is null
                ? null
                : await grains.OpeningHoursQueries.ListNearPlace(place, time, cancellation);
            return (foundDoors, foundDoors?.Doors ?? await grains.OpeningHoursQueries.ListStatuses(time, cancellation));
        }
    }
}
