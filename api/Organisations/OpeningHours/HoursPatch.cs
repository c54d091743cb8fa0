using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Centres;

namespace NetworkBackend.Api.OpeningHours;

/// <summary>
/// A change to opening hours, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a whole.
/// </summary>
[PatchOf<HoursRequest>(nameof(HoursRequest.Id))]
internal sealed partial record HoursPatch : IMergePatch
{
    /// <summary>The centre's street address, in one line. An empty string removes it.</summary>
    [StringLength(CentreContactLimits.Address)]
    public string? Address { get; init; }

    /// <summary>The centre's phone number, as displayed. An empty string removes it.</summary>
    [StringLength(CentreContactLimits.Telephone)]
    public string? Telephone { get; init; }

    /// <summary>The day on which somebody last checked all this. A change is no check.</summary>
    [Day]
    public string? Checked { get; init; }
}
