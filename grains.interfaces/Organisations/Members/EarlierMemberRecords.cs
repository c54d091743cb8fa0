using System.ComponentModel;

namespace NetworkBackend.Members;

/// <summary>Keeps source compiling that takes a record apart as an earlier release had it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierMemberRecords
{
    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this MemberProfile record,
        out string kind,
        out string name,
        out string? organisationNumber,
        out string? municipality,
        out DateOnly? municipalityFrom,
        out DateOnly? municipalityTo
    )
    {
        kind = record.Kind;
        name = record.Name;
        organisationNumber = record.OrganisationNumber;
        municipality = record.Municipality;
        municipalityFrom = record.MunicipalityFrom;
        municipalityTo = record.MunicipalityTo;
    }
}
