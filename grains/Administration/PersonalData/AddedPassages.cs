using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Formats.PersonalDataDetector.Names;

namespace NetworkBackend.PersonalData;

/// <summary>Finds the possible personal data that a text adds to what is public in its place. Pure.</summary>
internal sealed class AddedPassages
{
    private readonly PublicationTexts _texts;
    private readonly ParticipantNames _participants;
    private readonly KnownPassages _public = new();

    /// <summary>
    /// Apart from the others, because the minutes' own check has no participants and must find nothing that the desk
    /// did not ask about.
    /// </summary>
    private readonly KnownPassages _publicParticipants = new();

    public AddedPassages(PublicationTexts texts)
    {
        _texts = texts;
        _participants = new(texts.ParticipantNames);
        foreach (var text in texts.Public)
        {
            foreach (var (passage, what) in FindPassages(text).Concat(FindNames(text)))
            {
                _public.Add(what, passage.Mentions);
            }

            foreach (var (passage, what) in FindParticipants(text))
            {
                _publicParticipants.Add(what, passage.Mentions);
            }
        }
    }

    /// <summary>The added passages in the text's order, with their canonical forms.</summary>
    public IEnumerable<(PossibleFinding Passage, string What)> FindIn(string text)
    {
        var added = FindPassages(text).Where(IsAdded).ToList();
        CoveredCharacters covered = new(text.Length);
        foreach (var (passage, _) in added)
        {
            covered.TryCover(passage);
        }

        // A new name can stand within a statement that is public already.
        var participants = FindParticipants(text)
            .Where(it => !_publicParticipants.Contains(it.What, it.Passage.Mentions));
        var names = FindNames(text).Concat(participants).Where(IsAdded);
        added.AddRange(names.Where(it => covered.TryCover(it.Passage)));
        return added.OrderBy(it => it.Passage.From);
    }

    private bool IsAdded((PossibleFinding Passage, string What) found) =>
        !_public.Contains(found.What, found.Passage.Mentions);

    private IEnumerable<(PossibleFinding Passage, string What)> FindPassages(string text) =>
        _texts.FindsOnlyInLinks
            ? PersonalDataInLinks.FindEncoded(text)
            : PersonalDataInLinks.FindInTextAndLinks(text, _texts.FindsNames);

    private IEnumerable<(PossibleFinding Passage, string What)> FindNames(string text) =>
        _texts.FindsNames ? PersonalDataCheck.FindNamesInMinutes(text) : [];

    private IEnumerable<(PossibleFinding Passage, string What)> FindParticipants(string text) =>
        _texts.ParticipantNames.IsEmpty ? [] : PersonalDataCheck.FindParticipants(text, _participants);
}
