namespace NetworkBackend.OpeningHours;

/// <summary>A centre's opening hours in an export.</summary>
/// <param name="Hours">Its current hours.</param>
[GenerateSerializer, Immutable, Alias("exported-hours")]
public sealed partial record ExportedHours(OrganisationId Centre, HoursView Hours);
