using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>
/// Provides each hosted process with assemblies: new copies or, in warm mode, those of an ended process with their statics reset.
/// </summary>
internal sealed class ProgramLoader(HostedPlan plan, bool isWarm)
{
    private readonly Dictionary<string, RewrittenAssemblies> _rewritten = new(StringComparer.Ordinal);
    private readonly List<Copy> _copies = [];
    private readonly HookReview _hooks = new(plan);
    private readonly bool _resetsStatics = isWarm || plan.ReplacesMain;

    /// <summary>See <see cref="ProcessAssemblies.LoadListener"/>.</summary>
    public Action<bool>? LoadListener { get; init; }

    /// <summary>See the constructor of <see cref="RewrittenAssemblies"/>.</summary>
    public Func<string, bool>? Rewriter { get; init; }

    public ProcessAssemblies Load(string program, Incarnation process)
    {
        if (_resetsStatics && _copies.Find(copy => copy.Program == program && copy.IsFree) is { } free)
        {
            free.User = process;
            free.Assemblies.Statics!.Reset();
            FrameworkCaches.Clear(free.Assemblies.Assemblies);
            free.Assemblies.Sqlite.Reset();
            CoreLibrary.RemoveHandlers(free.Assemblies);
            return free.Assemblies;
        }

        var frameworks = new ProgramFrameworks(program);
        RewrittenAssemblies rewritten = RewrittenFor(frameworks);
        var assemblies = new ProcessAssemblies(program, _copies.Count, frameworks, rewritten, _hooks) { LoadListener = LoadListener };
        _copies.Add(new Copy(program, assemblies) { User = process });
        return assemblies;
    }

    /// <summary>Call only when no process of the finished run can execute again.</summary>
    public void EndRun()
    {
        _copies.ForEach(static copy => copy.User = null);
        CoreLibrary.ClearWaitThreads();
    }

    private RewrittenAssemblies RewrittenFor(ProgramFrameworks frameworks)
    {
        var patcher = new ProgramPatcher(frameworks.All)
        {
            FindsRaces = plan.FindsRaces,
            ResetsStatics = _resetsStatics,
            KeepsFrames = plan.ReplacesMain,
            ShowsOwners = plan.ReplacesMain || plan.ChecksLeaks,
        };
        if (!_rewritten.TryGetValue(patcher.Versions, out RewrittenAssemblies? rewritten))
        {
            _rewritten[patcher.Versions] = rewritten = new RewrittenAssemblies(patcher, ProgramFrameworks.Runtime, Rewriter);
        }

        return rewritten;
    }

    private sealed record Copy(string Program, ProcessAssemblies Assemblies)
    {
        public Incarnation? User { get; set; }

        public bool IsFree => User is not { IsAlive: true } && !Assemblies.IsBoundToPlugIn;
    }
}
