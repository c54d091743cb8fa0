using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Agendas;

internal static class AgendaApiRules
{
    public static ApiRule Causes =>
        new(
            [AgendaOperations.ListAgenda],
            """
            The first matching row of this table gives the cause and state.

            | `cause` | `state` | when |
            |---|---|---|
            | `called-off`, `postponed` | `cancelled` | its organisers have cancelled or postponed it |
            | `schedule-lost` | `ring-first` | a restore has lost a change of an activity's time or place, and staff have not entered both again |
            | `host-declined` | `ring-first` | the centre in whose house it is has said no. A closed day there still cancels an offering |
            | `called-off` | `ring-first` | staff have cancelled a date of an offering, but not the activity that handles the sign-up for that date |
            | `centre-closed` | `cancelled` | an offering at the centre falls on a day that the centre has closed with an [exception](/docs/manual/api/hours#weekly-times) |
            | `centre-closed` | `ring-first` | an exception closes the centre on that day, and the occurrence is either an offering that is held elsewhere or online, or an activity at the centre. A single occurrence that lasts several days keeps this state until the last closed day among them has passed |
            | `shorter-hours` | `ring-first` | the centre has shorter hours that day, and they cut into an occurrence there that starts within the usual hours |
            | `unchecked` | `ring-first` | for 180 days, nobody has confirmed that the offering still takes place. Its dates then appear only on its own page and in its own calendar |
            | `eve` | `ring-first` | it is 24 or 31 December or Easter Saturday, and staff have added neither an exception nor an activity for this date of an offering. Offerings with `holidays: open` stay `on` |

            `location` says in whose house something is. Without it, an offering is at the centre if it has the centre's
            street address, or no address and the centre's town. Letter case and abbreviations such as "gt." do not matter.
            An activity without `location` follows the centre's closings unless its place names another street or town. An
            occurrence outside the usual opening hours is not cancelled, because groups often meet in the evening.
            """
        );
}
