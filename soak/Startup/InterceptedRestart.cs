// A project with the package SimGraph.Interception or SimGraph.Coyote runs on a patched copy of .NET's core, and may use ASP.NET Core. Any
// project may have newer libraries. Only the start of a process can select these, so a command with --assembly starts itself again.
//
// This code is compiled in every start of the tool, so it avoids LINQ.

using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Soak.Startup;

/// <summary>Runs a command with the patched runtime and the newer libraries of the user's assembly, if that has any.</summary>
internal static class InterceptedRestart
{
    private const string Option = "--assembly";

    /// <summary>Marks the restarted process, which must not try again.</summary>
    private const string Restarted = "SIMGRAPH_PATCHED_RUNTIME";

    /// <summary>Returns the exit code of the command; null if it has to run in this process.</summary>
    public static int? TryRun(string[] args)
    {
        if (Environment.GetEnvironmentVariable(Restarted) is not null)
        {
            Environment.SetEnvironmentVariable(Restarted, null);
            return null;
        }

        return AssemblyIn(args) is { } assembly && HostOptionsOf(assembly) is { Length: > 0 } options && !PatchedRuntime.IsCopy
            ? Run(["exec", .. options, ChildTool.EntryAssembly, .. args]) : null;
    }

    /// <summary>Returns the options of <c>dotnet exec</c> that select the runtime and the libraries of an assembly, if any.</summary>
    public static string[] HostOptionsOf(string? assembly)
    {
        if (!File.Exists(assembly))
        {
            return [];
        }

        string file = Path.GetFullPath(assembly), folder = Path.GetDirectoryName(file)!;
        string dependencies = Path.Join(folder, PatchedFiles.Folder, RuntimeInformation.RuntimeIdentifier, PatchedFiles.Dependencies);
        string settings = Path.ChangeExtension(file, ".runtimeconfig.json"), listed = Path.ChangeExtension(file, ".deps.json");

        // The copy stays in the folder when a project drops the package.
        bool isUsed = File.Exists(dependencies) && File.Exists(settings) && File.Exists(listed)
            && File.ReadAllText(listed).Contains(PatchedFiles.Folder, StringComparison.Ordinal);
        string[] patched = isUsed ? ["--runtimeconfig", settings, "--additionalprobingpath", folder] : [];
        if (NewerLibraries.DependencyFileOf(folder) is not { } newer)
        {
            return isUsed ? [.. patched, "--additional-deps", dependencies] : [];
        }

        string all = isUsed ? $"{dependencies}{Path.PathSeparator}{newer}" : newer;
        return [.. patched, "--additionalprobingpath", Path.GetPathRoot(folder)!, "--additional-deps", all];
    }

    private static string? AssemblyIn(string[] args)
    {
        int at = Array.FindIndex(args, static word => word.Split('=', ':')[0] == Option);
        return at < 0 ? null : args[at] != Option ? args[at][(Option.Length + 1)..] : at + 1 < args.Length ? args[at + 1] : null;
    }

    private static int Run(string[] arguments)
    {
        string dotnet = Path.Join(DotNetCode.Root, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");
        if (!OperatingSystem.IsWindows())
        {
            RuntimeRestart.Replace(dotnet, [dotnet, .. arguments], [$"{Restarted}=1"]);
        }

        // Windows cannot replace a process. The child gets the same Ctrl-C, and decides when the command ends.
        Console.CancelKeyPress += static (_, pressed) => pressed.Cancel = true;
        using Process child = Process.Start(new ProcessStartInfo(dotnet, arguments) { Environment = { [Restarted] = "1" } })!;
        child.WaitForExit();
        return child.ExitCode;
    }
}
