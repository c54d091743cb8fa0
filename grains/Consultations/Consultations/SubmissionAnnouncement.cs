using NetworkBackend.Shared.Exports;
using NetworkBackend.Shared.Exports.Markup;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>The text of the joint update that announces a submission, in the response's language.</summary>
internal static class SubmissionAnnouncement
{
    /// <summary>The id of the consultation's only announcement.</summary>
    public static UpdateId IdFor(ConsultationId id) =>
        new($"upd-{Digest.Of($"announcement of {id}", 20)}");

    public static UpdateText Of(Consultation of, Submission submission)
    {
        var names = submission.Names.ToDictionary(it => it.Id, it => MarkdownEscapes.Of(it.Name));
        var signed = new Wording(of.Response.Language).Enumerate([.. of.Response.Named.Where(it => it.IsSignature).Select(it => names[it.Centre])]);
        var (issuer, title) = (MarkdownEscapes.Of(of.Profile.Issuer), MarkdownEscapes.Of(of.Profile.Title));
        var (heading, body) = of.Response.Language switch
        {
            "en" => ($"Joint consultation response: {of.Profile.Title}", $"{signed} answered *{title}* together, to {issuer}.\n"),
            "nn" => ($"Felles høyringssvar: {of.Profile.Title}", $"{signed} har svara saman på høyringa *{title}* frå {issuer}.\n"),
            _ => ($"Felles høringssvar: {of.Profile.Title}", $"{signed} har svart sammen på høringen *{title}* fra {issuer}.\n"),
        };
        return new(of.Response.Language, WrittenText.Title(heading), body);
    }
}
