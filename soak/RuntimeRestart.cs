// The process replaces itself once, before it has done anything: same process id, same streams, same arguments.

using System.Collections;
using System.Runtime.InteropServices;

namespace SimGraph.Soak;

/// <summary>Gives commands the runtime settings that a project file cannot give to each of them.</summary>
internal static partial class RuntimeRestart
{
    /// <summary>
    /// Starts the process anew with the settings of its command. Returns where they are set already, are not needed, or cannot be given.
    /// </summary>
    public static void IfUseful(string[] args)
    {
        if (OperatingSystem.IsLinux() && RuntimeSettings.Of(args) is { Length: > 0 } settings)
        {
            Restart(settings);
        }
    }

    private static void Restart(KeyValuePair<string, string?>[] settings)
    {
        try
        {
            string?[] command = [.. File.ReadAllText("/proc/self/cmdline").TrimEnd('\0').Split('\0'), null];
            List<string?> variables = [.. settings.Select(static setting => $"{setting.Key}={setting.Value}")];
            foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
            {
                variables.Add($"{variable.Key}={variable.Value}");
            }

            variables.Add(null);
            _ = Execute(Environment.ProcessPath!, command, [.. variables]);
        }
        catch (IOException)
        {
            // Without /proc the command works as it is, a little slower.
        }
    }

    // Returns only when it fails.
    [LibraryImport("libc", EntryPoint = "execve", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string path, string?[] arguments, string?[] environment);
}
