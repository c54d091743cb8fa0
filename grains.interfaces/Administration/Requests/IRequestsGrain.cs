using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Requests;

/// <summary>
/// Answers people who ask what is stored about them, and erases it. Keyed by the centre that was asked, or by the
/// installation. A centre's leaders see their own participants and colleagues, operators everybody. The audit log says
/// who did what, without the searched words and without names.
/// </summary>
[Alias("request")]
public interface IRequestsGrain : IGrainWithStringKey
{
    /// <summary>
    /// Finds people. For a centre: by parts of the name in any order, or by a complete e-mail address or telephone
    /// number. For the installation only by the latter, in any way of writing it. For a centre, it also finds the texts
    /// that mention them, and that its leaders may correct or erase.
    /// </summary>
    /// <param name="command">Its id must not be derived from the words, because it is stored.</param>
    /// <param name="words">The name, address or number.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    [Alias("find"), ResponseTimeout("00:01:00")]
    Task<Outcome<FoundPeople>> SearchPeople(Command command, [Verbatim] string words, CancellationToken cancellation);

    /// <summary>Returns everything about somebody. Ids of others are left out.</summary>
    [Alias("show")]
    Task<Outcome<StoredData>> DiscloseSubjectData(Command command, DataSubject subject, CancellationToken cancellation);

    /// <summary>
    /// Erases everything about somebody, and ends their role. Returns what is left, because another organisation or an
    /// operator has to erase it. Includes <see cref="EraseNameInHiddenAnswers"/> for their name. Safe to repeat.
    /// </summary>
    [Alias("erase"), ResponseTimeout("00:01:00")]
    Task<Outcome<DataSubject>> EraseSubjectData(Command command, DataSubject subject, CancellationToken cancellation);

    /// <summary>
    /// Removes a full name from the hidden answers of a centre's evaluations, which no search reports. Neither the
    /// result nor the audit log says whether any had it. Safe to repeat.
    /// </summary>
    /// <param name="command">Its id must not be derived from the name, because it is stored.</param>
    [Alias("erase-name-in-hidden-answers"), ResponseTimeout("00:01:00")]
    Task<Refusal?> EraseNameInHiddenAnswers(Command command, [Verbatim] string name, CancellationToken cancellation);
}
