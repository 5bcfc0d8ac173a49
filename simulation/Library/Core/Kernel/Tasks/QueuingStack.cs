using System.Diagnostics;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>The stack of a call that queues a work item to the thread pool. Short methods may be inlined into their callers.</summary>
internal sealed class QueuingStack
{
    private const string Channels = "System.Threading.Channels.";
    private const string Cancellation = "System.Threading.CancellationToken";

    // From the method that calls the thread pool outwards.
    private readonly StackFrame[] _callers;

    public QueuingStack(StackFrame[] frames)
    {
        Frames = frames;
        _callers = [.. frames.SkipWhile(static frame => OutsideCall.IsOfReport(frame) || IsOf(frame, "System.Threading.ThreadPool"))];
    }

    public StackFrame[] Frames { get; }

    /// <summary>Whether the tasks of .NET queue the item, and not a library such as a channel.</summary>
    public bool IsOfTasks =>
        _callers is [var first, ..] && first.GetMethod()?.Module == typeof(Task).Module && !IsOf(first, Cancellation);

    /// <summary>Whether the callback of a cancellation token queues the item, directly or through a channel.</summary>
    public bool IsOfCancellation =>
        Array.Find(_callers, static frame => !IsOf(frame, Channels)) is { } caller && IsOf(caller, Cancellation);

    /// <summary>Whether a channel ends the wait of a reader or a writer.</summary>
    public bool CompletesChannelOperation => _callers.TakeWhile(static frame => IsOf(frame, Channels)).ToArray() is [_, ..] ofChannel
        && (!IsOfCancellation || Array.Exists(ofChannel, static frame => frame.GetMethod()!.Name == "SignalCompletion"));

    private static bool IsOf(StackFrame frame, string typePrefix) =>
        frame.GetMethod()?.DeclaringType?.FullName?.StartsWith(typePrefix, StringComparison.Ordinal) is true;
}
