using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>Whether a deletion reaches the other copies of the photo; null if the request does not say.</summary>
internal sealed record PictureDeletion(bool? Everywhere, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private const string Name = "everywhere";

    public static ValueTask<PictureDeletion?> BindAsync(HttpContext http)
    {
        QueryReader query = new(http);
        var given = query.ReadEnum<BooleanParameter>(Name);
        bool? everywhere = given is null ? null : given == BooleanParameter.True;
        return new(new PictureDeletion(everywhere, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            Name,
            "true erases all the owner's copies of the photo, and false only this picture.",
            typeof(BooleanParameter)
        );

    /// <summary>Adds the items that use a copy to the problem, as errors of the missing parameter.</summary>
    public static Problem AddUses(Problem problem, ImmutableArray<PhotoUse> uses)
    {
        var errors = uses.Where(it => it.IsCurrent).Select(it => $"is required, because {it.Item} uses a copy");
        return problem.WithErrors([KeyValuePair.Create(Name, errors.Distinct().ToImmutableArray())]);
    }

    /// <summary>With another <see cref="Everywhere"/>, the same idempotency key belongs to another request.</summary>
    public Command AddToFingerprint(Command command) =>
        command with
        {
            Fingerprint = $"{command.Fingerprint}{Everywhere}",
        };
}
