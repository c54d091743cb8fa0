using NetworkBackend.Tests.UnsavedTexts.Desk;

namespace NetworkBackend.Tests.Desk;

/// <summary>Steps in the form of an activity, for tests that are about something else.</summary>
internal static class ActivitySteps
{
    /// <summary>Publishes it with sign-up in the centre's own house, unless other answers are given.</summary>
    public static Task PublishActivity(this Visitor staff, params (string Name, object? Value)[] typed) =>
        staff.Press("Publiser", [("hvor", Typist.ValueOf(staff, "hvor")), ("adgang", "SignUp"), .. typed]);

    /// <summary>Saves a change that affects participants.</summary>
    public static async Task ChangeActivity(this Visitor staff, string reason, params (string, object?)[] typed)
    {
        await staff.Press("Lagre", typed);
        await staff.Press("Lagre og gi beskjed", ("grunn", reason));
    }
}
