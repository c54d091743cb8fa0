using NetworkBackend.Attention;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities.Participants;

/// <summary>How sent details change stored ones: null keeps a field, and an empty text removes it. Pure.</summary>
internal static class RegistrantDetailsEdits
{
    /// <summary>The minimum number of digits: some public services have five-digit numbers.</summary>
    private const int ShortestNumber = 5;

    public static RegistrantDetails Empty { get; } =
        new(Name: null, Email: null, Phone: null, Note: null, ExternalId: null);

    /// <summary>True with a plausible e-mail address, or without one with a telephone number.</summary>
    public static bool HasUsableEmailOrPhone(RegistrantDetails details) =>
        details.Email is { } email
            ? EmailAddress.IsPossible(email)
            : details.Phone?.Count(char.IsAsciiDigit) >= ShortestNumber;

    public static RegistrantDetails MergeSentIntoStored(RegistrantDetails stored, RegistrantDetails sent) =>
        stored with
        {
            Name = sent.Name ?? stored.Name,
            Email = MergeSentIntoStored(stored.Email, sent.Email),
            Phone = MergeSentIntoStored(stored.Phone, sent.Phone),
            Note = MergeSentIntoStored(stored.Note, sent.Note),
            Answers = MergeSentIntoStored(stored.Answers, sent.Answers),
        };

    /// <summary>Why a correction is refused; null if it is not. Only staff can make somebody unreachable.</summary>
    public static Refusal? CheckCorrection(RegistrantDetails stored, RegistrantDetails corrected, bool isOwn)
    {
        if (string.IsNullOrWhiteSpace(corrected.Name))
        {
            return ActivityRefusals.NoName;
        }

        if (isOwn && !HasUsableEmailOrPhone(corrected) && HasUsableEmailOrPhone(stored))
        {
            return ActivityRefusals.NoContact;
        }

        return RegistrantDetailsFields.All.Check(corrected, stored);
    }

    /// <summary>Without the empty cells of a spreadsheet.</summary>
    public static RegistrantDetails WithoutEmptyFields(RegistrantDetails sent) =>
        MergeSentIntoStored(Empty with { ExternalId = sent.ExternalId }, sent);

    /// <summary>A field that was shown empty and comes back empty has not been cleared.</summary>
    public static RegistrantDetails IgnoreBlanksForUnseenFields(RegistrantDetails sent, RegistrantDetails shown)
    {
        return sent with
        {
            Phone = Changed(sent.Phone, shown.Phone),
            Note = Changed(sent.Note, shown.Note),
            Answers = sent.Answers is not { } answers
                ? null
                : answers with
                {
                    Food = Changed(answers.Food, shown.Answers?.Food),
                    Transport = Changed(answers.Transport, shown.Answers?.Transport),
                },
        };

        static string? Changed(string? sent, string? shown) => sent is "" && shown is null ? null : sent;
    }

    /// <summary>Only the fields that differ from what the organisation sent before, judged by their digests.</summary>
    public static RegistrantDetails FieldsChangedSince(
        SentParticipantDigests? before,
        SentParticipantDigests current,
        RegistrantDetails sent
    )
    {
        if (before is null)
        {
            return sent with { Name = null };
        }

        return sent with
        {
            Name = IfChanged(it => it.Name, sent.Name),
            Email = IfChanged(it => it.Email, sent.Email),
            Phone = IfChanged(it => it.Phone, sent.Phone),
            Note = IfChanged(it => it.Note, sent.Note),
            Answers = sent.Answers is not { } answers
                ? null
                : new(
                    IfChanged(it => it.Food, answers.Food),
                    IfChanged(it => it.Overnight, answers.Overnight),
                    IfChanged(it => it.Transport, answers.Transport)
                ),
        };

        T? IfChanged<T>(Func<SentParticipantDigests, string> digest, T value) =>
            digest(before) == digest(current) ? default : value;
    }

    private static string? MergeSentIntoStored(string? stored, string? sent) =>
        sent switch
        {
            null => stored,
            "" => null,
            _ => sent,
        };

    private static SignUpAnswers? MergeSentIntoStored(SignUpAnswers? stored, SignUpAnswers? sent) =>
        sent is null
            ? stored
            : new(
                MergeSentIntoStored(stored?.Food, sent.Food),
                sent.Overnight ?? stored?.Overnight,
                MergeSentIntoStored(stored?.Transport, sent.Transport)
            );
}
