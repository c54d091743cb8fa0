using System.Text.RegularExpressions;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Exports;

[Trait("Size", "long")]
public class PastingOldWordFiles
{
    [LibreOfficeFact]
    public async Task random_old_and_fresh_word_files_change_no_sentence_that_was_not_edited()
    {
        RoundOfCopies round = new(Trials.Seed % 1_000_000, CopyFromWordFile);

        await round.Play(pastes: Trials.Size(8, 8, 48));

        Assert.NotEqual(0, round.UntickedChanges);
    }

    private static async Task<string> CopyFromWordFile(string text)
    {
        var document = ResponseDocumentModel.OfWorkingCopy(new(1, "Svar", text), "nb", TestClock.Now);
        var (_, page) = await LibreOffice.Read([.. OfficeExport.Render(document)]);

        // Selecting all leaves out the head and the foot of each page.
        return Regex.Replace(page, "(?s)<div title=\"(footer|header)\">.*?</div>", "");
    }
}
