using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The addresses of updates.</summary>
internal static class UpdatePaths
{
    extension(DeskLinks links)
    {
        public string Updates => $"{links.HomePath}/saker";

        public string NewUpdate => $"{links.Updates}/{DeskLinks.New}";

        public string UpdatesFrom(SourceId source) => $"{links.Updates}?kilde={source}";

        public UpdateLinks Update(UpdateId id) => new($"{links.Updates}/{id}");
    }
}

/// <summary>An update's page, and the addresses below it.</summary>
internal sealed record UpdateLinks(string Path) : DeskAddress(Path)
{
    public static UpdateLinks Route { get; } = DeskLinks.Routes.Update(new("{id}"));

    public string AnswerInvitation => $"{Path}/svar";

    public string Remove => $"{Path}/fjern";

    public string RemovedPage => $"{Path}/fjernet";

    public string WithdrawalReason => $"{Path}/grunn";

    public string Restore => $"{Path}/tilbake";

    public string CopyToNewDraft => $"{Path}/ny";

    public string FollowAgain => $"{Path}/folg";

    public string SimilarUpdates => $"{Path}/like";

    public string Versions => $"{Path}/versjoner";

    public string Recommendations => $"{Path}/anbefalinger";

    public string Version(object number) => $"{Versions}/{number}";

    public string Recommendation(object number) => $"{Recommendations}/{number}";
}
