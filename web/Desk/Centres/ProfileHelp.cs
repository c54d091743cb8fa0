using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The help about the profile of the centre.</summary>
internal static class ProfileHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithProfile =>
        [
            new(words[
                "Rette det som står om senteret",
                "Rette det som står om senteret",
                "Correct what it says about the centre"],
                words[
                    "Her står telefon, adresse og hva dere gjør. Folk ser det på senterets side.",
                    "Her står telefon, adresse og kva de gjer. Folk ser det på sida til senteret.",
                    "This has your phone number, your address and what you do. People see it on the centre’s page."],
                words[
                    "Telefonnummeret er viktigst: Mange ringer før de tør å komme.",
                    "Telefonnummeret er viktigast: Mange ringjer før dei tør å kome.",
                    "The phone number matters most: many people ring before they dare to come."]),
        ];
    }
}
