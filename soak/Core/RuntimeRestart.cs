// The process replaces itself once, at startup, and keeps its process id, streams and arguments.

using System.Collections;
using System.Runtime.InteropServices;

namespace SimGraph.Soak;

/// <summary>Applies per-command runtime settings, which a project file cannot express.</summary>
internal static partial class RuntimeRestart
{
    /// <summary>Marks the restarted process, and lists the names of the variables that were added for it.</summary>
    private const string Added = "SIMGRAPH_RUNTIME_SETTINGS";

    /// <summary>
    /// Restarts the process with the settings of its command. Returns only if they are already set, are not needed, or cannot be applied.
    /// </summary>
    public static void IfUseful(string[] args)
    {
        if (Environment.GetEnvironmentVariable(Added) is { } added)
        {
            // The runtime has read them. Child processes, such as builds and hosted programs, must not inherit them.
            foreach (string name in $"{added} {Added}".Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                Environment.SetEnvironmentVariable(name, null);
            }
        }
        else if (OperatingSystem.IsLinux() && RuntimeSettings.Of(args) is { Length: > 0 } settings)
        {
            Restart(settings);
        }
    }

    private static void Restart(string[] settings)
    {
        try
        {
            string?[] command = [.. File.ReadAllText("/proc/self/cmdline").TrimEnd('\0').Split('\0'), null];
            List<string?> variables = [.. settings, $"{Added}={string.Join(' ', Array.ConvertAll(settings, RuntimeSettings.NameOf))}"];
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
