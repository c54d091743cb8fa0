using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>The text of the joint update that announces a submission, in the response's language.</summary>
internal static class SubmissionAnnouncement
{
    /// <summary>The id of the consultation's only announcement.</summary>
    public static UpdateId IdFor(ConsultationId id) => new($"upd-{Digest.Of($"announcement of {id}", 20)}");

    public static UpdateText Compose(Consultation consultation, Submission submission)
    {
        var names = submission.Names.ToDictionary(it => it.Id, it => MarkdownEscapes.Escape(it.Name));
        var signatures = consultation
            .Response.NamedVerdictsInLetterOrder(submission.Names)
            .Where(it => it.IsSignature)
            .ToArray();
        DocumentPhrases phrases = new(consultation.Response.Language);
        var signed = phrases.JoinSigners(
            signatures.Select(it => (names[it.Centre], it.HasReservation ? phrases.WithReservation : null))
        );
        var issuer = MarkdownEscapes.Escape(consultation.Profile.Issuer);
        var title = MarkdownEscapes.Escape(consultation.Profile.Title);
        PhraseSelector say = new(consultation.Response.Language);
        var (label, sentence) = consultation.Profile.Kind switch
        {
            JointTextKind.OpEd => (
                say["Kronikk", "Op-ed"],
                say[
                    $"{signed} har skrevet kronikken *{title}* i {issuer}.",
                    $"{signed} har skrive kronikken *{title}* i {issuer}.",
                    $"{signed} wrote the op-ed *{title}* in {issuer}."
                ]
            ),
            JointTextKind.OralHearing => (
                say["Muntlig høring", "Munnleg høyring", "Oral hearing"],
                say[
                    $"{signed} står bak et notat til den muntlige høringen *{title}* hos {issuer}.",
                    $"{signed} står bak eit notat til den munnlege høyringa *{title}* hos {issuer}.",
                    $"{signed} agreed on notes for the oral hearing *{title}*, held by {issuer}."
                ]
            ),
            _ when signatures.Length == 1 => (
                say["Høringssvar", "Høyringssvar", "Consultation response"],
                say[
                    $"{signed} har svart på høringen *{title}* fra {issuer}.",
                    $"{signed} har svara på høyringa *{title}* frå {issuer}.",
                    $"{signed} responded to the consultation *{title}* from {issuer}."
                ]
            ),
            _ => (
                say["Felles høringssvar", "Felles høyringssvar", "Joint consultation response"],
                say[
                    $"{signed} har svart sammen på høringen *{title}* fra {issuer}.",
                    $"{signed} har svara saman på høyringa *{title}* frå {issuer}.",
                    $"{signed} responded jointly to the consultation *{title}* from {issuer}."
                ]
            ),
        };
        return new(
            consultation.Response.Language,
            StoredTextFactory.TruncateTitle($"{label}: {consultation.Profile.Title}"),
            $"{sentence}\n"
        );
    }
}
