using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.SignUps;

/// <summary>The addresses of the public registration for activities.</summary>
internal static class SignUpPaths
{
    public static string SignUpForm(ActivityId id) => $"/pamelding/{id}";

    public static string LostLink(ActivityId id) => $"{SignUpForm(id)}/mistet-lenken";

    public static OwnSignUpLinks OwnRegistration(ActivityId id, string? code) => new($"{SignUpForm(id)}/{code}");
}

/// <summary>A participant's private link, and the pages below it.</summary>
internal sealed record OwnSignUpLinks(string Path) : DeskAddress(Path)
{
    public static OwnSignUpLinks Route { get; } = SignUpPaths.OwnRegistration(new ActivityId("{id}"), "{kode}");

    public string Certificate => $"{Path}/kursbevis.docx";

    public string Minutes => $"{Path}/referat";
}
