using System.Diagnostics.CodeAnalysis;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native.Tracing;
using Xunit;

namespace SimGraph.Tests;

/// <summary>Programs that tests need besides the SDK. Each is a <see cref="Prerequisite"/>.</summary>
internal static class InstalledPrograms
{
    private static readonly Lazy<string?> TracingProblem = new(TraceeLauncher.FindProblem);

    /// <summary>The path of a program, searched in PATH and then in the given folders; null if it is absent.</summary>
    public static string? Find(string program, params IEnumerable<string> folders) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries).Concat(folders)
            .Select(folder => Path.Join(folder, OperatingSystem.IsWindows() ? $"{program}.exe" : program)).FirstOrDefault(File.Exists);

    /// <summary>The path of a program. Ends the test if it is absent.</summary>
    public static string Require(string program, params IEnumerable<string> folders)
    {
        string? path = Find(program, folders);
        RequireThat(path is not null, program);
        return path;
    }

    /// <summary>Ends the test if the simulator cannot run native programs here, as on arm64 or where ptrace is forbidden.</summary>
    public static void RequireTracing() => Prerequisite.Require(TracingProblem.Value is null, TracingProblem.Value ?? "");

    /// <summary>Ends the test if no installed server can stand in for an image in a hosted run.</summary>
    public static void RequireServer(string image)
    {
        RequireThat(InstalledServer.Find(image, Environment.GetEnvironmentVariable) is not null, image);
        RequireTracing();
    }

    /// <summary>Ends the test if a program is absent. For callers that locate the program themselves.</summary>
    public static void RequireThat([DoesNotReturnIf(false)] bool isInstalled, string program) =>
        Prerequisite.Require(isInstalled, $"the program {program} is not installed");
}
