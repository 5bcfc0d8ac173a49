using System.ComponentModel;
using System.Diagnostics;
using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Runs a tool of the .NET SDK to its end. After a cancellation, the tool and its children are killed and awaited.</summary>
internal static class ToolProcess
{
    public static string Dotnet => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>A tool that cannot be started has the exit code -1.</summary>
    public static (int ExitCode, string Output, string Error) Run(
        string tool, IEnumerable<string> arguments, string folder, CancellationToken cancellation,
        Dictionary<string, string>? variables = null)
    {
        var start = new ProcessStartInfo(tool, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // The welcome text of a new SDK would precede the tool's result.
        start.Environment["DOTNET_NOLOGO"] = "1";
        AdaptToMachine(start.Environment);
        foreach ((string name, string value) in variables ?? [])
        {
            start.Environment[name] = value;
        }

        using var process = new Process { StartInfo = start };
        List<string?> output = [], error = [];
        process.OutputDataReceived += (_, line) => output.Add(line.Data);
        process.ErrorDataReceived += (_, line) => error.Add(line.Data);
        try
        {
            process.Start();
        }
        catch (Win32Exception exception)
        {
            return (-1, string.Empty, exception.Message);
        }

        using CancellationTokenRegistration kill = cancellation.Register(() => process.Kill(entireProcessTree: true));
        process.StandardInput.Close();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        process.WaitForExit();
        cancellation.ThrowIfCancellationRequested();
        return (process.ExitCode, string.Join('\n', output), string.Join('\n', error));
    }

    /// <summary>The distinct lines of a tool's output that report errors, or else its first lines.</summary>
    public static string[] ErrorsIn(string text)
    {
        const int LinesMax = 10;
        string[] lines = [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct()];
        string[] errors = Array.FindAll(lines, static line => line.Contains(" error ", StringComparison.Ordinal));
        return [.. (errors.Length > 0 ? errors : lines).Take(LinesMax)];
    }

    private static void AdaptToMachine(IDictionary<string, string?> variables)
    {
        if (!RegionalData.HasIcu)
        {
            variables.TryAdd("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "1");
        }

        // The SDK writes to the home folder at its first start.
        string settings = UserFolders.Writable(".dotnet");
        if (settings != Path.Join(UserFolders.Home, ".dotnet") && variables.TryAdd("DOTNET_CLI_HOME", Path.GetDirectoryName(settings)))
        {
            variables.TryAdd("NUGET_PACKAGES", UserFolders.Packages);
            variables.TryAdd("XDG_DATA_HOME", Path.GetDirectoryName(settings));
        }
    }
}
