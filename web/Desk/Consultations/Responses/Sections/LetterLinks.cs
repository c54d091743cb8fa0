using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>Has a letter's links checked when it is finished. Programs add links without being asked.</summary>
internal sealed class LetterLinks(IGrainFactory grains)
{
    public async Task<TextsToPublish?> LoadTexts(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<ConsultationId>() is not { } id)
        {
            return null;
        }

        var grain = grains.Consultation(id);
        var response = await grain.GetResponse(request.By, cancellation);
        if (!response.Succeeded)
        {
            return null;
        }

        var links = request.Context.Links.Response(id);
        List<PublicText> texts = [];
        foreach (var section in response.Value.Sections)
        {
            var stored = await grain.GetSection(request.By, section.Number, cancellation);
            texts.Add(new(stored.Value?.Text ?? "", section.Title, links.Section(section.Number)));
        }

        var statements = response.Value.Verdicts.Select(it => new PublicText(
            it.Text ?? "",
            request.Context.Site.NameOf(it.Centre),
            links.Path
        ));
        return new([.. texts, .. statements], AlreadyPublicTexts: []) { AsksOnlyAboutLinks = true };
    }
}
