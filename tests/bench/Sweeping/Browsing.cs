using AngleSharp;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Reads pages and sends their forms, as a browser without scripts does.</summary>
internal static class Browsing
{
    public static Task<IDocument> Parse(this Client browser, Reply page)
    {
        Uri address = new(browser.Http.BaseAddress!, page.Path);
        return BrowsingContext.New().OpenAsync(it => it.Content(page.Text).Address(address));
    }

    /// <param name="selector">Finds the button to press, or a field of the form.</param>
    /// <param name="typed">The fields to fill in, by their names.</param>
    public static async Task<Reply> Submit(
        this Client browser,
        Reply page,
        string selector,
        params (string Name, string Value)[] typed
    )
    {
        using var document = await browser.Parse(page);
        var control = document.QuerySelector(selector) ?? throw new HttpRequestException($"{page.Path}: no {selector}");
        var button = control as IHtmlButtonElement;
        var form = button?.Form ?? (IHtmlFormElement)control.Closest("form")!;
        form.NoValidate = true;
        form.SetValues(typed.ToDictionary());
        var submission = (button is null ? form.GetSubmission() : form.GetSubmission(button))!;

        var target = new Uri(submission.Target.Href).PathAndQuery;
        HttpRequestMessage request = new(HttpMethod.Parse(submission.Method.ToString()), target);
        request.Headers.Add("Sec-Fetch-Site", "same-origin");
        if (request.Method == HttpMethod.Post)
        {
            request.Content = new StreamContent(submission.Body);
            request.Content.Headers.TryAddWithoutValidation("Content-Type", submission.MimeType);
        }

        var reply = await browser.Send(request);
        return reply.EnsureSuccess();
    }
}
