// The process replaces itself once, at startup, and keeps its process id, streams and arguments.

using System.Collections;
using System.Runtime.InteropServices;

namespace SimGraph.Soak.Startup;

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

    /// <summary>Replaces this process with a program that gets further environment variables. Returns only if that fails.</summary>
    public static void Replace(string program, string[] command, string[] settings)
    {
        List<string?> variables = [.. settings];
        foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
        {
            variables.Add($"{variable.Key}={variable.Value}");
        }

        _ = Execute(program, [.. command, null], [.. variables, null]);
    }

    private static void Restart(string[] settings)
    {
        try
        {
            string[] command = File.ReadAllText("/proc/self/cmdline").TrimEnd('\0').Split('\0');
            string names = string.Join(' ', Array.ConvertAll(settings, RuntimeSettings.NameOf));
            Replace(Environment.ProcessPath!, command, [.. settings, $"{Added}={names}"]);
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
