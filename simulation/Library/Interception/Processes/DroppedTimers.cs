using SimGraph.Simulation.Interception.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>
/// Stops a <see cref="Timer"/> to which nothing refers, as the next garbage collection does. Most runs have no collection, so that the
/// timer is also found as a leak.
/// </summary>
internal static class DroppedTimers
{
    private const uint RunsPerCollection = 4, MillisecondsMax = 2000;

    [Replaces(PatchedFiles.HookType, "DropTimer")]
    private static void Drop(object timer, string place)
    {
        InterceptedRun run = InterceptedRun.Current;
        (World world, Incarnation process) = (run.World, run.Process.Incarnation);

        // The largest answers mean a collection, so that shrinking removes one that the failure does not need.
        const uint Without = (RunsPerCollection - 1) * MillisecondsMax;
        if (!world.Scheduler.HasPicks && !StaticFields.IsInSharedInitializer
            && world.ChooseOptional("memory.collection", RunsPerCollection * MillisecondsMax) is >= Without and var drawn)
        {
            _ = new Alarm(world, TimeSpan.FromMilliseconds(drawn - Without), () =>
            {
                run.Part<ProcessTimers>().Delete(RuntimeMembers.Read(RuntimeMembers.Read(timer, "_timer"), "_timer")!);
                if (process.IsAlive && world.Trace.IsRecording)
                {
                    world.Trace.Note(process.Machine, "memory", $"a garbage collection stops the timer of {place}: nothing refers to it");
                }
            });
        }
    }
}
