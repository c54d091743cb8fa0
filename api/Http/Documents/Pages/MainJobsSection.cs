using System.Net;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The main jobs on the front page, as commands to paste in their order.</summary>
internal sealed class MainJobsSection(IReadOnlyList<Chapter> chapters, CallExample examples, ReferenceTexts texts)
{
    private const string Introduction = """
        <h2 id="main-jobs">The main jobs</h2>
        <p>Ask your centre's leader for a <a href="/docs/manual/api/authentication#keys-from-the-desk">key from the desk</a>
        with the purposes that the job names. In a shell, set <code>api</code> to this server's address, <code>key</code> to
        your key, and <code>other_key</code> to the key of the centre that you invite.</p>
        <p>Replace <code>sagatun</code> with your centre's id, and <code>kbt</code> with the other's: <code>GET /v1/centres</code>
        lists them. Replace ids such as <code>upd-k3v9x2m7q4w8</code> with the <code>id</code> in the job's first response.
        What you publish is public at once, so practise in a <a href="/docs/manual/api/quickstart#start-a-sandbox">sandbox</a>.
        <code>If-Match: *</code> skips the check for <a href="/docs/manual/api/conventions#concurrent-edits">concurrent edits</a>.</p>

        """;

    public string Render() => Introduction + string.Concat(texts.Jobs.Select(RenderJob));

    private string RenderJob(MainJob job)
    {
        var ownPurposes = RenderKeyPurposes(job.Steps.Where(it => !it.IsByInvitedCentre));
        var otherPurposes = RenderKeyPurposes(job.Steps.Where(it => it.IsByInvitedCentre));
        var otherKey = otherPurposes is "" ? "" : $" The invited centre's key needs {otherPurposes}.";
        return $"""
            <h3>{WebUtility.HtmlEncode(job.Name)} (<a href="{job.WalkThrough}">walk-through</a>)</h3>
            <p class="purposes">Your key needs {ownPurposes}.{otherKey}</p>
            <ol class="steps">
            {string.Concat(job.Steps.Select(RenderStep))}</ol>

            """;
    }

    /// <summary>The first purpose that allows a step is the narrowest. A public read needs none.</summary>
    private string RenderKeyPurposes(IEnumerable<MainJobStep> steps)
    {
        var labels =
            from step in steps
            where step.Operation.Permission is not null
            select $"<i>{WebUtility.HtmlEncode(texts.KeyPurposesFor(step.Operation)[0])}</i>";
        return string.Join(" and ", labels.Distinct());
    }

    private string RenderStep(MainJobStep step)
    {
        var name = step.Operation.Name;
        var chapter = chapters.First(it => it.Entries.Any(entry => entry.Name == name));
        var operation = chapter.Entries.First(it => it.Name == name);
        return $"""
            <li><p>{DocsLayout.RenderTextWithCodeSpans(
                step.Instruction
            )} <a href="{chapter.Address}#{name}">Fields and rules</a></p>
            {examples.RenderRequest(operation)}</li>

            """;
    }
}
