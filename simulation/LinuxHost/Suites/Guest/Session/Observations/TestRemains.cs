// The creation stack identifies the owner of a thread, timer or descriptor. These are rare, so every run captures it, without lines.
// An async method is attributed by its type, and gets a stack only in a described run.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Finds the tasks, threads, timers, sockets and files that the user's code has created in a test, and has not ended.</summary>
/// <param name="session">The run.</param>
/// <param name="threads">Describes blocked threads.</param>
/// <param name="own">The user's code.</param>
/// <param name="singleton">Has a value in work that a class constructor has started.</param>
internal sealed class TestRemains(TestSession session, ThreadControl threads, OwnCode own, AsyncLocal<object?> singleton)
{
    private const int StacksMax = 1000;
    private const int ReportedMax = 5;

    // Null stands for a timer that belongs to no test.
    private readonly List<(object Resource, StackTrace? Stack)> _created = [];
    private readonly List<(Task Task, StackTrace? Stack)> _methods = [];
    private (nint Number, string What, string? Origin)[] _open = [];
    private Task[] _ready = [];
    private int _compactAt = StacksMax;
    private bool _hasSkippedResources;

    public void OnCreated(object resource)
    {
        if (HasRoom())
        {
            _created.Add((resource, Capture()));
        }
    }

    /// <summary>Called whenever a timer is set.</summary>
    public void OnTimer(object timer, bool isWorkOfTest)
    {
        // A delay or a time limit matters only if a task waits for it, and then that task is reported.
        if (!_hasSkippedResources && CoreLibrary.StateOfTimer(timer) is not (Task or CancellationTokenSource)
            && !_created.Exists(known => known.Resource == timer) && HasRoom())
        {
            _created.Add((timer, isWorkOfTest ? Capture() : null));
        }
    }

    public void OnAsyncMethod(Task method)
    {
        if (_methods.Count >= _compactAt)
        {
            _methods.RemoveAll(static known => known.Task.IsCompleted);
            _compactAt = StacksMax + (2 * _methods.Count);
        }

        bool hasStack = session.Run.IsDescribed && _compactAt == StacksMax && _methods.Count < StacksMax;
        _methods.Add((method, hasStack ? AsyncFrame.StackOfNew(method) : null));
    }

    /// <summary>Called shortly before <see cref="Collect"/>. A method that is ready now and has not resumed by then never will.</summary>
    public void NoteReadyMethods() => _ready = Caller.Unsimulated(() => _methods
        .Where(method => OwnFrameOf(method.Task) is not null)
        .Select(static method => AsyncFrame.AwaitedIn(method.Task)).OfType<Task>().Where(static awaited => awaited.IsCompleted).ToArray());

    /// <summary>Called before the process exits, which closes its descriptors.</summary>
    public void Collect() => _open = [.. session.Process.Descriptors.Describe()];

    /// <summary>Returns null if nothing is left. In a run of several tests, a leak has no certain owner.</summary>
    /// <param name="result">The result of the passing test.</param>
    /// <param name="changedFields">The static fields that have changed after its end.</param>
    public TestRunResult? Judge(TestRunResult result, IReadOnlyList<string> changedFields)
    {
        if (session.Run.Tests.Count != 1)
        {
            return null;
        }

        if (_hasSkippedResources)
        {
            NotedGaps.Add(CheckLimits.ThreadsAndTimers.Gap);
        }

        Leak[] leaks = [.. Resources(), .. Tasks(), .. BlockedWorkers()];
        if (leaks is [])
        {
            return null;
        }

        StopRuling RulingOf(Leak leak)
        {
            ObservedWork work = leak.Work with { IsShared = leak.Work.IsShared || changedFields is not [] };
            return StopJudge.Judge(new StopEvidence(OwnerKind.Test, "the test") { Remaining = work })!;
        }

        StopRuling gravest = leaks.Select(RulingOf).MinBy(static ruling => ruling.Order)!;
        IEnumerable<string> lines = leaks.GroupBy(static leak => leak.Signature, StringComparer.Ordinal).Take(ReportedMax)
            .SelectMany(same => LinesOf(RulingOf(same.First()), same.First(), same.Count()))
            .Concat(changedFields.Take(ReportedMax).Select(static field => $"- The static field {field} has changed since."))
            .Concat(gravest.Advice());
        return result with
        {
            Verdict = TestVerdict.Leak,
            Test = session.Run.Tests[0].Name,
            IsHarmless = gravest.IsMinor,
            Signature = $"leak {leaks.Select(static leak => leak.Signature).Min(StringComparer.Ordinal)}",
            Message = string.Join('\n', lines),
        };
    }

    private static IEnumerable<string> LinesOf(StopRuling ruling, Leak leak, int count) =>
        leak.Frames.Prepend($"- {ruling.Title}{leak.Detail}.{(count > 1 ? $" There are {count} of these." : null)}");

    private static string[] FramesOf(StackTrace? stack) => TestFailureText.UserFrames(stack?.ToString());

    private bool HasRoom()
    {
        _hasSkippedResources |= _created.Count == CheckLimits.ThreadsAndTimers.Max;
        return !_hasSkippedResources;
    }

    private AsyncFrame? OwnFrameOf(Task task) => task.IsCompleted ? null : AsyncFrame.In(task).FindLast(frame => own.Contains(frame.Type));

    private StackTrace Capture() => Caller.Unsimulated(() => new StackTrace(session.Run.IsDescribed));

    private IEnumerable<Leak> Resources() =>
        from created in _created
        let kind = created.Stack is null ? null : KindOf(created.Resource)
        where kind is not null
        let creator = own.CreatorIn(created.Stack!)
        where creator is not null
        select Describe(created.Resource, kind, creator) with { Frames = session.Run.IsDescribed ? FramesOf(created.Stack) : [] };

    private Leak Describe(object resource, string kind, MethodBase creator)
    {
        string signature = $"{kind} {CallSites.NameOf(creator)}";
        if (resource is nint number)
        {
            var open = new ObservedWork($"the {Array.Find(_open, one => one.Number == number).What}") { State = WorkState.IsOpen };
            return new Leak(signature, open with { IsShared = true }, $". It was created by {CallSites.NameOf(creator)}");
        }

        string? detail = resource is HostedThread { Name: not "thread" } thread && kind == "thread" ? $" (thread '{thread.Name}')" : null;
        return new Leak(signature, new ObservedWork(StartedWork.NameOf(creator, kind)), detail);
    }

    /// <summary>Returns null for a resource that has ended.</summary>
    private string? KindOf(object resource) => resource switch
    {
        HostedThread { HasEnded: true } => null,
        HostedThread task when CoreHooks.LongRunningThread.Names.Contains(task.Name) => "task",
        HostedThread runtime when runtime.Name.StartsWith(".NET ", StringComparison.Ordinal) => null,
        HostedThread => "thread",
        nint number when !Array.Exists(_open, open => open.Number == number) => null,
        nint number => session.Process.Descriptors.Socket(number) is null ? "file" : "socket",
        _ => Members.Read(resource, "_dueTime") is uint.MaxValue ? null : "timer",
    };

    private List<Leak> Tasks()
    {
        (Task Task, StackTrace? Stack)[] suspended = [.. _methods.Where(method => OwnFrameOf(method.Task) is { IsAwaiting: true })];
        var all = new HashSet<object>(suspended.Select(static method => method.Task), ReferenceEqualityComparer.Instance);
        using var source = new AwaitLines(session.Process.Command.Program);
        return
        [
            .. from method in suspended
               where !AsyncStack.ContinuationsOf(method.Task).Any(all.Contains)
                   && !(AsyncFrame.AwaitedIn(method.Task) is Task awaited && _ready.Contains(awaited))
               let frame = OwnFrameOf(method.Task)!
               let line = session.Run.IsDescribed ? source.Of(frame) : string.Empty
               let work = new ObservedWork(StartedWork.NameOf(frame.Method, "task"))
               select new Leak($"task {frame.Name}", work, $". It still waits{line}") { Frames = FramesOf(method.Stack) },
        ];
    }

    private IEnumerable<Leak> BlockedWorkers() =>
        from worker in session.Process.Waiting.ToArray()
        let action = Members.Read(worker.Work, "m_action") as Delegate
        where action is not null && own.Contains(action.Method) && !IsOfSingleton(worker.Work!)
        let work = new ObservedWork(StartedWork.NameOf(action.Method, "task")) { IsShared = true }
        select new Leak($"task {CallSites.NameOf(action.Method)}", work, ". It still blocks a thread of the pool")
        {
            Frames = session.Run.IsDescribed && ThreadControl.Self is null ? TestFailureText.UserFrames(threads.Describe(worker)) : [],
        };

    private bool IsOfSingleton(object task)
    {
        bool isMarked = false;
        if (Members.Read(task, "CapturedContext") is ExecutionContext context)
        {
            ExecutionContext.Run(context, _ => isMarked = singleton.Value is not null, null);
        }

        return isMarked;
    }

    // The detail continues the title. Baselines contain the signature.
    private sealed record Leak(string Signature, ObservedWork Work, string? Detail)
    {
        public string[] Frames { get; init; } = [];
    }
}
