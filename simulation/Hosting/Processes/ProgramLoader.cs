using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Reuse;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Processes;

/// <summary>
/// Provides each hosted process with assemblies: new copies or, in warm mode, those of an ended process with their statics reset.
/// </summary>
internal sealed class ProgramLoader
{
    private readonly ProgramPatcher _patcher;
    private readonly ReusableAssemblies? _reusable;
    private readonly List<Copy> _copies = [];

    public ProgramLoader(bool findsRaces, bool isWarm)
    {
        _patcher = new ProgramPatcher(findsRaces, ProcessAssemblies.Frameworks);
        _reusable = isWarm ? new ReusableAssemblies(_patcher, ProcessAssemblies.Frameworks) : null;
    }

    public ProcessAssemblies Load(string program, Incarnation process)
    {
        if (_reusable is not null && _copies.Find(copy => copy.Program == program && copy.IsFree) is { } free)
        {
            free.User = process;
            free.Assemblies.Statics!.Reset();
            CoreLibrary.RemoveHandlers(free.Assemblies);
            return free.Assemblies;
        }

        var assemblies = new ProcessAssemblies(program, _copies.Count, _patcher, _reusable);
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
