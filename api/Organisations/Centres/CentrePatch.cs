using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Centres;

namespace NetworkBackend.Api.Centres;

/// <summary>
/// A change to a centre's profile, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a
/// whole.
/// </summary>
[PatchOf<CentreRequest>(nameof(CentreRequest.Id))]
[FixedField("closed", "use POST …/close or …/reopen")]
[FixedField("successor", "use POST …/close")]
internal sealed partial record CentrePatch : IMergePatch
{
    public BoardPatch? Board { get; init; }

    public ContactPatch? Contact { get; init; }

    /// <summary>The id of one of its pictures. An empty string removes it.</summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Picture { get; init; }

    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public CentreProfile ApplyAndConvertToProfile(CentreRequest current)
    {
        var patched = ApplyTo(current) with
        {
            Board = Board?.ApplyTo(current.Board ?? new()) ?? current.Board,
            Contact = Contact?.ApplyTo(current.Contact ?? new()),
            Picture = Picture,
            Logo = Logo,
        };
        return patched.ToProfile();
    }
}

/// <summary>Changes to a centre's board. Omitted fields stay the same.</summary>
[PatchOf<BoardRecord>(nameof(BoardRecord.State))]
internal sealed partial record BoardPatch : IMergePatch;

/// <summary>Changes to a centre's contact details. Omitted fields stay the same.</summary>
[PatchOf<ContactRecord>]
internal sealed partial record ContactPatch : IMergePatch;
