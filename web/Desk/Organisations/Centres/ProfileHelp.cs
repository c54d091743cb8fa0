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
                "Edit your centre’s details"],
                words[
                    "Her står telefon, adresse og hva dere gjør. Folk ser det på senterets side.",
                    "Her står telefon, adresse og kva de gjer. Folk ser det på sida til senteret.",
                    "Your phone number, address and description appear on your centre’s public page."],
                words[
                    "Telefonnummeret er viktigst: Mange ringer før de tør å komme.",
                    "Telefonnummeret er viktigast: Mange ringjer før dei tør å kome.",
                    "The phone number matters most, because many people call before they feel ready to visit."]),
        ];
    }
}
