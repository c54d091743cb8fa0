using QRCoder;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>Generates QR codes for URLs.</summary>
internal static class QrCodes
{
    /// <summary>Returns the QR code as SVG.</summary>
    public static string ToSvg(string address)
    {
        using QRCodeGenerator generator = new();
        using var code = generator.CreateQrCode(address, QRCodeGenerator.ECCLevel.M);
        using SvgQRCode drawing = new(code);
        return drawing.GetGraphic(4, "#000", "#fff", drawQuietZones: true, SvgQRCode.SizingMode.ViewBoxAttribute);
    }
}
