using NetworkBackend.DeclaredTexts;
using NetworkBackend.Notifications;

namespace NetworkBackend.Activities.Participants;

/// <summary>How sent details change stored ones: null keeps a field, and an empty text removes it. Pure.</summary>
internal static class RegistrantDetailsEdits
{
    /// <summary>The minimum number of digits: some public services have five-digit numbers.</summary>
    private const int MinNumberLength = 5;

    public static RegistrantDetails Empty { get; } =
        new(Name: null, Email: null, Phone: null, Note: null, ExternalId: null);

    /// <summary>True with a plausible e-mail address, or without one with a telephone number.</summary>
    public static bool HasUsableEmailOrPhone(RegistrantDetails details) =>
        details.Email is { } email ? EmailAddress.IsPossible(email) : IsUsablePhone(details.Phone);

    public static bool IsUsablePhone(string? phone) => phone?.Count(char.IsAsciiDigit) >= MinNumberLength;

    /// <summary>True if the note or an answer differs. A form sends "no" for a question that had no answer.</summary>
    public static bool HasOtherNeeds(RegistrantDetails before, RegistrantDetails after)
    {
        return NeedsIn(before) != NeedsIn(after);

        static (string, string, string, bool) NeedsIn(RegistrantDetails details) =>
            (
                Normalise(details.Note),
                Normalise(details.Answers?.Food),
                Normalise(details.Answers?.Transport),
                details.Answers?.Overnight ?? false
            );

        static string Normalise(string? text) => (text ?? "").ReplaceLineEndings("\n").Trim();
    }

    public static RegistrantDetails MergeSentIntoStored(
        RegistrantDetails storedDetails,
        RegistrantDetails sentDetails
    ) =>
        storedDetails with
        {
            Name = sentDetails.Name ?? storedDetails.Name,
            Email = MergeSentIntoStored(storedDetails.Email, sentDetails.Email),
            Phone = MergeSentIntoStored(storedDetails.Phone, sentDetails.Phone),
            Note = MergeSentIntoStored(storedDetails.Note, sentDetails.Note),
            Answers = MergeSentIntoStored(storedDetails.Answers, sentDetails.Answers),
        };

    /// <summary>Why a correction is refused; null if it is not. Only staff can make somebody unreachable.</summary>
    public static Refusal? CheckCorrection(RegistrantDetails storedDetails, RegistrantDetails corrected, bool isOwn)
    {
        if (string.IsNullOrWhiteSpace(corrected.Name))
        {
            return ActivityRefusals.NoName;
        }

        if (isOwn && !HasUsableEmailOrPhone(corrected) && HasUsableEmailOrPhone(storedDetails))
        {
            return ActivityRefusals.NoContact;
        }

        return RegistrantDetailsFields.All.Check(corrected, storedDetails);
    }

    /// <summary>Without the empty cells of a spreadsheet.</summary>
    public static RegistrantDetails WithoutEmptyFields(RegistrantDetails sentDetails) =>
        MergeSentIntoStored(Empty with { ExternalId = sentDetails.ExternalId }, sentDetails);

    /// <summary>A field that was shown empty and comes back empty has not been cleared.</summary>
    public static RegistrantDetails IgnoreBlanksForUnseenFields(
        RegistrantDetails sentDetails,
        RegistrantDetails shownDetails
    )
    {
        return sentDetails with
        {
            Phone = Changed(sentDetails.Phone, shownDetails.Phone),
            Note = Changed(sentDetails.Note, shownDetails.Note),
            Answers = sentDetails.Answers is not { } answers
                ? null
                : answers with
                {
                    Food = Changed(answers.Food, shownDetails.Answers?.Food),
                    Transport = Changed(answers.Transport, shownDetails.Answers?.Transport),
                },
        };

        static string? Changed(string? sent, string? shown) => sent is "" && shown is null ? null : sent;
    }

    /// <summary>Only the fields that differ from what the organisation sent before, judged by their digests.</summary>
    public static RegistrantDetails FieldsChangedSince(
        SentParticipantDigests? before,
        SentParticipantDigests current,
        RegistrantDetails sentDetails
    )
    {
        if (before is null)
        {
            return sentDetails with { Name = null };
        }

        return sentDetails with
        {
            Name = IfChanged(it => it.Name, sentDetails.Name),
            Email = IfChanged(it => it.Email, sentDetails.Email),
            Phone = IfChanged(it => it.Phone, sentDetails.Phone),
            Note = IfChanged(it => it.Note, sentDetails.Note),
            Answers = sentDetails.Answers is not { } answers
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

    private static SignUpAnswers? MergeSentIntoStored(SignUpAnswers? storedAnswers, SignUpAnswers? sentAnswers) =>
        sentAnswers is null
            ? storedAnswers
            : new(
                MergeSentIntoStored(storedAnswers?.Food, sentAnswers.Food),
                sentAnswers.Overnight ?? storedAnswers?.Overnight,
                MergeSentIntoStored(storedAnswers?.Transport, sentAnswers.Transport)
            );
}
