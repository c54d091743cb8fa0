using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Changes;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Api.OpeningHours;

internal sealed class HoursEndpoints : IEndpoints
{
    /// <summary>A type of its own only in exports. In the change log, hours are a part of their centre.</summary>
    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<ExportedHours>(11, new ChangedThing("hours", "/v1/centres/{id}/hours"), it =>
            HoursResponse.Of(it.Centre, it.Hours)
        );

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/centres").InChapter(CentreEndpoints.Chapter);
        group
            .MapMethods("/{id}/hours", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(OpeningHoursOperations.GetHours);
        group.MapPut("/{id}/hours", Put).WithOperation(OpeningHoursOperations.PutHours);
        group.MapPatch("/{id}/hours", Patch).WithOperation(OpeningHoursOperations.PatchHours);
        group.MapPost("/{id}/hours/check", ConfirmHoursStillCorrect).WithOperation(OpeningHoursOperations.CheckHours);
    }

    private static async Task<ApiResult<HoursResponse>> Get(
        OrganisationId id,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Hours(id).Get(cancellation)).ToResult(it => HoursResponse.Of(id, it));

    private static async Task<ApiResult<HoursResponse>> Put(
        OrganisationId id,
        Write<HoursRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (WeeklyErrors.CheckDaysExist(write.Body.DateValuesByJsonPath()) is { } problem)
        {
            return problem;
        }

        Refusal? refusal = null;
        var answer = await write.CreateOrReplace(
            $"/v1/centres/{id}/hours",
            () => grains.Hours(id).Get(cancellation),
            async () =>
            {
                var outcome = await grains.Hours(id).SaveHours(write.Command, write.Body.ToHours(), cancellation);
                refusal = outcome.Refusal;
                return outcome;
            },
            it => HoursResponse.Of(id, it)
        );
        return answer with { Problem = answer.Problem.WithFieldNamedByRefusal(refusal) };
    }

    private static Task<ApiResult<HoursResponse>> Patch(
        OrganisationId id,
        Write<HoursPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        return MergePatches.ApplyAsPut<HoursView, HoursRequest, HoursResponse>(
            write.Command,
            () => grains.Hours(id).Get(cancellation),
            it => HoursResponse.Of(id, it),
            Save
        );

        async Task<ApiResult<HoursResponse>> Save(Command command, HoursRequest current)
        {
            var body = write.Body.ApplyTo(current) with { Checked = write.Body.Checked };
            if (WeeklyErrors.CheckDaysExist(body.DateValuesByJsonPath()) is { } problem)
            {
                return problem;
            }

            var hours = body.ToHours() with
            {
                Address = write.Body.Address?.Trim(),
                Telephone = write.Body.Telephone?.Trim(),
            };
            var outcome = await grains.Hours(id).SaveHours(command, hours, cancellation);
            var answer = outcome.ToResult(it => HoursResponse.Of(id, it));
            return answer with { Problem = answer.Problem.WithFieldNamedByRefusal(outcome.Refusal) };
        }
    }

    private static async Task<ApiResult<HoursResponse>> ConfirmHoursStillCorrect(
        OrganisationId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Hours(id).ConfirmUpToDate(write.Command, cancellation)).ToResult(it => HoursResponse.Of(id, it));
}
