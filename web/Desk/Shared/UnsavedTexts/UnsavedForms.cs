using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>Keeps what people type into the desk's forms until it is saved.</summary>
internal sealed class UnsavedForms(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The query parameter with the number of the text to open.</summary>
    public const string TextParameter = "ulagret";

    /// <summary>The button that keeps a text for later, and opens its form with what is stored.</summary>
    public const string Aside = "til-side";

    private const int MaxLength = 2_000_000;

    /// <summary>
    /// The version of a text that was sent with its form. Whatever is typed into the page afterwards has a higher one.
    /// </summary>
    private const long AsSent = 1;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages => [.. DeclareDeskPages("", DeskLinks.Routes, Role.Reader), .. DeclareDeskPages("Everywhere", DeskLinks.ForOperator, Role.Operator)];

    private DeskPage[] DeclareDeskPages(string where, DeskLinks links, Role minRole) =>
        [
            new($"keepText{where}", "POST", links.AutosaveText, minRole, AutosaveOrPutAside)
            {
                SkipsKeepingUnsavedText = true,
            },
            new($"discardText{where}", "POST", links.DiscardText, minRole, DiscardRestoreOrErase)
            {
                SkipsKeepingUnsavedText = true,
                AllowedButtonValues = UnsavedTextButtons.All,
            },
        ];

    /// <summary>The address of the page with a text in its form.</summary>
    public static string UrlToContinueText(UnsavedText text) => $"{text.Page}?{TextParameter}={text.Of.Number}";

    /// <summary>
    /// The request with a form's unsaved text as its fields, for pages whose inputs depend on what was typed.
    /// </summary>
    public static async Task<DeskRequest> WithUnsavedText(DeskRequest request, string key) =>
        await request.Context.UnsavedFormTexts.ReadUnsavedText(key) is not { } text
            ? request
            : request.WithFields(
                text.Fields.Where(FormOrigin.IsChanged).Select(it => (it.Name, new StringValues([.. it.Values])))
            );

    /// <summary>
    /// Opens a page with the caller's unsaved text in its forms. A text whose form is gone gets a page of its own.
    /// </summary>
    public async Task<DeskResponse> OpenWithUnsavedText(
        DeskRequest request,
        DeskHandler handler,
        CancellationToken cancellation
    )
    {
        if (!CanKeepUnsavedTexts(request))
        {
            return await handler(request, cancellation);
        }

        var allTexts = await grains.UnsavedTexts.List(request.By, request.Context.Organisation, cancellation);
        var wantedTexts = allTexts.RemoveAll(it => it.IsInBin || it.Of.Number != request.Query[TextParameter]);
        var shownTexts = wantedTexts.AddRange(allTexts.Where(it => !it.IsInBin && !it.IsOlderThanFinished));
        PageForms forms = new()
        {
            RequestPath = request.Path,
            ReopenPagePath = request.Path,
            UnsavedTextSummaries = allTexts,
            ReadUnsavedText = key => Read(shownTexts.FirstOrDefault(it => it.Of.Form == key)),
        };
        request = request with { Context = request.Context with { UnsavedFormTexts = forms, Path = request.Path } };
        var response = await handler(request, cancellation);
        return await Read(wantedTexts.FirstOrDefault(it => !forms.RenderedFormKeys.Contains(it.Of.Form))) is { } lost
            ? await renderer.RenderDeskPage<UnsavedTextPage>(request.Context, lost)
            : response;

        async Task<UnsavedText?> Read(UnsavedText? text) =>
            text is null
                ? null
                : await grains.UnsavedTexts.GetText(request.By, request.Context.Organisation, text.Of, cancellation);
    }

    /// <summary>Opens the page of a submitted form again, with its text.</summary>
    public async Task<DeskResponse> ReopenSubmittedForm(
        DeskRequest request,
        DeskHandler handler,
        CancellationToken cancellation
    )
    {
        await StoreUnsavedText(request, cancellation);
        return await OpenWithUnsavedText(
            request with
            {
                Path = FormOrigin.FromRequest(request)?.PagePath ?? request.Path,
                Query = new QueryCollection(
                    new Dictionary<string, StringValues> { [TextParameter] = ReadFormNonce(request) }
                ),
                Context = request.Context with { SubmittedFields = FormCollection.Empty },
            },
            handler,
            cancellation
        );
    }

    /// <summary>
    /// Prepares a submitted form for being shown again. Its files have arrived, so they need not be chosen again.
    /// </summary>
    /// <param name="isPage">True if its path is also that of a page.</param>
    public static DeskRequest PrepareSubmittedForm(DeskRequest request, bool isPage)
    {
        var origin = FormOrigin.FromRequest(request);
        PageForms forms = new()
        {
            RequestPath = request.Path,
            ReopenPagePath = origin?.PagePath ?? (isPage ? request.Path : null),
            SubmittedOrigin = origin,
        };
        return (request with { Context = request.Context with { UnsavedFormTexts = forms } }).WithFields(
            (FormOrigin.ChosenFiles, default)
        );
    }

    /// <summary>Follows a submitted form: forgets what is saved now, and keeps the text in all other cases.</summary>
    public async Task KeepOrForgetText(DeskRequest request, DeskResponse response, CancellationToken cancellation)
    {
        if (!CanKeepUnsavedTexts(request) || ReadFormNonce(request) is not { } number)
        {
            return;
        }

        var origin = request.Context.UnsavedFormTexts.SubmittedOrigin;
        if (response.ClearsUnsavedText)
        {
            await ForgetSavedTexts(request, origin, number, cancellation);
        }
        else if (origin is not null && request.Context.UnsavedFormTexts.RenderedFormKeys.Contains(origin.FormKey))
        {
            // The page that follows has the text too, under a number of its own.
            await StoreUnsavedText(request, origin, request.Context.FormNonce, AsSent, cancellation);
            await grains.UnsavedTexts.DeleteText(
                request.By,
                request.Context.Organisation,
                new TypedForm(origin.FormKey, number),
                null,
                EndOfText.Moved,
                cancellation
            );
        }
        else
        {
            await StoreUnsavedText(request, cancellation);
        }
    }

    /// <summary>Keeps the text of a submitted form that was not saved.</summary>
    public Task StoreUnsavedText(DeskRequest request, CancellationToken cancellation) =>
        CanKeepUnsavedTexts(request)
        && FormOrigin.FromRequest(request) is { } origin
        && ReadFormNonce(request) is { } number
            ? StoreUnsavedText(request, origin, number, long.MaxValue, cancellation)
            : Task.CompletedTask;

    private Task<DeskResponse> AutosaveOrPutAside(DeskRequest request, CancellationToken cancellation) =>
        request.HasField(Aside) ? KeepDraftAndShowStored(request, cancellation) : Autosave(request, cancellation);

    /// <summary>Opens the page of a form with what is stored. The text that was typed is offered above it.</summary>
    private async Task<DeskResponse> KeepDraftAndShowStored(DeskRequest request, CancellationToken cancellation)
    {
        if (FormOrigin.FromRequest(request) is not { } origin)
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        await StoreUnsavedText(request, cancellation);

        // Forms show only texts that are newer than the last one that was finished.
        TypedForm later = new(origin.FormKey, request.Context.FormNonce);
        await grains.UnsavedTexts.DeleteText(
            request.By,
            request.Context.Organisation,
            later,
            continued: null,
            EndOfText.Saved,
            cancellation
        );
        return DeskResponse.Redirect(origin.PagePath);
    }

    /// <summary>
    /// Keeps what the browser sends while somebody types. The answer is <c>ulagret</c> if it is kept now, and not
    /// finished.
    /// </summary>
    private async Task<DeskResponse> Autosave(DeskRequest request, CancellationToken cancellation)
    {
        var isKept =
            FormOrigin.FromRequest(request) is { } origin
            && ReadFormNonce(request) is { } number
            && long.TryParse(request.Query["tur"], NumberStyles.None, CultureInfo.InvariantCulture, out var turn)
            && await StoreUnsavedText(request, origin, number, AsSent + turn, cancellation);
        return new() { PageContent = isKept ? "ulagret" : "ferdig", MediaType = "text/plain; charset=utf-8" };
    }

    /// <summary>Moves a text to the bin, brings it back, or erases it.</summary>
    private async Task<DeskResponse> DiscardRestoreOrErase(DeskRequest request, CancellationToken cancellation)
    {
        var texts = grains.UnsavedTexts;
        var by = request.By;
        var organisation = request.Context.Organisation;
        TypedForm text = new(request.ReadLine("skjema", 500), request.ReadLine("nummer", 100));
        var page = FormOrigin.IsOwnDeskPath(request.ReadText("side"), request.Context)
            ? request.ReadText("side")
            : request.Context.HomePath;
        switch (request.PressedButton)
        {
            case UnsavedTextButtons.Restore:
                return DeskResponse.Redirect(
                    await texts.RestoreText(by, organisation, text, cancellation) is { } back
                        ? UrlToContinueText(back)
                        : page
                );
            case UnsavedTextButtons.Erase:
                await texts.DeleteText(by, organisation, text, continued: null, EndOfText.Discarded, cancellation);
                return DeskResponse.Redirect(page, SharedMessages.UnsavedTextErased);
            default:
                await texts.MoveTextToBin(
                    by,
                    organisation,
                    text,
                    request.ReadLineOrNull("fortsatt", 100),
                    cancellation
                );
                return DeskResponse.Redirect(page, SharedMessages.Discarded);
        }
    }

    /// <summary>
    /// Forgets the text of a form that was saved, and other texts of its page that the form contains: a form can repeat
    /// the fields of the one before it.
    /// </summary>
    private async Task ForgetSavedTexts(
        DeskRequest request,
        FormOrigin? origin,
        string number,
        CancellationToken cancellation
    )
    {
        if (origin is not null)
        {
            await grains.UnsavedTexts.DeleteText(
                request.By,
                request.Context.Organisation,
                new TypedForm(origin.FormKey, number),
                origin.ContinuedUnsavedText,
                EndOfText.Saved,
                cancellation
            );
        }

        foreach (
            var other in (await grains.UnsavedTexts.List(request.By, request.Context.Organisation, cancellation)).Where(
                text => text.Of.Number == number
            )
        )
        {
            var text = await grains.UnsavedTexts.GetText(
                request.By,
                request.Context.Organisation,
                other.Of,
                cancellation
            );
            if (
                text?.Fields.Where(FormOrigin.IsChanged)
                    .All(field =>
                        Digests.HashInputValues(field.Values)
                        == Digests.HashInputValues(request.SubmittedFields[field.Name])
                    ) == true
            )
            {
                await grains.UnsavedTexts.DeleteText(
                    request.By,
                    request.Context.Organisation,
                    other.Of,
                    null,
                    EndOfText.Saved,
                    cancellation
                );
            }
        }
    }

    private async Task<bool> StoreUnsavedText(
        DeskRequest request,
        FormOrigin origin,
        string number,
        long version,
        CancellationToken cancellation
    )
    {
        var typedFields = origin.ReadTypedFields(request.SubmittedFields);
        var isChanged = typedFields.Any(FormOrigin.IsChanged);
        if (typedFields.Sum(field => field.Values.Sum(value => (long)value.Length)) > MaxLength)
        {
            return false;
        }

        UnsavedText text = new(
            new TypedForm(origin.FormKey, number),
            origin.PagePath,
            isChanged ? origin.PreviewTitleOf(typedFields) : "",
            version,
            default,
            []
        )
        {
            Bases = OriginalTextDigests.ReadDigests(request, origin),
        };
        text = isChanged ? text with { Fields = [.. typedFields.Where(FormOrigin.IsToBeStored)] } : text;
        return await grains.UnsavedTexts.StoreText(
                request.By,
                request.Context.Organisation,
                text,
                origin.ContinuedUnsavedText,
                cancellation
            ) && isChanged;
    }

    /// <summary>True for signed-in people at the desk. Forms for the public never take part.</summary>
    private static bool CanKeepUnsavedTexts(DeskRequest request) =>
        request.By.Role != Role.None && FormOrigin.IsOwnDeskPath(request.Path, request.Context);

    private static string? ReadFormNonce(DeskRequest request) =>
        request.HasFormNonce && request.ReadLine("nr", 100) is { Length: > 0 } number ? number : null;
}
