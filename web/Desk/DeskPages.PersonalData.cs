using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.PersonalData;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Web.Desk;

/// <summary>The question about personal data, before a text becomes public. People answer it once for each passage; programs are not asked.</summary>
internal sealed partial class DeskPages
{
    private const string File = "bilde";

    /// <summary>Handles a form, or asks first if it would publish possible personal data.</summary>
    private async Task<DeskResponse> AskOrAnswer(DeskPage page, DeskRequest it, CancellationToken cancellation)
    {
        if (page.Publishes is not { } textsOf)
        {
            return await Handle(page, it, cancellation);
        }

        if (it.Has(PersonalDataQuestion.Correct))
        {
            return await ShowAgain(page, it, cancellation);
        }

        var form = await textsOf(it, cancellation);
        var findings = form is null ? [] : await grains.PublicationCheck.Find(
            new(it.Organisation, [.. form.Texts.Select(text => text.Text)], form.Before, [.. PersonalDataQuestion.ConfirmedIn(it.Form)]),
            cancellation);
        var seen = PersonalDataQuestion.ConfirmedIn(it.Form).Concat(it.Form[FileUploads.Shown]).ToHashSet();
        ImmutableArray<NotableFile> files = [.. (form?.NotableFiles ?? []).Where(file => !seen.Contains(file.Properties.Id.Value))];
        if (findings.IsEmpty && files.IsEmpty)
        {
            return await Handle(page, it, cancellation);
        }

        if (it.Form.Files[File] is { Length: > 0 })
        {
            // A question page cannot carry a file, so the picture is stored first.
            var (picture, error) = await pictures.Take(it, null, cancellation);
            it = WithFields(it, it.Form.Where(field => field.Key is not ("bilde-id" or "uten-bilde")).Append(new("bilde-id", picture?.Id.Value)));
            if (error is not null)
            {
                return await ShowAgain(page, it.With(error), cancellation);
            }
        }

        await unsaved.Keep(it, null, cancellation);
        ImmutableArray<string> asked = [.. findings.Select(finding => finding.Id).Distinct(), .. files.Select(file => file.Properties.Id.Value)];
        PersonalDataQuestion question = new(it.Path, [.. it.Form], [.. Marked(form!.Texts, findings)], asked) { Files = files };
        return (await renderer.Desk<PersonalDataPage>(it.At, question)) with { Status = StatusCodes.Status422UnprocessableEntity };
    }

    private static IEnumerable<MarkedPassage> Marked(ImmutableArray<PublicText> texts, ImmutableArray<PublicationFinding> findings) =>
        from text in texts.Index()
        from passage in MarkedPassage.In(text.Item.Text, findings.Where(it => it.Text == text.Index).Select(it => (it.Kind, it.From, it.To)))
        select passage with { Title = text.Item.Title, Link = text.Item.Link };

    /// <summary>Handles a form, and keeps its text unless that is saved.</summary>
    private async Task<DeskResponse> Handle(DeskPage page, DeskRequest it, CancellationToken cancellation)
    {
        var response = await page.Answer(it, cancellation);
        return page.KeepsNothing ? response
            : await unsaved.After(it, All.Any(other => other.Method == "GET" && other.Pattern == page.Pattern), response, cancellation);
    }

    /// <summary>Opens the page of a form again, with everything that was typed. Nothing is saved.</summary>
    private async Task<DeskResponse> ShowAgain(DeskPage page, DeskRequest it, CancellationToken cancellation)
    {
        // A form has its page at the same path or at the one above.
        var above = page.Pattern[..page.Pattern.LastIndexOf('/')];
        var shown = All.Where(other => other.Method == "GET" && (other.Pattern == page.Pattern || other.Pattern == above)).MaxBy(other => other.Pattern.Length)
            ?? throw new InvalidOperationException($"no page has the form {page.Name}");
        var response = await unsaved.Reopen(it, asked => shown.Answer(asked, cancellation), cancellation);
        return response with { Status = StatusCodes.Status422UnprocessableEntity };
    }

    private static DeskRequest WithFields(DeskRequest it, IEnumerable<KeyValuePair<string, StringValues>> fields) =>
        it with { At = it.At with { Form = new FormCollection(fields.ToDictionary(StringComparer.OrdinalIgnoreCase)) } };
}
