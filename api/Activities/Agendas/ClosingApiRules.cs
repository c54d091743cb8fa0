using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Agendas;

internal static class ClosingApiRules
{
    public static ApiRule ClosingWithChoices =>
        new(
            [ClosingOperations.CloseDays],
            """
            Adds an exception to the centre's [opening hours](/docs/centres#putHours), and settles its own offerings and
            activities on those days. Each participant gets at most one message. Once the request is accepted, the
            server finishes it, also after a crash.

            | `goesAhead` | an offering | an activity |
            |---|---|---|
            | `false` | its times on the closed days, or in the closed hours, are cancelled | those days are cancelled, and a course keeps its other days |
            | `true` | it stays `on` | it stays `on`, and nobody is notified |
            | no choice | `cancelled` in the house, and `ring-first` elsewhere or during shorter hours | `ring-first` in the house |

            Nothing is cancelled that has ended, or that people have come to. `occurrences` shows the result. To settle
            a closing that is saved already, send it again with the choices. A closing with other days or another reason
            is a new one, and earlier choices to go ahead lapse.

            A choice for an activity also needs the permission `activities.write`, and one for an offering needs
            `offerings.write`.
            """
        );

    public static ApiRule ReopeningWithChoices =>
        new(
            [ClosingOperations.ReopenDays],
            """
            Takes days out of the centre's closings, whose other days stay closed. Each day gets back the times that it
            had, and the offerings that only the closing cancelled. A day with shorter hours is not closed: change its
            exception with `PATCH /v1/centres/{id}/hours`.

            Each other cancellation on these days needs a choice, if the key can undo it. `closing.choice_missing` names
            the items. `goesAhead: true` undoes the cancellation, also during shorter hours: participants keep their seats,
            and get one message. An activity cannot return after its start. Nothing returns on a day that stays closed, or
            that the program or calendar which sends the item has cancelled or removed.
            """
        );
}
