using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>What an e-mail says before the title of a joint text, which does not say what to do.</summary>
internal static class JointTextSteps
{
    /// <summary>Null for a task about something else.</summary>
    public static string? Of(WaitingTask task, Phrases say) =>
        (task.TextKind, task.Type) switch
        {
            _ when task.IsAskedAgain => say[
                "Teksten er endret. Svar på nytt: ",
                "Teksten er endra. Svar på nytt: ",
                "The text has changed. Answer again: "
            ],
            (JointTextKind.OpEd, WaitingTypes.Hearing) => say[
                "Velg hvem som skriver kronikken: ",
                "Vel kven som skriv kronikken: ",
                "Choose who writes the op-ed: "
            ],
            (JointTextKind.OpEd, WaitingTypes.Submission) => say[
                "Send kronikken til avisen: ",
                "Send kronikken til avisa: ",
                "Send the op-ed to the newspaper: "
            ],
            (JointTextKind.OpEd, WaitingTypes.Sent) => say["Kronikken står på trykk: ", "The op-ed is printed: "],
            (JointTextKind.OpEd, _) => Of(task.Type, say["kronikken", "the op-ed"], say),
            (JointTextKind.OralHearing, WaitingTypes.Hearing) => say[
                "Vil dere delta i høringen? ",
                "Vil de delta i høyringa? ",
                "Will you take part in the hearing? "
            ],
            (JointTextKind.OralHearing, _) => Of(
                task.Type,
                say["notatet til høringen", "notatet til høyringa", "the notes for the hearing"],
                say
            ),
            _ => Of(task.Type, say["høringssvaret", "høyringssvaret", "the joint response"], say),
        };

    /// <summary>The line that says who asks.</summary>
    public static string Sender(WaitingTask task, string name, DateTimeOffset now, Phrases say) =>
        task.Type == WaitingTypes.Signature && task.Deadline > now
            ? say[
                $"{name} spør. Svar så snart dere kan, for de kan gjøre teksten ferdig før fristen.",
                $"{name} spør. Svar så snart de kan, for dei kan gjere teksten ferdig før fristen.",
                $"{name} is asking. Answer as soon as you can, because they may finish the text before the deadline."
            ]
            : say[$"Fra {name}", $"Frå {name}", $"From {name}"];

    private static string? Of(string task, string text, Phrases say) =>
        task switch
        {
            WaitingTypes.Hearing => say[
                "Vil dere svare på høringen? ",
                "Vil de svare på høyringa? ",
                "Will you respond to the consultation? "
            ],
            WaitingTypes.Section => say[
                $"Skriv deres del av {text}: ",
                $"Skriv dykkar del av {text}: ",
                $"Write your section of {text}: "
            ],
            WaitingTypes.Discussion => say[
                $"Svar på forslag til {text}: ",
                $"Svar på forslag til {text}: ",
                $"Reply to suggestions for {text}: "
            ],
            WaitingTypes.Replaced => say[
                $"Se hva som ble endret i {text}: ",
                $"Sjå kva som vart endra i {text}: ",
                $"See what was changed in {text}: "
            ],
            WaitingTypes.Signing => say[
                $"Be sentrene signere {text}: ",
                $"Be sentera signere {text}: ",
                $"Ask the centres to sign {text}: "
            ],
            WaitingTypes.Signature => say[
                $"Les {text} og svar: ",
                $"Les {text} og svar: ",
                $"Read {text} and answer: "
            ],
            WaitingTypes.Reading => say[
                $"Les utkastet til {text}: ",
                $"Les utkastet til {text}: ",
                $"Read the draft of {text}: "
            ],
            WaitingTypes.Finishing => say[
                $"Se svarene, og gjør {text} ferdig eller gi opp: ",
                $"Sjå svara, og gjer {text} ferdig eller gi opp: ",
                $"See the answers, and finish {text} or give up: "
            ],
            WaitingTypes.Findings => say[
                $"Se etter personopplysninger i {text}: ",
                $"Sjå etter personopplysningar i {text}: ",
                $"Check {text} for personal data: "
            ],
            WaitingTypes.Sending => say[$"Send {text}: ", $"Send {text}: ", $"Send {text}: "],
            WaitingTypes.Submission => say[
                $"Lag det ferdige {text}: ",
                $"Lag det ferdige {text}: ",
                $"Finish {text}: "
            ],
            WaitingTypes.Parties => say[
                $"Se hvem som er med på {text} nå: ",
                $"Sjå kven som er med på {text} no: ",
                $"See who takes part in {text} now: "
            ],
            WaitingTypes.Joined => say[
                $"Dere er tatt med på {text}: ",
                $"De er tekne med på {text}: ",
                $"You have been added to {text}: "
            ],
            WaitingTypes.Resumed => say[
                $"Arbeidet med {text} er i gang igjen: ",
                $"Arbeidet med {text} er i gang att: ",
                $"Work on {text} has resumed: "
            ],
            WaitingTypes.Sent => say[
                $"Nå er {text} sendt: ",
                $"No er {text} sendt: ",
                $"The lead centre has sent {text}: "
            ],
            WaitingTypes.GivenUp => say[$"Arbeidet med {text} er gitt opp: ", $"Work on {text} was given up: "],
            WaitingTypes.HearingMoved => say[
                "Høringen har fått ny tid: ",
                "Høyringa har fått ny tid: ",
                "The hearing has a new time: "
            ],
            WaitingTypes.HearingCancelled => say[
                "Høringen er avlyst: ",
                "Høyringa er avlyst: ",
                "The hearing is cancelled: "
            ],
            _ => null,
        };
}
