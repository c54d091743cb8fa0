using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Callers;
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
    private const string TextParameter = "ulagret";

    /// <summary>The button that keeps a text for later, and opens its form with what is stored.</summary>
    public const string Aside = "til-side";

    private const int Longest = 2_000_000;

    /// <summary>The version of a text that was sent with its form. Whatever is typed into the page afterwards has a higher one.</summary>
    private const long AsSent = 1;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages => [.. At("", DeskLinks.Routes, Role.Reader), .. At("Everywhere", DeskLinks.OfOperator, Role.Operator)];

    private DeskPage[] At(string where, DeskLinks links, Role least) =>
        [
            new($"keepText{where}", "POST", links.KeepText, least, TypeOrPutAside) { KeepsNothing = true },
            new($"discardText{where}", "POST", links.DiscardText, least, Discard)
            {
                KeepsNothing = true,
                Buttons = UnsavedTextButtons.All,
            },
        ];

    /// <summary>The address of the page with a text in its form.</summary>
    public static string AddressOf(UnsavedText text) => $"{text.Page}?{TextParameter}={text.Of.Number}";

    /// <summary>The request with a form's unsaved text as its fields, for pages whose inputs depend on what was typed.</summary>
    public static async Task<DeskRequest> WithText(DeskRequest request, string key) =>
        await request.At.Forms.TextOf(key) is not { } text
            ? request
            : request.WithFields(
                text.Fields.Where(FormOrigin.IsChanged).Select(it => (it.Name, new StringValues([.. it.Values])))
            );

    /// <summary>Opens a page with the caller's unsaved text in its forms. A text whose form is gone gets a page of its own.</summary>
    public async Task<DeskResponse> Open(DeskRequest request, DeskHandler answer, CancellationToken cancellation)
    {
        if (!TakesPart(request))
        {
            return await answer(request, cancellation);
        }

        var all = await grains.UnsavedTexts.List(request.By, request.At.Organisation, cancellation);
        var wanted = all.RemoveAll(it => it.IsInBin || it.Of.Number != request.Query[TextParameter]);
        var shown = wanted.AddRange(all.Where(it => !it.IsInBin && !it.IsOlderThanFinished));
        PageForms forms = new()
        {
            Path = request.Path,
            Page = request.Path,
            All = all,
            TextOf = key => Read(shown.FirstOrDefault(it => it.Of.Form == key)),
        };
        request = request with { At = request.At with { Forms = forms, Path = request.Path } };
        var response = await answer(request, cancellation);
        return await Read(wanted.FirstOrDefault(it => !forms.Rendered.Contains(it.Of.Form))) is { } lost
            ? await renderer.Desk<UnsavedTextPage>(request.At, lost)
            : response;

        async Task<UnsavedText?> Read(UnsavedText? text) =>
            text is null
                ? null
                : await grains.UnsavedTexts.Read(request.By, request.At.Organisation, text.Of, cancellation);
    }

    /// <summary>Opens the page of a submitted form again, with its text.</summary>
    public async Task<DeskResponse> Reopen(DeskRequest request, DeskHandler answer, CancellationToken cancellation)
    {
        await Keep(request, cancellation);
        return await Open(
            request with
            {
                Path = FormOrigin.In(request)?.Page ?? request.Path,
                Query = new QueryCollection(
                    new Dictionary<string, StringValues> { [TextParameter] = NumberIn(request) }
                ),
                At = request.At with { Form = FormCollection.Empty },
            },
            answer,
            cancellation
        );
    }

    /// <summary>Prepares a submitted form for being shown again. Its files have arrived, so they need not be chosen again.</summary>
    /// <param name="request">The form.</param>
    /// <param name="isPage">True if its path is also that of a page.</param>
    public static DeskRequest Receive(DeskRequest request, bool isPage)
    {
        var origin = FormOrigin.In(request);
        PageForms forms = new()
        {
            Path = request.Path,
            Page = origin?.Page ?? (isPage ? request.Path : null),
            Sent = origin,
        };
        return (request with { At = request.At with { Forms = forms } }).WithFields((FormOrigin.ChosenFiles, default));
    }

    /// <summary>Follows a submitted form: forgets what is saved now, and keeps the text in all other cases.</summary>
    public async Task After(DeskRequest request, DeskResponse response, CancellationToken cancellation)
    {
        if (!TakesPart(request) || NumberIn(request) is not { } number)
        {
            return;
        }

        var origin = request.At.Forms.Sent;
        if (response.HasSaved)
        {
            await Forget(request, origin, number, cancellation);
        }
        else if (origin is not null && request.At.Forms.Rendered.Contains(origin.Form))
        {
            // The page that follows has the text too, under a number of its own.
            await Keep(request, origin, request.At.FormNumber, AsSent, cancellation);
            await grains.UnsavedTexts.End(
                request.By,
                request.At.Organisation,
                new(origin.Form, number),
                null,
                EndOfText.Moved,
                cancellation
            );
        }
        else
        {
            await Keep(request, cancellation);
        }
    }

    /// <summary>Keeps the text of a submitted form that was not saved.</summary>
    public Task Keep(DeskRequest request, CancellationToken cancellation) =>
        TakesPart(request) && FormOrigin.In(request) is { } origin && NumberIn(request) is { } number
            ? Keep(request, origin, number, long.MaxValue, cancellation)
            : Task.CompletedTask;

    private Task<DeskResponse> TypeOrPutAside(DeskRequest request, CancellationToken cancellation) =>
        request.Has(Aside) ? PutAside(request, cancellation) : Type(request, cancellation);

    /// <summary>Opens the page of a form with what is stored. The text that was typed is offered above it.</summary>
    private async Task<DeskResponse> PutAside(DeskRequest request, CancellationToken cancellation)
    {
        if (FormOrigin.In(request) is not { } origin)
        {
            return DeskResponse.To(request.At.Home);
        }

        await Keep(request, cancellation);

        // Forms show only texts that are newer than the last one that was finished.
        TypedForm later = new(origin.Form, request.At.FormNumber);
        await grains.UnsavedTexts.End(
            request.By,
            request.At.Organisation,
            later,
            continued: null,
            EndOfText.Saved,
            cancellation
        );
        return DeskResponse.To(origin.Page);
    }

    /// <summary>Keeps what the browser sends while somebody types. The answer is <c>ulagret</c> if it is kept now, and not finished.</summary>
    private async Task<DeskResponse> Type(DeskRequest request, CancellationToken cancellation)
    {
        var isKept =
            FormOrigin.In(request) is { } origin
            && NumberIn(request) is { } number
            && long.TryParse(request.Query["tur"], NumberStyles.None, CultureInfo.InvariantCulture, out var turn)
            && await Keep(request, origin, number, AsSent + turn, cancellation);
        return new() { Page = isKept ? "ulagret" : "ferdig", MediaType = "text/plain; charset=utf-8" };
    }

    /// <summary>Moves a text to the bin, brings it back, or erases it.</summary>
    private async Task<DeskResponse> Discard(DeskRequest request, CancellationToken cancellation)
    {
        var texts = grains.UnsavedTexts;
        var by = request.By;
        var organisation = request.At.Organisation;
        TypedForm text = new(request.Line("skjema", 500), request.Line("nummer", 100));
        var page = FormOrigin.IsOfTheDesk(request.Text("side"), request.At) ? request.Text("side") : request.At.Home;
        switch (request.Button)
        {
            case UnsavedTextButtons.Restore:
                return DeskResponse.To(
                    await texts.Restore(by, organisation, text, cancellation) is { } back ? AddressOf(back) : page
                );
            case UnsavedTextButtons.Erase:
                await texts.End(by, organisation, text, continued: null, EndOfText.Discarded, cancellation);
                return DeskResponse.To(page, SharedMessages.Deleted);
            default:
                await texts.MoveToBin(by, organisation, text, request.LineOrNull("fortsatt", 100), cancellation);
                return DeskResponse.To(page, SharedMessages.Discarded);
        }
    }

    /// <summary>
    /// Forgets the text of a form that was saved, and other texts of its page that the form contains: a form can repeat the fields of the one before it.
    /// </summary>
    private async Task Forget(DeskRequest request, FormOrigin? origin, string number, CancellationToken cancellation)
    {
        if (origin is not null)
        {
            await grains.UnsavedTexts.End(
                request.By,
                request.At.Organisation,
                new(origin.Form, number),
                origin.Continued,
                EndOfText.Saved,
                cancellation
            );
        }

        foreach (
            var other in (await grains.UnsavedTexts.List(request.By, request.At.Organisation, cancellation)).Where(
                text => text.Of.Number == number
            )
        )
        {
            var text = await grains.UnsavedTexts.Read(request.By, request.At.Organisation, other.Of, cancellation);
            if (
                text?.Fields.Where(FormOrigin.IsChanged)
                    .All(field => Digests.OfInput(field.Values) == Digests.OfInput(request.Form[field.Name])) == true
            )
            {
                await grains.UnsavedTexts.End(
                    request.By,
                    request.At.Organisation,
                    other.Of,
                    null,
                    EndOfText.Saved,
                    cancellation
                );
            }
        }
    }

    private async Task<bool> Keep(
        DeskRequest request,
        FormOrigin origin,
        string number,
        long version,
        CancellationToken cancellation
    )
    {
        var typed = origin.Typed(request.Form);
        var isChanged = typed.Any(FormOrigin.IsChanged);
        if (typed.Sum(field => field.Values.Sum(value => (long)value.Length)) > Longest)
        {
            return false;
        }

        UnsavedText text = new(
            new TypedForm(origin.Form, number),
            origin.Page,
            isChanged ? origin.TitleOf(typed) : "",
            version,
            default,
            []
        )
        {
            Bases = SourceTexts.DigestsIn(request, origin),
        };
        text = isChanged ? text with { Fields = [.. typed.Where(FormOrigin.IsKept)] } : text;
        return await grains.UnsavedTexts.Keep(request.By, request.At.Organisation, text, origin.Continued, cancellation)
            && isChanged;
    }

    /// <summary>True for signed-in people at the desk. Forms for the public never take part.</summary>
    private static bool TakesPart(DeskRequest request) =>
        request.By.Role != Role.None && FormOrigin.IsOfTheDesk(request.Path, request.At);

    private static string? NumberIn(DeskRequest request) =>
        request.HasFormNumber && request.Line("nr", 100) is { Length: > 0 } number ? number : null;
}
