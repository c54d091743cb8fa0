namespace NetworkBackend.Changes;

/// <summary>The other paths whose content can appear, change or disappear with a change of a resource.</summary>
public static class RelatedUrls
{
    /// <summary>The paths for a type of resource, with <c>{id}</c> for its id.</summary>
    public static ImmutableArray<string> Templates(string resource) =>
        resource switch
        {
            "centre" => ["/v1/centres/{id}/hours"],
            "update" => ["/v1/updates/{id}/recommendations"],
            "consultation" => ["/v1/consultations/{id}/submission"],
            "proceedings" => ["/v1/activities/{id}/groupwork"],
            "evaluation" => ["/v1/activities/{id}/evaluation/results"],
            "activity" =>
            [
                "/v1/activities/{id}/minutes",
                .. Templates("proceedings"),
                "/v1/activities/{id}/evaluation",
                .. Templates("evaluation"),
            ],
            _ => [],
        };

    /// <summary>The paths for one resource.</summary>
    public static ImmutableArray<string> Of(string resource, string id) =>
        [.. Templates(resource).Select(it => it.Replace("{id}", id, StringComparison.Ordinal))];
}
