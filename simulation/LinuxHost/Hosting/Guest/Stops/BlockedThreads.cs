using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>The stacks of the threads of a process that are blocked at one moment.</summary>
internal sealed class BlockedThreads(IReadOnlyList<(HostedThread Thread, StackTrace Stack)> all)
{
    public IEnumerable<StackTrace> Stacks => all.Select(static one => one.Stack);

    /// <summary>Do not call this inside <c>Caller.Unsimulated</c>: each blocked thread enters that itself to read its stack.</summary>
    public static BlockedThreads Of(HostedProcess process, bool hasLines) =>
        new([.. process.Waiting.ToArray().Select(thread => (thread, Caller.Threads.StackOf(thread, hasLines)))]);

    public static IEnumerable<MethodBase> MethodsIn(StackTrace stack) =>
        stack.GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>();

    public StackTrace? StackOf(HostedThread? thread) => all.FirstOrDefault(one => one.Thread == thread).Stack;

    /// <summary>Returns the thread on which some work is blocked; null if it awaits something instead.</summary>
    public HostedThread? Find(StartedWork work)
    {
        if (work.Handle is HostedThread thread)
        {
            return StackOf(thread) is null ? null : thread;
        }

        return all.FirstOrDefault(one => MethodsIn(one.Stack).Any(work.Runs)).Thread;
    }
}
