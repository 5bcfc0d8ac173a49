// Walking a stack is fast compared with finding its source lines. So each call site is formatted once, and equal stacks share one string.
//
// A send or a file change that a library's background loop makes has no stack frames of the tested code.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Trace;

/// <summary>Captures the frames of the tested code for the events of one run.</summary>
/// <param name="isOwn">Whether a method belongs to the tested code.</param>
internal sealed class StackCapture(Func<MethodBase, bool> isOwn)
{
    private const int FramesMax = 12;

    private readonly HashSet<string> _stacks = new(StringComparer.Ordinal);

    /// <summary>Creates the capture for code that runs in the process of the simulator.</summary>
    public StackCapture()
        : this(static method => CallSites.IsOwn(method.DeclaringType))
    {
    }

    /// <summary>The frame of each known call site; null outside the tested code. Runs of the same code may share them.</summary>
    public Dictionary<(nint Method, int Offset), SourceFrame?> Sites { get; init; } = [];

    public static SourceFrame FrameOf(MethodBase method, string? file, int line)
    {
        // A local function is called <Outer>g__Name|0_1, and its state machine has that name in brackets.
        string generated = method.Name == "MoveNext" ? method.DeclaringType!.Name : method.Name;
        string local = generated.Split(">g__") is [_, .., var rest] ? $".{rest.Split('|')[0]}" : string.Empty;
        return new SourceFrame(CallSites.NameOf(method) + local, SourceLines.NameOf(file), line);
    }

    /// <summary>Returns one frame on each line, innermost first; null if there is none.</summary>
    public string? Capture() => Join(Frames(new StackTrace(), out _));

    /// <summary>
    /// Returns the frames down to the async method that has resumed. The frames below it belong to the code that has completed its await.
    /// </summary>
    /// <param name="stack">The stack of the calling thread, without source lines.</param>
    /// <param name="resumed">The <c>MoveNext</c> of that method, or the runtime's dispatcher; null if none has resumed.</param>
    public List<SourceFrame> Frames(StackTrace stack, out MethodBase? resumed) =>
        Frames(stack, hasLines: false, out resumed)
        ?? Frames(new StackTrace(fNeedFileInfo: true), hasLines: true, out resumed)!;

    public string? Join(List<SourceFrame> frames)
    {
        string stack = string.Join('\n', frames.Take(FramesMax));
        return stack.Length == 0 ? null : _stacks.TryGetValue(stack, out string? known) || !_stacks.Add(stack) ? known : stack;
    }

    // Returns null if it needs a source line that the stack does not have.
    private List<SourceFrame>? Frames(StackTrace stack, bool hasLines, out MethodBase? resumed)
    {
        List<SourceFrame> frames = [];
        MethodBase? stateMachine = resumed = null;
        foreach (StackFrame frame in stack.GetFrames())
        {
            if (frame.GetMethod() is not { DeclaringType: { } type } method)
            {
                continue;
            }

            if (type == typeof(Scheduler) || type.Name.Contains("StateMachineBox", StringComparison.Ordinal))
            {
                resumed = type == typeof(Scheduler) ? null : stateMachine;
                break;
            }

            if (type.Name == "RuntimeAsyncTask`1")
            {
                resumed = method;
                break;
            }

            stateMachine = method.Name == "MoveNext" ? method : stateMachine;
            (nint, int) site = (method.MethodHandle.Value, frame.GetILOffset());
            if (!Sites.TryGetValue(site, out SourceFrame? own))
            {
                bool isWanted = isOwn(method);
                if (isWanted && !hasLines)
                {
                    return null;
                }

                // Methods without a line are generated wrappers, but an async method also has none while it leaves a using block.
                isWanted = isWanted && (frame.GetFileName() is not null || method == stateMachine);
                Sites[site] = own = isWanted ? FrameOf(method, frame.GetFileName(), frame.GetFileLineNumber()) : null;
            }

            if (own is not null)
            {
                frames.Add(own);
            }
        }

        return frames;
    }
}
