using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>The texts of the frame around every desk page.</summary>
internal static class ShellWords
{
    extension(DeskWords words)
    {
        public string ExampleCentresNotice => words[
            "Dette er eksempelsentre.", "Dette er eksempelsenter.", "These are example centres."];
        public string AccountAndLanguage => words["Konto og språk", "Konto og språk", "Account and language"];
    }
}
