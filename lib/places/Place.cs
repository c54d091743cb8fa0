namespace NetworkBackend.Places;

/// <summary>A municipality or town.</summary>
/// <param name="CountyOrMunicipality">Its county; the municipality where a county has two places of this name.</param>
/// <param name="Latitude">In degrees (WGS 84).</param>
/// <param name="Longitude">In degrees (WGS 84).</param>
internal sealed record Place(string Name, string CountyOrMunicipality, double Latitude, double Longitude)
{
    private const double RadiusOfTheEarth = 6371;

    /// <summary>The name with the area, e.g. <c>Våler, Østfold</c>.</summary>
    public string FullName => $"{Name}, {CountyOrMunicipality}";

    /// <summary>Most places are too far north or south, which takes no trigonometry to find out.</summary>
    public bool IsWithin(double kilometres, Place other)
    {
        var northward = RadiusOfTheEarth * double.DegreesToRadians(other.Latitude - Latitude);
        return Math.Abs(northward) <= kilometres && DistanceTo(other) <= kilometres;
    }

    /// <summary>The distance in kilometres as the crow flies (haversine formula).</summary>
    public double DistanceTo(Place other)
    {
        var latitude = double.DegreesToRadians(Latitude);
        var longitude = double.DegreesToRadians(other.Latitude);
        var north = Math.Sin((longitude - latitude) / 2);
        var east = Math.Sin(double.DegreesToRadians(other.Longitude - Longitude) / 2);
        return 2
            * RadiusOfTheEarth
            * Math.Asin(Math.Sqrt((north * north) + (Math.Cos(latitude) * Math.Cos(longitude) * east * east)));
    }
}
