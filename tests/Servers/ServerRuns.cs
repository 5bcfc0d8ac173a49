using SimGraph.Hosting;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests;
using Xunit;

[assembly: LinuxOnly("servers run under ptrace")]

namespace SimGraph.Tests.Servers;

/// <summary>Runs scenarios on a computer that has their servers.</summary>
internal static class ServerRuns
{
    /// <summary>The tests share the variables and the child processes of their process.</summary>
    public const string Collection = "servers";

    private static readonly Lazy<string?> Problem = new(FindProblem);

    public static void Require() => Prerequisite.Require(Problem.Value is null, $"{Problem.Value}");

    public static RunResult Of(Func<World, IPlatform, Task> scenario, ulong seed = 1)
    {
        Require();
        return new World(new WorldOptions { Seed = seed }).Run(scenario);
    }

    public static RunResult Passing(Func<World, IPlatform, Task> scenario, ulong seed = 1)
    {
        RunResult result = Of(scenario, seed);
        Assert.True(result.Violation is null, $"seed {seed}: {result.Violation?.Message}");
        return result;
    }

    /// <summary>The real processes that the threads of this process have started.</summary>
    public static string[] Children() => Directory.GetDirectories("/proc").Select(static folder => Path.GetFileName(folder))
        .Where(static id => id.All(char.IsAsciiDigit) && ParentOf(id) == $"{Environment.ProcessId}").ToArray();

    private static string? ParentOf(string process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/stat").Split(") ")[^1].Split(' ')[1];
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static string? FindProblem()
    {
        try
        {
            _ = (HostedService.PostgreSql("db"), HostedService.Redis("cache"));
            return TraceeLauncher.FindProblem();
        }
        catch (FormatException missing)
        {
            return missing.Message;
        }
    }
}
