#pragma warning disable RS0030 // The settings are on the real disk.

namespace SimGraph.Simulation.Trace.Messages;

// Files with conventional names are found before a run. Any other file counts from the moment that a program opens it, because only the
// program's code knows that `config/payments.json` has settings. A search of the whole repository would also find its test data.
/// <summary>Decides which files may have secret settings. It has no static state, so the thread of a program can use it.</summary>
internal static class SettingsPaths
{
    /// <summary>Whether a file that a program uses has a format of settings, and does not belong to the system or to a build.</summary>
    public static bool MayHaveSettings(string path)
    {
        ReadOnlySpan<char> name = Path.GetFileName(path.AsSpan());
        bool hasFormat = IsDotEnv(name) || IsSingleSecret(name) || Path.GetExtension(name)
            is ".json" or ".jsonc" or ".user" or ".xml" or ".config" or ".runsettings" or ".yaml" or ".yml"
            or ".ini" or ".toml" or ".properties" or ".cfg" or ".http" or ".rest";
        return hasFormat && !Has(name, ".deps.json") && !Has(name, ".staticwebassets.") && !Has(path, "/node_modules/")
            && !Has(path, "/wwwroot/") && !path.StartsWith("/usr/share/", StringComparison.Ordinal);
    }

    public static bool IsDotEnv(ReadOnlySpan<char> name) =>
        name.StartsWith(".env.", StringComparison.Ordinal) || name.EndsWith(".env", StringComparison.Ordinal);

    /// <summary>Whether the name is that of a setting whose value is the whole file, such as <c>Stripe__ApiKey</c>.</summary>
    public static bool IsSingleSecret(ReadOnlySpan<char> name) => Path.GetExtension(name) is "" or ".txt" or ".key"
        && (Has(name, "key") || Has(name, "secret") || Has(name, "password") || Has(name, "token") || Has(name, "ConnectionString"));

    private static bool Has(ReadOnlySpan<char> text, string part) => text.Contains(part, StringComparison.OrdinalIgnoreCase);

    public static IEnumerable<string> ConventionalIn(string folder) => !Directory.Exists(folder) ? [] :
    [
        .. Directory.GetFiles(folder, "*", new EnumerationOptions { AttributesToSkip = FileAttributes.None })
            .Where(static path => Path.GetFileName(path) is var name && (IsDotEnv(name) || Has(name, "settings") || Has(name, ".env.json")))
            .Order(StringComparer.Ordinal),
        Path.Join(folder, "Properties", "launchSettings.json"),
        Path.Join(folder, ".vscode", "settings.json"),
    ];
}
