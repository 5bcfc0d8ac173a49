using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Native;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Describes the calls in which the threads of a native program are blocked.</summary>
internal static class NativeWaitReport
{
    private const int ThreadsMax = 12;

    public static IEnumerable<string> Lines(NativeProgram program) => Waits(program).Select(wait => $"On {program.Machine.Name}, {wait}");

    public static IEnumerable<string> Waits(NativeProgram program)
    {
        List<NativeThread> threads = [.. program.Processes.SelectMany(static process => process.Threads)];
        IEnumerable<string> lines = threads.Take(ThreadsMax).Select(static thread => $"{NativeMachines.NameOf(thread)} "
            + (thread.WaitsFor is null ? $"is in {CallNames.Of(thread.LastCall)}"
                : $"waits for {thread.WaitsFor} in {CallNames.Of(thread.LastCall)} since {FaultLog.Seconds(thread.WaitingSince)}"));
        return threads.Count > ThreadsMax ? lines.Append($"there are {threads.Count - ThreadsMax} more threads.") : lines;
    }
}
