using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Activities.Certificates;

/// <summary>The phrases of a certificate.</summary>
internal sealed class CertificateWording(string language)
{
    private readonly PhraseSelector _say = new(language);

    public string Title => _say["Deltakerbevis", "Deltakarbevis", "Certificate of attendance"];
    public string ParticipantLabel => _say["Deltaker", "Deltakar", "Participant"];
    public string ActivityLabel => _say["Aktivitet", "Activity"];
    public string DateLabel => _say["Dato", "Date"];
    public string AttendanceLabel => _say["Til stede", "Til stades", "Attendance"];
    public string PlaceLabel => _say["Sted", "Stad", "Location"];
    public string OnlinePlaceText => _say["Digitalt", "Online"];
    public string DurationLabel => _say["Varighet", "Lengd", "Duration"];
    public string OrganiserLabel => _say["Arrangør", "Organiser"];
    public string OrganisersLabel => _say["Arrangører", "Arrangørar", "Organisers"];

    /// <summary>The number of guests, placed after the name.</summary>
    public string AndGuests(int number) =>
        number == 1
            ? _say["og 1 annen", "og 1 annan", "and 1 other"]
            : _say[$"og {number} andre", $"and {number} others"];

    /// <summary>A number of days, out of all if their number is known.</summary>
    public string DaysAttended(int attended, int? all) =>
        all switch
        {
            { } days => _say[
                $"{attended} av {days} dager",
                $"{attended} av {days} dagar",
                $"{attended} of {days} days"
            ],
            _ when attended == 1 => _say["1 dag", "1 day"],
            _ => _say[$"{attended} dager", $"{attended} dagar", $"{attended} days"],
        };

    /// <summary>A duration in hours and minutes.</summary>
    public string Length(int hours, int minutes)
    {
        var wholeHours =
            hours == 1 ? _say["1 time", "1 hour"] : _say[$"{hours} timer", $"{hours} timar", $"{hours} hours"];
        var moreMinutes =
            minutes == 1
                ? _say["1 minutt", "1 minute"]
                : _say[$"{minutes} minutter", $"{minutes} minutt", $"{minutes} minutes"];
        return (hours, minutes) switch
        {
            (_, 0) => wholeHours,
            (0, _) => moreMinutes,
            _ => $"{wholeHours} {_say["og", "and"]} {moreMinutes}",
        };
    }

    /// <summary>The sentence that confirms attendance, from the person and the activity's title.</summary>
    public string AttendanceSentence(string who, string title) =>
        _say[$"{who} deltok på «{title}».", $"{who} took part in “{title}”."];
}
