using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Recognising;

namespace NetworkBackend.Activities;

/// <summary>
/// Digests of the fields that an organisation last sent about a participant. When it sends them again, only fields that
/// it has changed since are corrected, so that a list does not undo what the participant has changed.
/// </summary>
internal sealed record SentParticipantDigests(
    string Name,
    string Email,
    string Phone,
    string Note,
    string Organisation,
    string Mode,
    string Party,
    string ShareOf,
    string Food = SentParticipantDigests.Nothing,
    string Overnight = SentParticipantDigests.Nothing,
    string Transport = SentParticipantDigests.Nothing
)
{
    private const string Nothing = "-";

    /// <summary>Enough to tell two values of one field apart.</summary>
    private const int Digits = 16;

    /// <summary>Without the answers, which not every list has.</summary>
    private const int Fields = 8;

    public static SentParticipantDigests Of(NewRegistration registration, Func<string, string> digest)
    {
        string Part(string field, string? value) =>
            string.IsNullOrWhiteSpace(value) ? Nothing : digest($"sent {field}\n{value}")[..Digits];
        registration = registration with { Details = ContactComparison.NormaliseDetails(registration.Details!) };
        return new(
            NameDigest(registration.Details!.Name!, digest),
            Part("email", registration.Details.Email),
            Part("phone", registration.Details.Phone),
            Part("note", registration.Details.Note),
            Part("organisation", registration.Organisation?.Value),
            Part("mode", registration.IsModeOmitted ? null : registration.Mode.ToString()),
            Part("party", registration.Party.ToString(CultureInfo.InvariantCulture)),
            Part("share", registration.ShareOf?.Value),
            Part("food", registration.Details.Answers?.Food),
            Part("overnight", registration.Details.Answers?.Overnight?.ToString()),
            Part("transport", registration.Details.Answers?.Transport)
        );
    }

    /// <summary>The same with what was sent before, where the organisation leaves out a field now.</summary>
    public SentParticipantDigests FillOmittedFrom(SentParticipantDigests? before, NewRegistration sentRegistration)
    {
        if (before is null)
        {
            return this;
        }

        return this with
        {
            Email = sentRegistration.Details!.Email is null ? before.Email : Email,
            Phone = sentRegistration.Details.Phone is null ? before.Phone : Phone,
            Note = sentRegistration.Details.Note is null ? before.Note : Note,
            Organisation = sentRegistration.Organisation is null ? before.Organisation : Organisation,
            Mode = sentRegistration.IsModeOmitted ? before.Mode : Mode,
            Food = sentRegistration.Details.Answers?.Food is null ? before.Food : Food,
            Overnight = sentRegistration.Details.Answers?.Overnight is null ? before.Overnight : Overnight,
            Transport = sentRegistration.Details.Answers?.Transport is null ? before.Transport : Transport,
        };
    }

    /// <summary>True with the same e-mail address or telephone number.</summary>
    public bool HasSameEmailOrPhone(SentParticipantDigests other) =>
        (Email != Nothing && Email == other.Email) || (Phone != Nothing && Phone == other.Phone);

    /// <summary>Those of the current details that are still as they were sent.</summary>
    /// <param name="details">The current details.</param>
    /// <param name="current">Their digests.</param>
    public RegistrantDetails DetailsStillAsSent(RegistrantDetails details, SentParticipantDigests current) =>
        new(
            Name == current.Name ? details.Name : null,
            Email == current.Email ? details.Email : null,
            Phone == current.Phone ? details.Phone : null,
            Note == current.Note ? details.Note : null,
            details.ExternalId
        )
        {
            Answers = details.Answers is not { } answers
                ? null
                : new(
                    Food == current.Food ? answers.Food : null,
                    Overnight == current.Overnight ? answers.Overnight : null,
                    Transport == current.Transport ? answers.Transport : null
                ),
        };

    /// <summary>
    /// The current details without what was sent. The name stays, and the address or number by which the person was
    /// recognised.
    /// </summary>
    /// <param name="details">The current details.</param>
    /// <param name="current">Their digests.</param>
    public RegistrantDetails WithoutSentDetails(RegistrantDetails details, SentParticipantDigests current) =>
        new(
            details.Name,
            details.Email,
            Phone == current.Phone && details.Email is not null ? null : details.Phone,
            Note == current.Note ? null : details.Note,
            null
        )
        {
            Answers = details.Answers is not { } answers
                ? null
                : new(
                    Food == current.Food ? null : answers.Food,
                    Overnight == current.Overnight ? null : answers.Overnight,
                    Transport == current.Transport ? null : answers.Transport
                ),
        };

    /// <summary>The same for names that differ only in capital letters, spaces and hyphens.</summary>
    public static string NameDigest(string name, Func<string, string> digest) =>
        digest($"sent name\n{Fingerprint.Normalise(name)}")[..Digits];

    /// <summary>The digest of the name in a column with the text of a participant, as SQL.</summary>
    public static string NameDigestSql(string column) =>
        string.Create(CultureInfo.InvariantCulture, $"SUBSTR({column}, 1, {Digits})");

    /// <summary>Reads what <see cref="ToString"/> wrote; null for participants of releases before 0.4.0.</summary>
    public static SentParticipantDigests? Parse(string? text)
    {
        if (text?.Split(' ') is not { Length: Fields or Fields + 3 } parts)
        {
            return null;
        }

        SentParticipantDigests sentDigests = new(
            parts[0],
            parts[1],
            parts[2],
            parts[3],
            parts[4],
            parts[5],
            parts[6],
            parts[7]
        );
        var hasAnswers = parts.Length > Fields;
        return hasAnswers
            ? sentDigests with
            {
                Food = parts[8],
                Overnight = parts[9],
                Transport = parts[10],
            }
            : sentDigests;
    }

    public override string ToString() =>
        string.Join(' ', Name, Email, Phone, Note, Organisation, Mode, Party, ShareOf, Food, Overnight, Transport);
}
