using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>
/// Gives each process other hash codes of strings, where the user's code takes them for a purpose of its own. A class of which the
/// scenario has created an object keeps the real codes, because that object may be a table that several machines share.
/// </summary>
internal static class StringHashes
{
    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(PatchedFiles.HookType, "CreateTable")]
    private static void Create(RuntimeTypeHandle type) => _ = Run.Process.Machine == Run.World.Harness
        && !StaticFields.IsInSharedInitializer && Run.Part<ClassesOfScenario>().Add(type.Value);

    // The user's own comparer may have stable codes.
    [Replaces(PatchedFiles.HookType, "ShiftHash")]
    private static int Shift(int real, object? comparer, RuntimeTypeHandle caller)
    {
        if (StaticFields.IsInSharedInitializer || (comparer is not null && !DotNetCode.Includes(comparer.GetType().Assembly)))
        {
            return 0;
        }

        // The first answer holds for the rest of the process.
        Decisions decisions = Run.Process.Part<Decisions>();
        if (!decisions.TryGetValue(caller.Value, out bool varies))
        {
            decisions[caller.Value] = varies =
                CodeOwners.IsOfUser(Type.GetTypeFromHandle(caller)!.Assembly) && !Run.Part<ClassesOfScenario>().Contains(caller.Value);
        }

        Incarnation process = Run.Process.Incarnation;
        ulong salt = StableHash.Combine(StableHash.Combine(Run.World.Options.Seed, (ulong)process.Machine.Index), (ulong)process.Number);
        return varies ? (int)StableHash.Mix(StableHash.Combine(salt, (uint)real)) - real : 0;
    }

    private sealed class ClassesOfScenario : HashSet<nint>;

    private sealed class Decisions : Dictionary<nint, bool>;
}
