using System.ComponentModel;
using CliWrap;
using CliWrap.Buffered;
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
        Command command = Cli.Wrap(tool).WithArguments(arguments).WithWorkingDirectory(folder).WithValidation(CommandResultValidation.None)
            .WithEnvironmentVariables(all => all.Set(SettingsOfSdk()).Set((variables ?? [])!));
        try
        {
#pragma warning disable VSTHRD002 // The callers are synchronous, and CliWrap needs no synchronization context.
            BufferedCommandResult result = command.ExecuteBufferedAsync(cancellation).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
            return (result.ExitCode, result.StandardOutput, result.StandardError);
        }
        catch (Win32Exception exception)
        {
            return (-1, string.Empty, exception.GetBaseException().Message);
        }
    }

    /// <summary>The distinct lines of a tool's output that report errors, or else its first lines.</summary>
    public static string[] ErrorsIn(string text)
    {
        const int LinesMax = 10;
        string[] lines = [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct()];
        string[] errors = Array.FindAll(lines, static line => line.Contains(" error ", StringComparison.Ordinal));
        return [.. (errors.Length > 0 ? errors : lines).Take(LinesMax)];
    }

    private static Dictionary<string, string?> SettingsOfSdk()
    {
        // The welcome text of a new SDK would precede the tool's result.
        Dictionary<string, string?> variables = new() { ["DOTNET_NOLOGO"] = "1" };
        if (!RegionalData.HasIcu)
        {
            TryAdd("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "1");
        }

        // The SDK writes to the home folder at its first start.
        string settings = UserFolders.Writable(".dotnet");
        if (settings != Path.Join(UserFolders.Home, ".dotnet") && TryAdd("DOTNET_CLI_HOME", Path.GetDirectoryName(settings)))
        {
            TryAdd("NUGET_PACKAGES", UserFolders.Packages);
            TryAdd("XDG_DATA_HOME", Path.GetDirectoryName(settings));
        }

        return variables;

        bool TryAdd(string name, string? value) => Environment.GetEnvironmentVariable(name) is null && variables.TryAdd(name, value);
    }
}
