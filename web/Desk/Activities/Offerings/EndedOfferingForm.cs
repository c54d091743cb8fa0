using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>
/// The form of an offering that has ended: the texts of the usual form, and the reasons of its dates.
/// </summary>
internal static class EndedOfferingForm
{
    public static Form<OfferingFacts> ReduceToTexts(Form<OfferingFacts> form, OfferingFacts storedFacts, DeskContext at)
    {
        string?[] folds = [at.Words.Tags, at.Words.InAnotherLanguage];
        var texts = form.Fields.FindAll(it => it.MaxLength is not null || folds.Contains(it.FoldTitle));
        var reasons =
            from exception in storedFacts.Times.Exceptions.Index()
            where exception.Item.Reason is not null
            let day = NorwegianDates.FormatDayHeading(
                exception.Item.Date.ToDateTime(default),
                at.Site.Words,
                at.Site.Now
            )
            select Field.ForDeclaredText(
                WeeklyExceptionFields.Reason,
                day,
                ReasonFieldName(exception.Item, exception.Index),
                exception.Item.Reason
            );
        form.Fields.Clear();
        return form.BeginFold(null)
            .AddFields(texts.Select(it => folds.Contains(it.FoldTitle) ? it : it with { FoldTitle = null }))
            .AddFields(reasons);
    }

    /// <summary>The stored facts with the texts of a merged form.</summary>
    public static OfferingFacts ReadFactsWithEditedTexts(OfferingForm storedForm, DeskRequest request)
    {
        var typedFacts = storedForm.Form.ApplySubmittedChanges(request);
        var times = storedForm.Facts.Times;
        var exceptions = times.Exceptions.Select(
            (it, index) =>
                it with
                {
                    Reason = request.ReadLineOrNull(ReasonFieldName(it, index)),
                    ReasonIsPublic = true,
                }
        );
        return storedForm.Form.WithTextsOfVersion(typedFacts) with
        {
            Texts = storedForm.ReadTexts(request),
            Tags = typedFacts.Tags,
            Times = times with { Exceptions = [.. exceptions] },
        };
    }

    private static string ReasonFieldName(WeeklyException exception, int index) =>
        $"grunn-{OfferingForm.FormatDateInput(exception.Date)}-{index}";
}
