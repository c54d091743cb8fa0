using NetworkBackend.Activities;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Minutes;

/// <summary>Searches minutes and group work for personal data. That somebody came is health information.</summary>
internal sealed class ReportFindings(PartHistory history, IGrainFactory grains) : ISingleton
{
    /// <summary>A named person answers for each confirmation, so a key without a person cannot give one.</summary>
    public static ImmutableArray<string> ValidConfirmations(Caller by, ImmutableArray<string> confirmed) =>
        by.Person is null ? [] : confirmed;

    /// <summary>The first findings in the texts that a report would publish, without the confirmed ones.</summary>
    public async Task<ImmutableArray<ReportFinding>> FindInReport(
        string stream,
        ImmutableArray<MinutesPart> parts,
        OrganisationId publisher,
        ImmutableArray<string> confirmed,
        CancellationToken cancellation
    )
    {
        if (parts.IsEmpty)
        {
            return [];
        }

        var texts = await LoadTexts(stream, parts, cancellation);
        PublicationTexts report = new(publisher, texts, Public: [], confirmed) { FindsNames = true };
        var findings = await grains.PublicationCheck.ListFindings(report, cancellation);
        return
        [
            .. findings.Select(it => new ReportFinding(
                it.Id,
                it.Kind,
                parts[it.Text].Id,
                texts[it.Text][it.From..it.To]
            )),
        ];
    }

    /// <summary>True if a text would add unconfirmed findings to a report that is public.</summary>
    /// <param name="replaced">The version that is public now; null for a new text.</param>
    public async Task<bool> AddsToPublicReport(
        string stream,
        ActivityAccess standing,
        MinutesPart? replaced,
        StoredText written,
        ImmutableArray<string> confirmed,
        CancellationToken cancellation
    )
    {
        if (standing is not { IsReported: true, NotArranging: null })
        {
            return false;
        }

        var publicTexts = replaced is null ? [] : await LoadTexts(stream, [replaced], cancellation);
        var text = JoinTitleAndBody(written.Title, written.Body);
        PublicationTexts correction = new(standing.Publisher, [text], publicTexts, confirmed) { FindsNames = true };
        var findings = await grains.PublicationCheck.ListFindings(correction, cancellation);
        return !findings.IsEmpty;
    }

    private async Task<ImmutableArray<string>> LoadTexts(
        string stream,
        ImmutableArray<MinutesPart> parts,
        CancellationToken cancellation
    )
    {
        var stored = await history.LoadTexts(stream, parts, cancellation);
        return
        [
            .. from part in parts
            let text = stored.GetValueOrDefault(part.Stored)
            select JoinTitleAndBody(part.WithTitleIfMissing(text?.Title).Title, text?.Body),
        ];
    }

    private static string JoinTitleAndBody(string title, string? body) => $"{title}\n\n{body}";
}
