using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Editing;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>Whom a message to all participants concerns, and how organisers reach them.</summary>
internal sealed class MessageRecipients(AttendanceListModel list)
{
    /// <summary>Some mail programs cut longer links.</summary>
    private const int MaxLinkLength = 1_900;

    /// <summary>How many of them no e-mail reaches, except those who were erased.</summary>
    /// <remarks>The site's own e-mail goes only to those with a seat.</remarks>
    public int CallCount =>
        (list.CanSendMail ? list.SeatedOrAttended : Participants).Count(it =>
            list.LacksEmail(it) && (it.Details is not null || it.Person is not null)
        );

    /// <summary>Their e-mail addresses, for organisers who write in their own mail program.</summary>
    public ImmutableArray<string> Addresses =>
        [.. Participants.Select(it => it.Details?.Email).OfType<string>().Distinct(StringComparer.OrdinalIgnoreCase)];

    /// <summary>Those with a seat, and those who wait if the activity was changed.</summary>
    private IEnumerable<RegistrationView> Participants
    {
        get
        {
            var isHalted = ActivityWriter.IsPostponedOrCancelled(list.Activity);
            var waiting = list.Offered.Concat(list.WaitingList);
            return list.SeatedOrAttended.Concat(waiting.Where(it => isHalted || it.ChooseUntil is not null));
        }
    }

    /// <summary>
    /// Opens a message to all of them in a mail program. As blind copies, because nobody should learn who else comes.
    /// Null if the link would be too long.
    /// </summary>
    /// <param name="subject">Others may read it on a locked telephone, so it must not say what the activity is.</param>
    /// <param name="text">What the message has already, such as the URL of the activity's page.</param>
    public string? MailtoAllLink(string subject, string text)
    {
        var addresses = Addresses.Select(it => Uri.EscapeDataString(it).Replace("%40", "@", StringComparison.Ordinal));
        var body = Uri.EscapeDataString($"\n\n{text}");
        var link = $"mailto:?bcc={string.Join(',', addresses)}&subject={Uri.EscapeDataString(subject)}&body={body}";
        return link.Length <= MaxLinkLength ? link : null;
    }
}
