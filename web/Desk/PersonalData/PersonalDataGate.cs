using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>Asks about personal data before a text becomes public. People answer once for each passage.</summary>
internal sealed class PersonalDataGate(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    /// <summary>Returns the page with the question; null if there is nothing to ask about.</summary>
    public async Task<DeskResponse?> Ask(DeskRequest request, PublicForm form, CancellationToken cancellation)
    {
        ImmutableArray<string> confirmed = [.. PersonalDataQuestion.ConfirmedIn(request.Form)];
        var findings = await grains.PublicationCheck.Find(
            new(request.Organisation, [.. form.Texts.Select(it => it.Text)], form.Before, confirmed),
            cancellation
        );
        var files = form.NotableFiles.RemoveAll(it =>
            request.Form[FileUploads.Shown].Concat(confirmed).Contains(it.Properties.Id.Value)
        );
        var passages =
            from text in form.Texts.Index()
            let marks = findings.Where(it => it.Text == text.Index).Select(it => (it.Kind, it.From, it.To))
            from passage in MarkedPassage.In(text.Item.Text, marks)
            select passage with
            {
                Title = text.Item.Title,
                Link = text.Item.Link,
            };
        ImmutableArray<string> asked =
        [
            .. findings.Select(it => it.Id).Distinct(),
            .. files.Select(it => it.Properties.Id.Value),
        ];
        PersonalDataQuestion question = new(request.Path, [.. request.Form], [.. passages], asked) { Files = files };
        if (asked.IsEmpty)
        {
            return null;
        }

        var page = await renderer.Desk<PersonalDataPage>(request.At, question);
        return page with { Status = StatusCodes.Status422UnprocessableEntity };
    }
}
