using System.Reflection;
using System.Text;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Idempotency;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Pictures;
using NetworkBackend.Files;

namespace NetworkBackend.Api.Files;

/// <summary>An uploaded file. The request body is the file, and the query has its name.</summary>
internal sealed record FileUpload(Command? Command, FileDraft? Draft, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    /// <summary>That of any file is first, because generated clients send the first one.</summary>
    private static readonly string[] mediaTypes =
    [
        "application/octet-stream",
        .. FileKind.All.Select(it => it.MediaType).Distinct(),
    ];

    private string? ExternalId { get; init; }

    /// <summary>The id of the new version. A repeated request gets the same id.</summary>
    public async Task<FileId> DeriveFileId(IGrainFactory grains, CancellationToken cancellation) =>
        new(
            ExternalId is null
                ? CommandIds.DeriveResourceId("fil", Command!.Id)
                : await grains.ExternalIds.GetDerivedId("fil", Draft!.Owner, ExternalId, cancellation)
        );

    public static async ValueTask<FileUpload?> BindAsync(HttpContext http)
    {
        var request = http.Request;
        QueryReader query = new(http);
        var owner = query.ReadId<OrganisationId>("owner");
        var replaces = query.ReadId<FileId>("replaces");
        var name = query.ReadText("name", FileIntake.LongestName);
        var externalId = query.ReadText("externalId", PictureUpload.MaxExternalIdLength);
        if (!IdempotencyKey.TryRead(request.Headers[IdempotencyKey.Header], out var key))
        {
            return FromProblem(GatewayProblems.IdempotencyKey);
        }

        var invalid = query.CombinedErrorsProblem
            ?? CheckRequiredParameters(owner, name)
            ?? CheckContentHeaders(request);
        if (invalid is not null)
        {
            return FromProblem(invalid);
        }

        if (!http.Caller().MayEditFor(owner!.Value))
        {
            return FromProblem(Explanations.ProblemForCode("file.not_editor"));
        }

        // One byte more, so that the file itself is refused and not its connection.
        await using StreamedBody body = new(http, FileIntake.Largest + 1);
        try
        {
            var intake = http.RequestServices.GetRequiredService<FileIntake>();
            var file = await intake.Receive(
                name!,
                (buffer, stop) => body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, stop),
                http.RequestAborted
            );
            if (file.Fault is { } fault)
            {
                return FromProblem(FileProblems.ProblemForFault(fault));
            }

            if (await body.ReacquireRequestSlot() is { } overloaded)
            {
                await intake.Discard(file.Parts!);
                return FromProblem(overloaded);
            }

            var path = request.Path.Value!;
            return new FileUpload(
                new Command(
                    http.Caller(),
                    CommandIds.Create(http.Caller(), request.Method, path, key),
                    CommandIds.FingerprintRequest(
                        request.Method,
                        $"{path}{request.QueryString}",
                        Encoding.ASCII.GetBytes(file.SentHash)
                    ),
                    null
                ),
                file.ToDraft(owner!.Value, replaces),
                null
            )
            {
                ExternalId = externalId,
            };
        }
        catch (OperationCanceledException) when (body.ReadProblem is { } problem)
        {
            return FromProblem(problem);
        }
        catch (BadHttpRequestException tooLarge) when (tooLarge.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return FromProblem(FileProblems.TooLarge);
        }
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Metadata.Add(new AcceptsMetadata(mediaTypes, typeof(Stream)));
        builder.DocumentRequiredQueryParameter("owner", "The centre that owns the file.", typeof(OrganisationId));
        builder.DocumentRequiredQueryParameter(
            "name",
            "The file name. Its ending says the type.",
            maximum: FileIntake.LongestName
        );
        builder.DocumentOptionalQueryParameter(
            "externalId",
            "Your own id for this version of the file, so that a repeat adds nothing.",
            maximum: PictureUpload.MaxExternalIdLength
        );
        builder.DocumentOptionalQueryParameter(
            "replaces",
            "The id of the version that this one replaces. The URL stays the same.",
            typeof(FileId)
        );
    }

    private static Problem? CheckRequiredParameters(OrganisationId? owner, string? name)
    {
        List<KeyValuePair<string, ImmutableArray<string>>> errors = [];
        if (owner is null)
        {
            errors.Add(
                new KeyValuePair<string, ImmutableArray<string>>(
                    "owner",
                    ["is required: the centre that owns the file"]
                )
            );
        }

        if (name is null)
        {
            errors.Add(
                new KeyValuePair<string, ImmutableArray<string>>(
                    "name",
                    ["is required: the file name, such as report.pdf"]
                )
            );
        }

        return errors.Count == 0 ? null : GatewayProblems.Query.WithErrors(errors);
    }

    private static FileUpload FromProblem(Problem problem) => new(Command: null, Draft: null, problem);

    private static Problem? CheckContentHeaders(HttpRequest request)
    {
        var coding = request.Headers.ContentEncoding;
        if (coding.Count > 0 && coding is not ["identity"])
        {
            return GatewayProblems.ContentEncoding;
        }

        return request.ContentLength > FileIntake.Largest ? FileProblems.TooLarge : null;
    }
}
