using System.Reflection;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Idempotency;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>An uploaded picture. The request body is the file, and the query has its description.</summary>
internal sealed record PictureUpload(
    Command? Command,
    OrganisationId Owner,
    PictureCaption Caption,
    ImmutableArray<PictureFile> Files,
    Problem? Problem
) : IBoundParameter, IEndpointParameterMetadataProvider
{
    /// <summary>
    /// The maximum size in bytes. Telephones only exceed it in modes with 50 million pixels or more; the desk makes
    /// those smaller first.
    /// </summary>
    public const int MaxBytes = 15 * 1024 * 1024;

    /// <summary>Long enough for the URL of the original.</summary>
    public const int MaxExternalIdLength = 2000;

    private const int MaxAltLength = PictureCaptionLimits.Alt;

    /// <summary>
    /// That of any file is first, because generated clients send the first one and know from it that the body is a
    /// file.
    /// </summary>
    private static readonly string[] mediaTypes =
    [
        "application/octet-stream",
        "image/jpeg",
        "image/png",
        "image/webp",
        "image/gif",
    ];

    private static readonly Problem noFile = new(
        422,
        "picture.no_file",
        "The request has no body. With curl, `--data-binary @picture.jpg` sends the file."
    );

    /// <summary>The id of the new picture. A repeated request gets the same id.</summary>
    public PictureId Made { get; private init; }

    public bool HasExternalId { get; private init; }

    public static async ValueTask<PictureUpload?> BindAsync(HttpContext http)
    {
        var request = http.Request;
        QueryReader query = new(http);
        var owner = query.ReadId<OrganisationId>("owner");
        var externalId = query.ReadText("externalId", MaxExternalIdLength);
        var caption = new PictureCaption(
            query.ReadText("alt", MaxAltLength, minLength: 0) ?? "",
            query.ReadInteger("focusX", 0) ?? 50,
            query.ReadInteger("focusY", 0) ?? 50
        );
        if (!IdempotencyKey.TryRead(request.Headers[IdempotencyKey.Header], out var key))
        {
            return FromProblem(GatewayProblems.IdempotencyKey);
        }

        var invalid = query.CombinedErrorsProblem ?? CheckParameters(owner, request.Query.ContainsKey("alt"), caption);
        if (invalid is not null)
        {
            return FromProblem(invalid);
        }

        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = MaxBytes;
        }

        var (bytes, problem) = await BodyReader.ReadBytes(
            request,
            HasPictureContentType,
            GatewayProblems.MediaType,
            MaxBytes
        );
        var refused = problem ?? (bytes.Length == 0 ? noFile : null);
        if (refused is not null)
        {
            return FromProblem(refused);
        }

        var path = request.Path.Value!;
        Command command = new(
            http.Caller(),
            CommandIds.Create(http.Caller(), request.Method, path, key),
            CommandIds.FingerprintRequest(request.Method, $"{path}{request.QueryString}", bytes),
            null
        );
        var grains = http.RequestServices.GetRequiredService<IGrainFactory>();
        PictureId id = new(
            externalId is null
                ? CommandIds.DeriveResourceId("pic", command.Id)
                : await grains.ExternalIds.GetDerivedId("pic", owner!.Value, externalId, http.RequestAborted)
        );

        // A mirror sends all its pictures every night, and encoding them would be most of the work.
        var isStored = externalId is not null && (await grains.Picture(id).Get(http.RequestAborted)).Succeeded;
        var (files, unreadable) = isStored
            ? ([], null)
            : await PictureEncoder.EncodeOneAtATime(bytes, http.RequestAborted);
        return new PictureUpload(command, owner!.Value, caption, files, unreadable)
        {
            Made = id,
            HasExternalId = externalId is not null,
        };
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Metadata.Add(new AcceptsMetadata(mediaTypes, typeof(Stream)));
        builder.DocumentRequiredQueryParameter("owner", "The centre that owns the picture.", typeof(OrganisationId));
        builder.DocumentRequiredQueryParameter(
            "alt",
            "The alternative text for people who cannot see the picture. Empty for a decorative picture.",
            maximum: MaxAltLength
        );
        builder.DocumentOptionalQueryParameter(
            "externalId",
            "Your own id for the picture, such as its URL, so that a repeat adds nothing.",
            maximum: MaxExternalIdLength
        );
        builder.DocumentOptionalQueryParameter(
            "focusX",
            "The horizontal position of the focal point, in percent from the left edge. Default: 50.",
            typeof(int),
            100,
            minimum: 0
        );
        builder.DocumentOptionalQueryParameter(
            "focusY",
            "The vertical position of the focal point, in percent from the top edge. Default: 50.",
            typeof(int),
            100,
            minimum: 0
        );
    }

    private static Problem? CheckParameters(OrganisationId? owner, bool hasAlt, PictureCaption caption)
    {
        List<KeyValuePair<string, ImmutableArray<string>>> errors = [];
        void Add(string name, string error) =>
            errors.Add(new KeyValuePair<string, ImmutableArray<string>>(name, [error]));
        if (owner is null)
        {
            Add("owner", "is required: the centre that owns the picture");
        }

        if (!hasAlt)
        {
            Add("alt", "is required: the alternative text, or empty for a decorative picture");
        }

        if (caption.FocusX is < 0 or > 100)
        {
            Add("focusX", "must be from 0 to 100");
        }

        if (caption.FocusY is < 0 or > 100)
        {
            Add("focusY", "must be from 0 to 100");
        }

        return errors.Count == 0 ? null : GatewayProblems.Query.WithErrors(errors);
    }

    private static bool HasPictureContentType(HttpRequest request) =>
        request.GetTypedHeaders().ContentType?.MediaType.Value is { } type
        && mediaTypes.Contains(type, StringComparer.OrdinalIgnoreCase);

    private static PictureUpload FromProblem(Problem problem) =>
        new(Command: null, default, new PictureCaption(""), Files: [], problem);
}
