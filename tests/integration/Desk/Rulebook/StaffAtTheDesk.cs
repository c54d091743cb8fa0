namespace NetworkBackend.Tests.Desk.Rulebook;

internal sealed class StaffAtTheDesk(Visitor owner, Visitor partner) : IStoryAuthors
{
    private readonly string _partnerId = partner.CurrentOrganisation;
    private readonly string _home = $"/desk/{owner.CurrentOrganisation}";

    public async Task<string> PublishJointNews(string title, string text)
    {
        await owner.Open($"{_home}/saker/ny");
        await owner.Press("Publiser", ("tittel-nb", title), ("tekst-nb", text), ("spor", _partnerId));
        await partner.Open($"/desk/{_partnerId}");
        await partner.Follow("Les og svar");
        await partner.Press("Ja, vi står bak");
        return owner.CurrentId;
    }

    public async Task CorrectNews(string id, string title, string text)
    {
        await owner.Open($"{_home}/saker/{id}");
        await owner.Press("Lagre endringen", ("tittel-nb", title), ("tekst-nb", text), ("endring", "retting"));
    }

    public async Task<string> OpenCourse(string title)
    {
        await owner.Open($"{_home}/aktiviteter/ny");
        await owner.PublishActivity(
            ("tittel", title),
            ("fra", "2099-03-19T18:00"),
            ("til", "2099-03-19T20:00"),
            ("ganger", "3"),
            ("plasser", "8"),
            ("spor", _partnerId)
        );
        var id = owner.CurrentId;
        await partner.Open($"/desk/{_partnerId}/aktiviteter/{id}");
        await partner.Press("Ja, vi er med og arrangerer");
        return id;
    }

    public async Task CloseAndCancel(string day, string course, string reason)
    {
        await owner.Open($"{_home}/apningstider");
        await owner.Press("Stengt", ("dag-fra", day), ("dag-til", day));
        await owner.Press("Steng og gi beskjed", ($"valg-{course}", "avlys"), ("grunn", reason));
    }

    public async Task ReopenAndRestore(string day, string course)
    {
        await owner.Open($"{_home}/apningstider");
        await owner.Press("Ta bort");
        await owner.Press("Åpne likevel", ($"valg-{course}", "likevel"));
    }

    public async Task<string> FinishResponse(string title, string text)
    {
        await owner.Open($"{_home}/svar/ny");
        await owner.Press("Lagre", ("tittel", title), ("fra", "Departementet"), ("frist", "2099-03-01"));
        await owner.Press("Be om innspill", ("tekst-del", text), ("med", _partnerId), ("svar-innen", ""));
        var id = owner.CurrentId;
        await owner.Press("Be om signaturer");
        foreach (var leader in new[] { owner, partner })
        {
            await leader.Open($"/desk/{leader.CurrentOrganisation}/svar/{id}/signer");
            await leader.Press("Gi svar", ("svar", "Sign"));
        }

        await owner.Open($"{_home}/svar/{id}");
        await owner.Press("Lag det ferdige svaret");
        return id;
    }

    public async Task MarkResponseAsSent(string id)
    {
        await owner.Open($"{_home}/svar/{id}");
        await owner.Press("Vi har sendt svaret");
    }

    public void Dispose()
    {
        owner.Dispose();
        partner.Dispose();
    }
}
