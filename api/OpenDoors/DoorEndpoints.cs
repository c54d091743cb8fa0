using System.Collections.Immutable;
using System.Reflection;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Api.OpenDoors;

/// <summary>A centre's door now.</summary>
/// <param name="Centre">The centre.</param>
/// <param name="State">What to say about it.</param>
/// <param name="Opens">When it opens or opened today; null if it does not, or if nobody knows.</param>
/// <param name="Closes">When it closes or closed today.</param>
/// <param name="NextOpens">When it opens next after today; null if that is unknown, or more than two weeks away.</param>
/// <param name="ChangesAt">When this may change.</param>
/// <param name="Town">The town.</param>
/// <param name="Address">The street address.</param>
/// <param name="Telephone">The telephone number.</param>
/// <param name="Kilometres">The distance from the place, as the crow flies; null without a place.</param>
/// <param name="Instead">For a centre without a telephone number: the nearest one that has one and is open now; null if there is none.</param>
internal sealed record DoorResponse(
    OrganisationId Centre, DoorState State, DateTimeOffset? Opens, DateTimeOffset? Closes, DateTimeOffset? NextOpens, DateTimeOffset ChangesAt, string? Town,
    string? Address, string? Telephone, int? Kilometres, OtherTelephoneResponse? Instead)
{
    public static DoorResponse From(Door door) => new(
        door.Centre, door.State, door.Opening?.Opens, door.Opening?.Closes, door.Next?.Opens, door.ChangesAt, door.Town, door.Address,
        door.Telephone, door.Distance, door.Instead is { } other ? new(other.Centre, other.Telephone) : null);
}

/// <summary>A centre that people can call.</summary>
internal sealed record OtherTelephoneResponse(OrganisationId Centre, string Telephone);

/// <summary>The doors of all centres.</summary>
/// <param name="Place">The place from which they are sorted, with its county if others have that name; null without one.</param>
/// <param name="Others">Other places of that name, or with nearly the name that was typed, to ask which was meant.</param>
/// <param name="Items">The doors: open ones first, or with a place the nearest first.</param>
/// <param name="Guessed">True if the text does not name the place for certain, e.g. because it is misspelt or is a county. Tell people which was taken.</param>
/// <param name="Far">True if every centre that takes visits is more than 60 km from the place. Offer telephone and video first.</param>
internal sealed record DoorsResponse(string? Place, ImmutableArray<string> Others, ImmutableArray<DoorResponse> Items, bool Guessed, bool Far);

/// <summary>From where to look.</summary>
internal sealed record DoorFilter(string? Place, Problem? Problem) : IBound, Microsoft.AspNetCore.Http.Metadata.IEndpointParameterMetadataProvider
{
    public static ValueTask<DoorFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var place = query.Text("place");
        return new(new DoorFilter(place, query.Problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.Takes(
            "place", "A town, city district, municipality, postcode or address in Norway, as people type it, e.g. Elverum. Sorts the centres by distance.");
}

internal sealed class DoorEndpoints : IEndpoints
{
    private static readonly Problem noSuchPlace = new(
        404, "doors.no_such_place", "No place in Norway has this name. Check the spelling, or send a postcode. Without `place`, all centres are listed.");

    public static void Map(ApiRoutes routes) =>
        routes.V1.MapGroup("/doors").Under(CentreEndpoints.Chapter).MapMethods("", Endpoints.Read, List).Is(OpenDoorsOperations.ListDoors);

    private static async Task<ApiResult<DoorsResponse>> List(DoorFilter filter, IGrainFactory grains, TimeProvider clock, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (filter.Place is null)
        {
            return new DoorsResponse(null, [], [.. (await grains.DoorQueries.Now(now, cancellation)).Select(DoorResponse.From)], Guessed: false, Far: false);
        }

        return await grains.DoorQueries.Near(filter.Place, now, cancellation) is { } near
            ? new DoorsResponse(near.Name, near.Others, [.. near.Doors.Select(DoorResponse.From)], near.IsGuess, near.IsFar) : noSuchPlace;
    }
}
