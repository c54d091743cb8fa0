using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Callers;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>What is said above a form.</summary>
/// <param name="Page">The path of the page.</param>
/// <param name="Shown">The unsaved text in the form; null if it shows what is stored.</param>
/// <param name="Meanwhile">Fields that others have changed since it was typed, with what is stored now.</param>
/// <param name="WithoutField">Texts for which the form has no field any more.</param>
/// <param name="Others">Other unsaved texts of this form, newest first.</param>
public sealed record UnsavedNotice(
    string Page, UnsavedText? Shown, (string Name, string? Now)[] Meanwhile, string[] WithoutField, ImmutableArray<UnsavedText> Others);

/// <summary>
/// Keeps what people type into the desk's forms until it is saved, and shows it again. Works on finished pages and submitted forms, so that every form takes
/// part without a line of its own.
/// </summary>
internal sealed class UnsavedForms(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The last part of the path that the browser sends typed text to.</summary>
    public const string Path = "ulagret";

    /// <summary>The button that keeps a text for later, and opens its form with what is stored.</summary>
    public const string Aside = "til-side";

    private const int Longest = 2_000_000;

    /// <summary>The version of a text that was sent with its form. Whatever is typed into the page afterwards has a higher one.</summary>
    private const long AsSent = 1;

    private static readonly Dictionary<string, string> nothing = [];

    public ImmutableArray<DeskPage> Pages => [.. At("", "/desk/{organisation}", Role.Reader), .. At("Everywhere", "/drift", Role.Operator)];

    private DeskPage[] At(string where, string home, Role least) =>
    [
        new($"keepText{where}", "POST", $"{home}/{Path}", least, Type) { KeepsNothing = true },
        new($"discardText{where}", "POST", $"{home}/{Path}/kast", least, Discard) { KeepsNothing = true },
    ];

    /// <summary>The address of the page with a text in its form.</summary>
    public static string AddressOf(UnsavedText it) => $"{it.Page}?{Path}={it.Of.Number}";

    /// <summary>What somebody wrote in the fields that they changed, without what they ticked.</summary>
    public static IEnumerable<string> TextsIn(UnsavedText it) => it.Fields
        .Where(field => FormOrigin.IsChanged(field) && !FormOrigin.IsUpload(field.Name)).SelectMany(field => field.Values).Where(text => text.Length > 0);

    /// <summary>Opens a page, with the caller's unsaved text in its forms.</summary>
    public async Task<DeskResponse> Open(DeskRequest it, Func<DeskRequest, Task<DeskResponse>> answer, CancellationToken cancellation)
    {
        if (!TakesPart(it))
        {
            return await answer(it);
        }

        var all = await grains.UnsavedTexts.List(it.By, it.At.Organisation, cancellation);
        it = it with { At = it.At with { Unsaved = all, Path = it.Path } };
        var response = await answer(it);
        var wanted = it.Query[Path].ToString();
        if (response.Page is not { } page || !response.MediaType.StartsWith("text/html", StringComparison.Ordinal))
        {
            return await Lost(it, all.FirstOrDefault(text => text.Of.Number == wanted), cancellation) ?? response;
        }

        var forms = RenderedForms.In(page);
        Dictionary<string, Restored> restored = [];
        foreach (var form in forms.All)
        {
            var texts = all.Where(text => text.Of.Form == form.Key).ToImmutableArray();
            var chosen = texts.FirstOrDefault(text => text.Of.Number == wanted) ?? texts.FirstOrDefault(text => !text.IsOlderThanFinished);
            if (chosen is not null && await grains.UnsavedTexts.Read(it.By, it.At.Organisation, chosen.Of, cancellation) is { } text)
            {
                restored[form.Key] = Restored.Of(form, text);
            }
        }

        if (wanted.Length > 0 && all.FirstOrDefault(text => text.Of.Number == wanted) is { } asked && !forms.All.Exists(form => form.Key == asked.Of.Form))
        {
            return await Lost(it, asked, cancellation) ?? response;
        }

        // Fields that appear on request only, such as those of another language, and what was uploaded: the page shows them if it gets the form.
        if (restored.Values.FirstOrDefault(one => one.NeedsItsPage) is { } special
            && (await answer(it with { At = it.At with { Form = special.Form } })).Page is { } again)
        {
            forms = RenderedForms.In(again);
        }

        foreach (var form in forms.All)
        {
            var shown = restored.GetValueOrDefault(form.Key);
            await Show(it, forms, form, shown, [.. all.Where(text => text.Of.Form == form.Key && text.Of.Number != shown?.Text.Of.Number)]);
        }

        return response with { Page = forms.ToString() };
    }

    /// <summary>Opens the page of a submitted form again, with its text.</summary>
    public async Task<DeskResponse> Reopen(DeskRequest it, Func<DeskRequest, Task<DeskResponse>> answer, CancellationToken cancellation)
    {
        await Keep(it, null, cancellation);
        return await Open(
            it with
            {
                Path = FormOrigin.In(it)?.Page ?? it.Path,
                Query = new QueryCollection(new Dictionary<string, StringValues> { [Path] = NumberIn(it) }),
                At = it.At with { Form = FormCollection.Empty },
            },
            answer, cancellation);
    }

    /// <summary>Follows a submitted form: forgets what is saved now, and keeps the text in all other cases.</summary>
    /// <param name="it">The form.</param>
    /// <param name="isPage">True if its path is also that of a page.</param>
    /// <param name="response">The response to it.</param>
    /// <param name="cancellation">Cancels the call.</param>
    public async Task<DeskResponse> After(DeskRequest it, bool isPage, DeskResponse response, CancellationToken cancellation)
    {
        if (!TakesPart(it))
        {
            return response;
        }

        var origin = FormOrigin.In(it);
        if (response.HasSaved)
        {
            await Forget(it, origin, cancellation);
        }
        else
        {
            // The page that follows has the text too, under a number of its own.
            await Keep(it, response.Page is null ? null : it.At.FormNumber, cancellation);
        }

        if (response.Page is not { } page || !response.MediaType.StartsWith("text/html", StringComparison.Ordinal))
        {
            return response;
        }

        var forms = RenderedForms.In(page);
        foreach (var form in forms.All)
        {
            var opened = origin?.Page ?? (isPage ? it.Path : form.Key.Split('#')[0]);
            var before = origin?.Form == form.Key && !response.HasSaved ? origin.Fields.ToDictionary(field => field.Name, field => field.Digest) : nothing;
            forms.Hide(form, FormOrigin.Name, FormOrigin.Of(opened, form, null, before).ToString());
        }

        return response with { Page = forms.ToString() };
    }

    /// <summary>Keeps the text of a submitted form that was not saved.</summary>
    /// <param name="it">The form.</param>
    /// <param name="next">The number of the page that shows the text now; null if none does.</param>
    /// <param name="cancellation">Cancels the call.</param>
    public async Task Keep(DeskRequest it, string? next, CancellationToken cancellation)
    {
        if (TakesPart(it) && FormOrigin.In(it) is { } origin && NumberIn(it) is { } number)
        {
            await Keep(it, origin, next ?? number, next is null ? long.MaxValue : AsSent, cancellation);
            if (next is not null)
            {
                await grains.UnsavedTexts.End(it.By, it.At.Organisation, new(origin.Form, number), null, EndOfText.Moved, cancellation);
            }
        }
    }

    /// <summary>Keeps what the browser sends while somebody types. The answer is <c>ulagret</c> if it is kept now, and not finished.</summary>
    private async Task<DeskResponse> Type(DeskRequest it, CancellationToken cancellation) => it.Has(Aside) ? await PutAside(it, cancellation) : new()
    {
        Page = FormOrigin.In(it) is { } origin && NumberIn(it) is { } number
            && long.TryParse(it.Query["tur"], NumberStyles.None, CultureInfo.InvariantCulture, out var turn)
            && await Keep(it, origin, number, AsSent + turn, cancellation) ? Path : "ferdig",
        MediaType = "text/plain; charset=utf-8",
    };

    /// <summary>Throws a text away, with what was typed in the page since it was opened.</summary>
    private async Task<DeskResponse> Discard(DeskRequest it, CancellationToken cancellation)
    {
        var form = it.Line("skjema", 500);
        foreach (var number in new[] { it.Line("nummer", 100), it.Line("nr", 100) }.Where(one => form.Length > 0 && one.Length > 0))
        {
            await grains.UnsavedTexts.End(it.By, it.At.Organisation, new(form, number), null, EndOfText.Discarded, cancellation);
        }

        return DeskResponse.To(it.Line("side", 500) is var page && FormOrigin.IsOfTheDesk(page, it.At) ? page : it.At.Home, "slettet");
    }

    /// <summary>Opens the page of a form with what is stored. The text that was typed stays in the list above it.</summary>
    private async Task<DeskResponse> PutAside(DeskRequest it, CancellationToken cancellation)
    {
        await Keep(it, null, cancellation);
        if (FormOrigin.In(it) is not { } origin)
        {
            return DeskResponse.To(it.At.Home);
        }

        // Forms show only texts that are newer than the last one that was finished.
        await grains.UnsavedTexts.End(it.By, it.At.Organisation, new(origin.Form, it.At.FormNumber), null, EndOfText.Saved, cancellation);
        return DeskResponse.To(FormOrigin.IsOfTheDesk(origin.Page, it.At) ? origin.Page : it.At.Home);
    }

    /// <summary>
    /// Forgets the text of a form that was saved, and other texts of its page that the form contains: a form can repeat the fields of the one before it.
    /// </summary>
    private async Task Forget(DeskRequest it, FormOrigin? origin, CancellationToken cancellation)
    {
        if (NumberIn(it) is not { } number)
        {
            return;
        }

        if (origin is not null)
        {
            await grains.UnsavedTexts.End(it.By, it.At.Organisation, new(origin.Form, number), origin.Continued, EndOfText.Saved, cancellation);
        }

        foreach (var other in (await grains.UnsavedTexts.List(it.By, it.At.Organisation, cancellation)).Where(text => text.Of.Number == number))
        {
            var text = await grains.UnsavedTexts.Read(it.By, it.At.Organisation, other.Of, cancellation);
            if (text?.Fields.Where(FormOrigin.IsChanged).All(field => RenderedForms.Digest(field.Values) == RenderedForms.Digest(it.Form[field.Name])) == true)
            {
                await grains.UnsavedTexts.End(it.By, it.At.Organisation, other.Of, null, EndOfText.Saved, cancellation);
            }
        }
    }

    private async Task<bool> Keep(DeskRequest it, FormOrigin origin, string number, long version, CancellationToken cancellation)
    {
        var typed = origin.Typed(it.Form);
        var isChanged = typed.Any(FormOrigin.IsChanged);
        if (typed.Sum(field => field.Values.Sum(value => (long)value.Length)) > Longest)
        {
            return false;
        }

        UnsavedText text = new(new(origin.Form, number), origin.Page, isChanged ? origin.TitleOf(typed) : "", version, default, isChanged ? typed : []);
        return await grains.UnsavedTexts.Keep(it.By, it.At.Organisation, text, origin.Continued, cancellation) && isChanged;
    }

    private async Task Show(DeskRequest it, RenderedForms forms, RenderedForm form, Restored? restored, ImmutableArray<UnsavedText> others)
    {
        ContinuedText? continued = null;
        if (restored is { Changed.IsEmpty: false })
        {
            foreach (var field in restored.Changed)
            {
                forms.Fill(form, field.Name, field.Values);
            }

            foreach (var section in form.Folded)
            {
                forms.Open(section);
            }

            continued = new(restored.Text.Of.Number, restored.Text.Version);
        }

        forms.Hide(form, FormOrigin.Name, FormOrigin.Of(it.Path, form, continued, restored?.Before ?? nothing).ToString());
        if (continued is not null || !others.IsEmpty)
        {
            string[] withoutField = restored is null ? []
                : [.. restored.Changed.Where(field => field.Name != FileUploads.Ids && !form.Fields.Exists(one => one.Name == field.Name))
                    .Select(field => string.Join('\n', field.Values))];
            UnsavedNotice notice = new(it.Path, continued is null ? null : restored!.Text, restored?.Meanwhile ?? [], withoutField, others);
            forms.Before(form, (await renderer.Desk<UnsavedTextNotice>(it.At, notice)).Page!);
        }
    }

    /// <summary>Shows a text whose form is gone; null if there is no such text.</summary>
    private async Task<DeskResponse?> Lost(DeskRequest it, UnsavedText? text, CancellationToken cancellation) =>
        text is not null && await grains.UnsavedTexts.Read(it.By, it.At.Organisation, text.Of, cancellation) is { } whole
            ? await renderer.Desk<UnsavedTextPage>(it.At, whole) : null;

    /// <summary>True for signed-in people at the desk. Forms for the public never take part.</summary>
    private static bool TakesPart(DeskRequest it) => it.By.Role != Role.None && FormOrigin.IsOfTheDesk(it.Path, it.At);

    private static string? NumberIn(DeskRequest it) => it.HasFormNumber && it.Line("nr", 100) is { Length: > 0 } number ? number : null;

    /// <summary>A text that belongs into a form, compared with what is stored.</summary>
    /// <param name="Text">The text.</param>
    /// <param name="Changed">The fields that the person changed, and that are stored differently. The others show what is stored.</param>
    /// <param name="Meanwhile">Those of them that others have changed, too.</param>
    /// <param name="Before">The digests of what is stored.</param>
    /// <param name="NeedsItsPage">True if only the page can show it.</param>
    /// <param name="Form">The form as it would be sent.</param>
    private sealed record Restored(
        UnsavedText Text, ImmutableArray<TypedField> Changed, (string Name, string? Now)[] Meanwhile, Dictionary<string, string> Before, bool NeedsItsPage,
        IFormCollection Form)
    {
        public static Restored Of(RenderedForm form, UnsavedText text)
        {
            ImmutableArray<TypedField> changed =
                [.. text.Fields.Where(it => FormOrigin.IsChanged(it) && RenderedForms.Digest(it.Values) != RenderedForms.Digest(form.ValuesOf(it.Name)))];
            var names = form.Fields.Select(it => it.Name).ToHashSet(StringComparer.Ordinal);
            var meanwhile = changed.Where(it => names.Contains(it.Name) && it.Before != RenderedForms.Digest(form.ValuesOf(it.Name))
                    && !FormOrigin.IsUpload(it.Name) && form.ValuesOf(it.Name).Any(now => now.Length > 0))
                .Select(it => (LabelOf(form, it.Name), (string?)Stored(form, it.Name))).ToArray();
            if (!changed.IsEmpty)
            {
                changed = [.. changed, .. text.Fields.Where(it => FormOrigin.IsBase(it.Name))];
            }

            var before = text.Fields.ToDictionary(it => it.Name, it => it.Before ?? "", StringComparer.Ordinal);
            foreach (var name in names)
            {
                before[name] = RenderedForms.Digest(form.ValuesOf(name));
            }

            var whole = names.ToDictionary(it => it, it => new StringValues([.. form.ValuesOf(it)]), StringComparer.Ordinal);
            foreach (var it in changed)
            {
                whole[it.Name] = new([.. it.Values]);
            }

            foreach (var name in whole.Where(it => it.Value.Count == 0).Select(it => it.Key).ToArray())
            {
                whole.Remove(name); // browsers do not send boxes without a tick
            }

            var needsItsPage = changed.Any(it => FormOrigin.IsUpload(it.Name) || !names.Contains(it.Name));
            return new(text, changed, meanwhile, before, needsItsPage, new FormCollection(whole));
        }

        private static string LabelOf(RenderedForm form, string name) =>
            form.Fields.Find(it => it.Name == name) is { Kind: FieldKind.Text, Label: var label } ? label : "";

        /// <summary>What is stored, with the words that the page has for boxes.</summary>
        private static string Stored(RenderedForm form, string name) => string.Join(", ", form.ValuesOf(name).Select(
            value => form.Fields.Find(it => it.Name == name && it.Kind is FieldKind.Tick && it.Value == value)?.Label ?? value));
    }
}
