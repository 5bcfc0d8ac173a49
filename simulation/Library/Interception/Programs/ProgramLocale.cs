using System.Globalization;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Reads the time zone and the culture from the variables of a built program, as .NET does on Linux.</summary>
internal static class ProgramLocale
{
    private static readonly string[] CultureVariables = ["LC_ALL", "LC_MESSAGES", "LANG"];

    /// <summary>Returns null without the variable. An unknown zone is UTC.</summary>
    public static TimeZoneInfo? ZoneOf(IReadOnlyDictionary<string, string> variables) => variables.GetValueOrDefault("TZ") is not { } name
        ? null : TimeZoneInfo.TryFindSystemTimeZoneById(name.TrimStart(':'), out TimeZoneInfo? zone) ? zone : TimeZoneInfo.Utc;

    /// <summary>Returns null without such a variable. A name without a language, such as <c>C.UTF-8</c>, is invariant.</summary>
    public static CultureInfo? CultureOf(IReadOnlyDictionary<string, string> variables)
    {
        if (CultureVariables.Select(variables.GetValueOrDefault).FirstOrDefault(static one => one is [_, ..]) is not { } locale)
        {
            return null;
        }

        try
        {
            string name = locale.Split('.', '@')[0].Replace('_', '-');
            bool isInvariant = name is "C" or "POSIX"
                || variables.GetValueOrDefault("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT")?.ToUpperInvariant() is "1" or "TRUE";
            return isInvariant ? CultureInfo.InvariantCulture : CultureInfo.GetCultureInfo(name);
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }
}
