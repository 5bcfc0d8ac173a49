using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Ends a run of tests as soon as threads wait for each other's locks, even if the test waits for none of them.</summary>
internal static class LockCycles
{
    /// <summary>Called before a thread blocks on its <see cref="HostedThread.AwaitedLock"/>.</summary>
    public static void Check(HostedThread self)
    {
        HostedProcess process = self.Process!;
        if (process.MainReplacement is null || self is not { AwaitedLock: not null, Actor.Locks: [_, ..] })
        {
            return;
        }

        List<HostedThread> cycle = [self];
        while (process.Waiting.FirstOrDefault(other => Blocks(other, cycle[^1]) && !cycle.Contains(other)) is { } holder)
        {
            cycle.Add(holder);
            if (Blocks(self, holder))
            {
                process.Races.Deadlocked = cycle;
                string statement = $"Deadlock: each of {cycle.Count} threads holds a lock that another one waits for.";
                process.Machine.World.Fail(ViolationClass.Liveness, HostedChecks.Hang, statement);
                return;
            }
        }
    }

    private static bool Blocks(HostedThread holder, HostedThread waiter) =>
        holder is { AwaitedLock: not null, Actor: { } actor } && Array.IndexOf(actor.Locks, waiter.AwaitedLock) >= 0;
}
