using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Start.Options;

/// <summary>Rewrites messages for an operator who sets environment variables instead of switches.</summary>
internal static partial class SettingNames
{
    /// <summary>Replaces each setting's switch with its variable. Commands, such as <c>--verify</c>, stay.</summary>
    public static string AsVariables(string message) => SwitchPattern().Replace(message, it => ToVariable(it.Value));

    private static string ToVariable(string name) =>
        OptionReader.AllOptions.FirstOrDefault(it => it.Switch == name) switch
        {
            null => name,
            _ when MaintenanceCommand.IsCommand(name) => name,
            { IsFlag: true } flag => $"{flag.Variable}=true",
            var option => option.Variable,
        };

    /// <summary>A switch at the start of a word, and so not inside a quoted value or a path.</summary>
    [GeneratedRegex(@"(?<=^|[\s(])--[a-z]+(-[a-z]+)*")]
    private static partial Regex SwitchPattern();
}
