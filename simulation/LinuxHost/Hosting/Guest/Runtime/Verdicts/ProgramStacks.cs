// After an await, the real stack ends at the method that has resumed, and that is often a method of the framework. The callers that wait
// for it are found through the continuations of its task.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Captures the frames of the programs' own code for the events of one run.</summary>
internal sealed class ProgramStacks : IDisposable
{
    private readonly List<Code> _programs = [];

    /// <summary>Returns null outside the threads of .NET programs, and if no frame belongs to the program's own code.</summary>
    public string? Capture() => Caller.Process is { } process ? Caller.Unsimulated(() => CodeOf(process).Capture(process)) : null;

    /// <summary>Walks the stack of the calling thread. It is empty outside the threads of .NET programs.</summary>
    public LogicalStack Walk() => Caller.Process is { } process ? Caller.Unsimulated(() => CodeOf(process).Walk(process)) : new([], []);

    public void Dispose() => _programs.ForEach(static code => code.Dispose());

    private Code CodeOf(HostedProcess process)
    {
        Code? code = _programs.Find(known => known.Program == process.Command.Program);
        if (code is null)
        {
            _programs.Add(code = new Code(process.Command.Program, process.Assemblies));
        }

        return code;
    }

    private sealed class Code : IDisposable
    {
        private readonly Dictionary<(nint Type, object? State), SourceFrame?> _awaits;
        private readonly OwnCode _own;
        private readonly StackCapture _stacks;
        private readonly AwaitLines _lines;

        public Code(string program, ProcessAssemblies assemblies)
        {
            Program = program;
            _own = new OwnCode(program, assemblies);
            _stacks = new StackCapture(_own.Contains) { Sites = assemblies.Frames.Calls };
            _awaits = assemblies.Frames.Awaits;
            _lines = new AwaitLines(program);
        }

        public string Program { get; }

        public string? Capture(HostedProcess process) => _stacks.Join(Walk(process).Frames);

        public LogicalStack Walk(HostedProcess process)
        {
            var stack = new StackTrace();
            List<SourceFrame> frames = _stacks.Frames(stack, out MethodBase? resumed);
            AsyncFrame[] waiting = [.. Waiting(process, resumed)];
            frames.AddRange(waiting.Select(FrameOf).OfType<SourceFrame>());
            IEnumerable<MethodBase?> running = stack.GetFrames().Select(static frame => frame.GetMethod())
                .TakeWhile(static method => !Resumes(method?.DeclaringType));
            return new LogicalStack(frames, running.Concat(waiting.Select(static frame => frame.Method)).OfType<MethodBase>());
        }

        public void Dispose() => _lines.Dispose();

        private static bool Resumes(Type? type) =>
            AsyncFrame.IsRuntimeTask(type) || type?.Name.Contains("StateMachineBox", StringComparison.Ordinal) == true;

        // The callers of a runtime-async method may be suspended in its own task. Those of a state machine are always in other tasks.
        private static IEnumerable<AsyncFrame> Waiting(HostedProcess process, MethodBase? resumed)
        {
            if (!AsyncFrame.IsRuntimeTask(resumed?.DeclaringType))
            {
                return WaitingTasks(process, resumed).SelectMany(AsyncFrame.In);
            }

            return RuntimeAsyncContinuations.Resumed is { IsCompleted: false } running
                ? AsyncFrame.CallersOfResumed().Concat(AsyncStack.ContinuationsOf(running).SelectMany(AsyncFrame.In))
                : [];
        }

        private static IEnumerable<object> WaitingTasks(HostedProcess process, MethodBase? resumed)
        {
            if (resumed?.DeclaringType is { } stateMachine)
            {
                Task? running = process.Activity.Latest().FirstOrDefault(task => !task.IsCompleted
                    && task.GetType().GenericTypeArguments is [.., var type] && type.HasSameMetadataDefinitionAs(stateMachine));
                return running is null ? [] : AsyncStack.ContinuationsOf(running);
            }

            // An asynchronous call for a file is a work item of the pool.
            return Members.Read(ThreadControl.Self!.Work, "_source", "_continuationState") is Task caller
                ? AsyncStack.ContinuationsOf(caller).Prepend(caller) : [];
        }

        private SourceFrame? FrameOf(AsyncFrame waiting)
        {
            Type type = waiting.Type;
            if (!_own.Contains(type))
            {
                return null;
            }

            (nint, object?) place =
                (type.TypeHandle.Value, waiting.Address != 0 ? waiting.Address : Members.Read(waiting.State, AsyncFrame.StateField));
            if (!_awaits.TryGetValue(place, out SourceFrame? frame))
            {
                frame = _lines.Find(waiting) is var (file, line) ? StackCapture.FrameOf(waiting.Method, file, line) : null;
                _awaits[place] = frame;
            }

            return frame;
        }
    }
}
