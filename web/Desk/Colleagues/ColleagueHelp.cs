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
                    $"A leader enters the name under **{words.AddColleague}**, and passes on the link or the code."],
                words[
                    "Lenken kan brukes én gang, og må brukes innen en uke.",
                    "Lenka kan brukast éin gong, og må brukast innan ei veke.",
                    "The link works once, and must be used within a week."]),
            new(words["Hjelpe en som ikke kommer inn", "Hjelpe ein som ikkje kjem inn", "Help someone who cannot get in"],
                words[
                    $"Velg **{words.Change}** ved navnet, og så **{words.NewLink}**.",
                    $"Vel **{words.Change}** ved namnet, og så **{words.NewLink}**.",
                    $"Choose **{words.Change}** by their name, and then **{words.NewLink}**."],
                words[
                    "Er det den siste lederen? Da lager den som driver nettstedet, en ny lenke.",
                    "Er det den siste leiaren? Då lagar den som driv nettstaden, ei ny lenke.",
                    "Is it the last leader? Then the person who runs the site makes a new link."]),
            new(words["Velge hva kolleger kan gjøre", "Velje kva kollegaer kan gjere", "Choose what colleagues can do"],
                words[
                    $"**{words.RoleLabel(Role.Reader)}**: ser også utkast.",
                    $"**{words.RoleLabel(Role.Reader)}**: ser òg utkast.",
                    $"**{words.RoleLabel(Role.Reader)}**: also sees drafts."],
                words[
                    $"**{words.RoleLabel(Role.Editor)}**: publiserer også, og svarer andre sentre.",
                    $"**{words.RoleLabel(Role.Editor)}**: publiserer òg, og svarer andre senter.",
                    $"**{words.RoleLabel(Role.Editor)}**: also publishes, and replies to other centres."],
                words[
                    $"**{words.RoleLabel(Role.Leader)}**, og signere høringssvar.",
                    $"**{words.RoleLabel(Role.Leader)}**, og signere høyringssvar.",
                    $"**{words.RoleLabel(Role.Leader)}**, and sign joint responses."]),
        ];
    }
}
