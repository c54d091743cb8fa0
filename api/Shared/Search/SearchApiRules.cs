using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Offerings;
using NetworkBackend.Api.Updates;

namespace NetworkBackend.Api.Search;

internal static class SearchApiRules
{
    public static ApiRule Language =>
        new(
            [SearchOperations.Search],
            """
            Unlike in feeds, `lang` omits items without a text in that language.
            """
        );

    public static ApiRule UnknownValues =>
        new(
            [
                SearchOperations.Search,
                UpdateOperations.ListUpdates,
                ActivityOperations.ListActivities,
                OfferingOperations.ListOfferings,
            ],
            """
            `/v1/updates`, `/v1/activities`, `/v1/offerings` and `/v1/search` answer an unknown centre or network with an
            empty list. `/v1/updates` and `/v1/search` also return an empty list if `topic` has just one value, and it is
            unknown.
            """
        );
}
