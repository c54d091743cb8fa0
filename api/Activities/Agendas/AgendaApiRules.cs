using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Selections;

namespace NetworkBackend.Api.Agendas;

internal static class AgendaApiRules
{
    public static ApiRule WhatCountsAsAnOccurrence =>
        new(
            [AgendaOperations.ListAgenda],
            """
            Each item in the agenda is an occurrence, which is one meeting of a weekly offering or one day of an
            activity. If an offering takes place several times on one day, the ids are numbered in order of time.

            - An activity has one occurrence for each day of its programme, with that day's start and end times. Without
              a programme it has a single occurrence, even if it lasts several days. An activity that has a month but no
              exact date yet is left out.
            - A day that was cancelled from a course stays listed as `cancelled` until it has ended.
            - If one date of an offering needs sign-up, staff create an activity on that date, and name the offering in
              its `offering` field. That activity replaces the date in the agenda, and the occurrence has the ids of
              both the offering and the activity. If the offering meets several times that day, the activity replaces
              the meeting that is nearest in time.

            `forWhom` lists the target groups, and is empty if the occurrence is for everybody. The tag `pårørende` adds
            the group `relatives`, and the tag `unge` adds `young-people`. For an activity, these two tags are the only
            way to set `forWhom`.

            Feeds and `agenda.ics` show the price and the target groups in the description of an entry. The calendars
            that participants subscribe to, such as those under `/calendars/offerings` and `/calendars/appointments`,
            show neither, because a participant's family may see the calendar.

            Closing the centre for a day cancels an activity only if its organisers
            [choose that](/docs/centres#closeDays).

            `guessed` is true if the server had to guess the place, for example from a misspelt name.

            If an offering matches `topic`, `tag`, `kind` or `q`, you also get any activity that replaces one of its dates.

            If staff gave no `reason` for a cancelled or uncertain date, the server generates one in Bokmål, Nynorsk or
            English.
            """
        );

    public static ApiRule CausesAndStates =>
        new(
            [AgendaOperations.ListAgenda],
            """
            **Cancelled and uncertain dates.** The first matching row gives the cause and state.

            | `cause` | `state` | when |
            |---|---|---|
            | `called-off`, `postponed` | `cancelled` | its organisers have cancelled or postponed it |
            | `schedule-lost` | `ring-first` | a restore has lost a change of an activity's time or place, and staff have not entered both again |
            | `host-declined` | `ring-first` | the centre in whose house it is has said no. A closed day there still cancels an offering |
            | `called-off` | `ring-first` | staff have cancelled a date of an offering, but not the activity that handles the sign-up for that date |
            | `centre-closed` | `cancelled` | an offering at the centre falls on a day that the centre has closed with an [exception](/docs/centres#putHours) |
            | `centre-closed` | `ring-first` | an exception closes the centre on that day, and the occurrence is either an offering that is held elsewhere or online, or an activity at the centre. A single occurrence that lasts several days keeps this state until the last closed day among them has passed |
            | `shorter-hours` | `ring-first` | the centre has shorter hours that day, and they cut into an occurrence there that starts within the usual hours |
            | `unconfirmed` | `ring-first` | it, or the offering whose date it is, follows a calendar that has a change which waits for staff, lacks it, or cannot be read |
            | `unchecked` | `ring-first` | for 180 days, nobody has confirmed that the offering still takes place. Its dates then appear only on its own page and in its own calendar |
            | `eve` | `ring-first` | it is 24 or 31 December or Easter Saturday, and staff have added neither an exception nor an activity for this date of an offering. Offerings with `holidays: open` stay `on` |

            A closing leaves an occurrence `on` if it had ended, or people had come to it, when the closing was saved.

            `location` says on which centre's premises (its house) something is. Without it, an offering is at the
            centre if it has the centre's street address, or no address and the centre's town. Letter case and
            abbreviations such as "gt." do not matter. An activity without `location` follows the centre's closings
            unless its place names another street or town. An occurrence outside the usual opening hours is not
            cancelled, because groups often meet in the evening.
            """
        );

    public static ApiRule StatesInOtherFormats =>
        new(
            [AgendaOperations.ListAgenda],
            """
            Other formats show the states as follows:

            | format | `ring-first` | `cancelled` |
            |---|---|---|
            | calendars | `TENTATIVE`, and "Ring først" in the title | `CANCELLED`, and `AVLYST:` before the title |
            | `activities.rss` and the snippet for other websites | "Ring først:" before the title | "Avlyst:" before the title |
            | structured data for search engines | left out | `EventCancelled` for an activity |

            For a cancelled date of an offering, structured data gives the next date that does take place instead.
            """
        );

    public static ApiRule FeedEntryDatesAndIds =>
        new(
            [FeedOperations.GetActivityFeed, SelectionOperations.GetAgendaFeed],
            """
            Lists what is on, with only the next date of each offering and activity. If you send `from`, feeds instead
            have each item's first date in the requested period, even if that date has passed. A cancelled date is
            followed by the next one that takes place. With `days`, feeds list every date in so many days.

            An item's start and end times are in its title. Items have no `pubDate`, because websites would sort by it
            and so change the order. Each date has its own `guid`, so that feed readers show next week's meeting of a
            group as a new item.

            In feeds, a corrected entry keeps its id. If staff remove a date that a feed has already shown, the entry
            stays in the feed, marked as cancelled, until the date has passed. Some feed readers never show corrections
            of an entry that they already have.
            """
        );
}
