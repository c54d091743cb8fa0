using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.ExternalCalendars;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Releases;

/// <summary>A centre publishes two of its calendar's three entries, which the calendar then no longer has.</summary>
internal sealed partial class GoldenStory
{
    /// <summary>The centre goes on following, so that the data has an encrypted address.</summary>
    private async Task RecordFollowedCalendar()
    {
        const string centre = "kalenderhuset";
        const string preview = $"/desk/{centre}/tilbud/kalender";
        const string path = "/calendar.ics";
        await CreateCentreInHamar(centre);
        await using var server = ScriptedServer.Start();
        var monday = FindPlainMonday();
        Serve(
            new CalendarEventLines("walk", "Turgruppe", monday, 11).Weekly().At("Storstua"),
            new CalendarEventLines("quiz", "Quiz", monday.AddDays(2), 18),
            new CalendarEventLines("talk", "Samtale", monday, 13)
        );

        using var staff = await SignInAtDesk("Åse Nordmann", "editor", centre);
        await staff.Open(preview);
        await staff.PressEnter(("kalender", server.At(path).AbsoluteUri));
        await PublishEntriesExcept(staff, "Samtale");

        // Opening the preview polls the calendar.
        Serve();
        await staff.Open(preview);

        void Serve(params string[] events) =>
            server.SetAnswer(
                path,
                "200 OK\nContent-Type: text/calendar",
                Encoding.UTF8.GetBytes(PublishedCalendars.Google(events))
            );
    }

    private static async Task PublishEntriesExcept(Visitor staff, string title)
    {
        foreach (var box in staff.Page.QuerySelectorAll<IHtmlInputElement>("[name=valgt]"))
        {
            box.IsChecked = !box.Closest("li")!.TextContent.Contains(title, StringComparison.Ordinal);
        }

        foreach (var inHouse in staff.Page.QuerySelectorAll<IHtmlInputElement>("[type=radio][value=ja]"))
        {
            inHouse.IsChecked = true;
        }

        await staff.Press("Oppdater programmet");
        staff.Shows("Programmet er oppdatert");
    }
}
