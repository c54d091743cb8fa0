namespace NetworkBackend.Tests.Releases;

/// <summary>What happens at the desk only.</summary>
internal sealed partial class GoldenStory
{
    /// <summary>Restores the draft again: the next start after 30 days would erase it, and change the data.</summary>
    private async Task RecordDeletedDraft()
    {
        using var staff = await SignInAtDesk("Siv Nordmann", "editor");
        await staff.Open($"/desk/kbt/saker/{(await Draft("Slettet og hentet tilbake")).Split('/')[^1]}/fjern");
        await staff.Press("Slett utkastet");
        await staff.Press("Hent tilbake");
    }
}
