using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The help about colleagues.</summary>
internal static class ColleagueHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithColleagues =>
        [
            new(words["Gi en kollega tilgang", "Gi ein kollega tilgang", "Give a colleague access"],
                words[
                    $"En leder skriver navnet under **{words.AddColleague}**, og gir lenken eller koden videre.",
                    $"Ein leiar skriv namnet under **{words.AddColleague}**, og gir lenka eller koden vidare.",
                    $"A leader enters their name under **{words.AddColleague}**, then gives them the link or QR code."],
                words[
                    "Lenken kan brukes én gang, og må brukes innen en uke.",
                    "Lenka kan brukast éin gong, og må brukast innan ei veke.",
                    "The link can be used once and expires after a week."]),
            new(words["Hjelpe en som ikke kommer inn", "Hjelpe ein som ikkje kjem inn", "Help someone who cannot sign in"],
                words[
                    $"Velg **{words.Change}** ved navnet, og så **{words.NewLink}**.",
                    $"Vel **{words.Change}** ved namnet, og så **{words.NewLink}**.",
                    $"Choose **{words.Change}** next to their name, then **{words.NewLink}**."],
                words[
                    "Da slutter den forrige lenken å virke. Kollegaen er fortsatt logget inn andre steder.",
                    "Då sluttar den førre lenka å verke. Kollegaen er framleis logga inn andre stader.",
                    "Their previous link stops working, but they stay signed in on their other devices."],
                words[
                    "Er det den siste lederen? Da lager den som driver nettstedet, en ny lenke.",
                    "Er det den siste leiaren? Då lagar den som driv nettstaden, ei ny lenke.",
                    "If your only leader is locked out, ask the site’s operator for a new link."]),
            new(words["Velge hva kolleger kan gjøre", "Velje kva kollegaer kan gjere", "Choose what colleagues can do"],
                words[
                    $"**{words.RoleLabel(Role.Reader)}**: ser også utkast.",
                    $"**{words.RoleLabel(Role.Reader)}**: ser òg utkast.",
                    $"**{words.RoleLabel(Role.Reader)}**: can see drafts as well as published content."],
                words[
                    $"**{words.RoleLabel(Role.Editor)}**: publiserer også, og svarer andre sentre.",
                    $"**{words.RoleLabel(Role.Editor)}**: publiserer òg, og svarer andre senter.",
                    $"**{words.RoleLabel(Role.Editor)}**: can publish and respond to invitations from other centres."],
                words[
                    $"**{words.RoleLabel(Role.Leader)}**, og signere høringssvar.",
                    $"**{words.RoleLabel(Role.Leader)}**, og signere høyringssvar.",
                    $"**{words.RoleLabel(Role.Leader)}** and sign joint responses."]),
        ];
    }
}
