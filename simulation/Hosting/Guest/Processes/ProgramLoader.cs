using SimGraph.Hosting.Guest.Rewriting;
using SimGraph.Hosting.Guest.Threads;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Processes;

/// <summary>
/// Provides each hosted process with assemblies: new copies or, in warm mode, those of an ended process with their statics reset.
/// </summary>
internal sealed class ProgramLoader
{
    private readonly RewrittenAssemblies _rewritten;
    private readonly List<Copy> _copies = [];

    public ProgramLoader(HostedPlan plan, bool isWarm)
    {
        bool isOfTests = plan.Test is not null;
        var patcher = new ProgramPatcher(ProcessAssemblies.Frameworks)
        {
            FindsRaces = plan.FindsRaces,
            ResetsStatics = isWarm || isOfTests,
            KeepsFrames = isOfTests,
            ShowsOwners = isOfTests || plan.ChecksLeaks,
        };
        _rewritten = new RewrittenAssemblies(patcher, runtime: Path.GetFullPath(Path.Join(ProcessAssemblies.Frameworks[0], "../../..")));
    }

    /// <summary>See <see cref="ProcessAssemblies.LoadListener"/>.</summary>
    public Action<bool>? LoadListener { get; init; }

    public ProcessAssemblies Load(string program, Incarnation process)
    {
        if (_rewritten.ResetsStatics && _copies.Find(copy => copy.Program == program && copy.IsFree) is { } free)
        {
            free.User = process;
            free.Assemblies.Statics!.Reset();
            free.Assemblies.Sqlite.Reset();
            CoreLibrary.RemoveHandlers(free.Assemblies);
            return free.Assemblies;
        }

        var assemblies = new ProcessAssemblies(program, _copies.Count, _rewritten) { LoadListener = LoadListener };
        _copies.Add(new Copy(program, assemblies) { User = process });
        return assemblies;
    }

    /// <summary>Call only when no process of the finished run can execute again.</summary>
    public void EndRun()
    {
        _copies.ForEach(static copy => copy.User = null);
        CoreLibrary.ClearWaitThreads();
    }

    private sealed record Copy(string Program, ProcessAssemblies Assemblies)
    {
        public Incarnation? User { get; set; }

        public bool IsFree => User is not { IsAlive: true } && !Assemblies.HasPlugIns;
    }
}
