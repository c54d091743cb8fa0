using System.Collections;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>Tracks which characters are part of a finding.</summary>
internal sealed class CoveredCharacters
{
    private readonly BitArray _characters;

    public CoveredCharacters(int length) => _characters = new(length);

    public CoveredCharacters(CoveredCharacters other) => _characters = new(other._characters);

    public bool Overlaps(PossibleFinding finding)
    {
        for (var at = finding.From; at < finding.To; at++)
        {
            if (_characters[at])
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Marks the passage, unless another finding overlaps it.</summary>
    public bool TryCover(PossibleFinding finding)
    {
        if (Overlaps(finding))
        {
            return false;
        }

        for (var at = finding.From; at < finding.To; at++)
        {
            _characters[at] = true;
        }

        return true;
    }
}
