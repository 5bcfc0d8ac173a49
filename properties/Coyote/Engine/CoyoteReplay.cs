// Writes failing schedules, and replays one when `simgraph repro` requests it (see CoyoteTrace).

using System.Reflection;
using Microsoft.Coyote.Rewriting;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Coyote.Tests.Engine;

/// <summary>The single schedule that this process is to replay.</summary>
internal sealed record CoyoteReplay(CoyoteTrace Asked, string VerdictFile)
{
    /// <summary>The requested replay, or null in an ordinary run.</summary>
    internal static CoyoteReplay? Current =>
        CoyoteTrace.Setting(CoyoteTrace.ReplayVariable) is { Length: > 0 } file
        && CoyoteTrace.TryParse(File.ReadAllText(file), out CoyoteTrace? trace)
            ? new CoyoteReplay(trace, CoyoteTrace.Setting(CoyoteTrace.VerdictVariable) ?? file + ".verdict")
            : null;

    /// <summary>Writes a failing schedule to a file that <c>simgraph repro</c> accepts.</summary>
    internal static string Write(string name, string trace, string? input = null, string ending = CoyoteTrace.FileEnding)
    {
        Assembly program = typeof(CoyoteReplay).Assembly;
        string folder = CoyoteTrace.Setting(CoyoteTrace.FolderVariable) is { Length: > 0 } chosen ? chosen
            : Path.Combine(AppContext.BaseDirectory, "coyote-traces");
        Directory.CreateDirectory(folder);
        string file = Path.Combine(folder, name.Replace(' ', '-') + ending);
        File.WriteAllText(file, new CoyoteTrace
        {
            Program = program.GetName().Name!,
            Configuration = program.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration ?? "Debug",
            Test = $"{TestContext.Current.TestClass?.TestClassName}.{TestContext.Current.TestMethod?.MethodName}",
            Name = name,
            Input = input,
            Trace = trace,
        }.ToText());
        return file;
    }

    /// <summary>Replays the trace if this is the requested scenario; other scenarios of the same test run no schedule.</summary>
    internal CoyoteOutcome Run(string name, Func<string, CoyoteOutcome> replay)
    {
        if (name != Asked.Name || !RewritingEngine.IsAssemblyRewritten(typeof(CoyoteReplay).Assembly))
        {
            return CoyoteOutcome.Nothing(seed: 0);
        }

        CoyoteOutcome outcome = replay(Asked.Trace);
        File.WriteAllLines(VerdictFile, [CoyoteTrace.VerdictHead, outcome.Bug ?? string.Empty]);
        return outcome with { Trace = Asked.Trace };
    }
}
