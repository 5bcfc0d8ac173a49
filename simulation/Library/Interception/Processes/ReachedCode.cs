using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>The methods and catch blocks of the code under test that a run has reached.</summary>
internal sealed class ReachedCode
{
    private readonly List<Marks> _assemblies = [];
    private Marks? _latest;

    public IReadOnlyList<(Type Bridge, bool[] IsReached)> All =>
        [.. _assemblies.Select(static one => (Type.GetTypeFromHandle(one.Bridge)!, one.IsReached))];

    [Replaces(PatchedFiles.HookType, "Reach")]
    private static void Reach(RuntimeTypeHandle bridge, int line)
    {
        ReachedCode code = InterceptedRun.Current.Reached;
        Marks marks = code._latest is { } latest && latest.Bridge.Equals(bridge) ? latest : code._latest = code.MarksOf(bridge);
        if (line >= marks.IsReached.Length)
        {
            marks.IsReached = [.. marks.IsReached, .. new bool[line + 1]];
        }

        marks.IsReached[line] = true;
    }

    private Marks MarksOf(RuntimeTypeHandle bridge)
    {
        foreach (Marks known in _assemblies)
        {
            if (known.Bridge.Equals(bridge))
            {
                return known;
            }
        }

        _assemblies.Add(new Marks(bridge));
        return _assemblies[^1];
    }

    private sealed class Marks(RuntimeTypeHandle bridge)
    {
        public RuntimeTypeHandle Bridge => bridge;

        public bool[] IsReached { get; set; } = [];
    }
}
