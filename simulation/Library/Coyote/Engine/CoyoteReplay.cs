// Writes failing schedules, and replays one when `simgraph repro` requests it (see CoyoteTrace).

using System.Reflection;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Engine;

/// <summary>The single schedule that this process is to replay.</summary>
internal sealed record CoyoteReplay(CoyoteTrace Asked, string TraceFile)
{
    private const int NameLengthMax = 150;

    /// <summary>The requested replay, or null in an ordinary run.</summary>
    /// <exception cref="ArgumentException">The variable does not name a trace that can be replayed.</exception>
    internal static CoyoteReplay? Current => Environment.GetEnvironmentVariable(CoyoteTrace.ReplayVariable) switch
    {
        null or "" => null,
        var file when Path.Exists(file) && CoyoteTrace.TryParse(File.ReadAllText(file), out CoyoteTrace? trace) =>
            trace.HasSeed ? new(trace, file) : throw new ArgumentException($"{file}: {CoyoteTrace.WithoutSeed}"),
        var file =>
            throw new ArgumentException($"{CoyoteTrace.ReplayVariable}={file}: expected the full path of the trace of a failed test"),
    };

    /// <summary>Writes a failing schedule to a file that <c>simgraph repro</c> accepts.</summary>
    internal static string Write(ScheduleSearch search, string trace, string ending = CoyoteTrace.FileEnding)
    {
        string folder = Environment.GetEnvironmentVariable(CoyoteTrace.FolderVariable) is { Length: > 0 } chosen ? chosen
            : Path.Combine(AppContext.BaseDirectory, "coyote-traces");
        Directory.CreateDirectory(folder);
        string name = string.Concat(
            search.Name.Take(NameLengthMax)
                .Select(static letter => char.IsLetterOrDigit(letter) || letter is '.' or '_' or ',' ? letter : '-'));
        string file = Path.GetFullPath(Path.Combine(folder, name + ending));
        File.WriteAllText(file, new CoyoteTrace
        {
            Program = search.Program.GetName().Name!,
            Configuration = search.Program.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration ?? "Debug",
            Test = search.Method,
            Name = search.Name,
            Trace = trace,
        }.ToText());
        return file;
    }

    /// <summary>Replays the trace if this is the requested scenario; other scenarios of the same test run no schedule.</summary>
    internal CoyoteOutcome Run(string name, Func<string, CoyoteOutcome> replay)
    {
        // Only the tool tells apart the rows of a theory that share a name.
        if (name != Asked.Name && name != Asked.Name.Split('+')[0])
        {
            return CoyoteOutcome.Nothing(seed: 0);
        }

        CoyoteOutcome outcome = replay(Asked.Trace);
        if (Environment.GetEnvironmentVariable(CoyoteTrace.VerdictVariable) is { Length: > 0 } verdict)
        {
            File.WriteAllLines(verdict, [CoyoteTrace.VerdictHead, outcome.Bug ?? string.Empty]);
        }

        return outcome with { Trace = Asked.Trace, TraceFile = TraceFile };
    }
}
