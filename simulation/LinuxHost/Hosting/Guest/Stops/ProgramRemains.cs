using System.Diagnostics;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Posix.Causes;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Finds the resources that a program still holds when <c>Main</c> returns. They would leak in a longer-lived process.</summary>
internal static partial class ProgramRemains
{
    // The runtime's thread that serves all sockets of a process. It never ends.
    private const string SocketThread = ".NET Sockets";

    // Ends some time after its watcher is disposed. A watcher that is not disposed is reported as a descriptor.
    private const string WatcherThread = ".NET File Watcher";

    // Ends some time after its last registered wait.
    private const string WaitThread = ".NET TP Wait";

    /// <summary>Describes each leak and its origin. What an <c>HttpClient</c> keeps for later requests is not a leak.</summary>
    public static IReadOnlyList<LeakedResource> Of(HostedProcess process, IEnumerable<HostedThread> started)
    {
        nint[] idle = [.. process.Activity.Pools.Idle()];

        // Each connection attempt of a pool has one time limit, and one socket that is connecting or in its TLS handshake.
        int attempts = process.Activity.Pools.CountAttempts();
        nint[] pooled =
        [
            .. idle,
            .. process.Descriptors.Describe()
                .Where(open => !idle.Contains(open.Number))
                .Where(static open => open.Origin?.Contains($"{NetworkHooks.Pool.Type}.", StringComparison.Ordinal) == true)
                .Select(static open => open.Number)
                .OrderByDescending(number => process.Descriptors.Socket(number) is TcpSocket { IsConnecting: true })
                .ThenByDescending(static number => number).Take(attempts),
        ];
        OwnCode own = process.OwnCode;
        var awaited = new Lazy<object?[]>(() => AwaitedByOwnCode(process), isThreadSafe: false);
        (Delegate Callback, object? State, TimerStart? Start)[] timers =
            [.. CoreLibrary.TimersOf(process.Processor).Where(static timer => !PooledConnections.IsMaintenance(timer.Callback))];
        return
        [
            .. started.Where(static thread => !thread.HasEnded && thread.Name is not (SocketThread or WatcherThread or WaitThread))
                .Select(thread => Judge(
                    With("thread", $"thread '{thread.Name}' runs", StackText.OfProgram(thread.Origin!)),
                    WorkOf("thread", thread.Origin) with { RunsOwnCode = own.Contains(OwnCode.CallerIn(thread.Origin!)) })),
            .. process.Descriptors.Describe().Where(open => !pooled.Contains(open.Number))
                .Select(open => Judge(
                    With(TypeOf(process, open.Number), string.Empty, open.Origin),
                    Resource(open.What, Array.Exists(awaited.Value, one => AwaitedOperation.DescriptorOf(one) == open.Number)))),
            .. process.Mappings.Views.Select(static view =>
                Judge(new LeakedResource("view", string.Empty), Resource($"view of file /{view.File.Path}", isAwaited: false))),
            .. timers.Where(static timer => timer.State is not CancellationTokenSource)
                .Concat(timers.Where(static timer => timer.State is CancellationTokenSource).Skip(attempts))
                .Select(timer => Judge(
                    Describe(timer.Callback, timer.State, PlaceIn(timer.Start?.Stack)),
                    WorkOfTimer(own, timer.State, timer.Start?.Stack) with
                    {
                        RunsOwnCode = CallsOwnCode(own, timer.Callback, timer.State) || (timer.State is { } state && IsAwaited(state)),
                    })),
        ];

        bool IsAwaited(object state) => Array.Exists(awaited.Value, one => one == state);
    }

    // The details below the title have the full names, by which --allow-leak accepts a leak.
    private static LeakedResource Judge(LeakedResource details, ObservedWork work)
    {
        StopRuling ruling = StopJudge.Judge(new StopEvidence(OwnerKind.Program, "Main") { Remaining = work })!;
        string separator = details.Text.StartsWith('\n') || details.Text.Length == 0 ? string.Empty : ": ";
        return details with
        {
            Text = $"{ruling.Title}{separator}{details.Text}",
            Names = $"{work.Name}{(work.State == WorkState.IsOpen ? " is open" : null)}\n{details.Text}",
            IsError = ruling.IsError,
        };
    }

    private static ObservedWork Resource(string what, bool isAwaited) =>
        new($"the {what}") { State = WorkState.IsOpen, RunsOwnCode = isAwaited };

    private static ObservedWork WorkOf(string kind, StackTrace? origin) =>
        new(origin is not null && OwnCode.CallerIn(origin) is { DeclaringType: not null } creator
            ? StartedWork.NameOf(creator, kind)
            : $"a {kind}");

    // A delay stands for the outermost of the user's methods that awaits it.
    private static ObservedWork WorkOfTimer(OwnCode own, object? state, StackTrace? origin)
    {
        IEnumerable<AsyncFrame> waiting = state is Task delay ? AsyncStack.ContinuationsOf(delay).SelectMany(AsyncFrame.In) : [];
        return waiting.LastOrDefault(frame => own.Contains(frame.Type)) is { } method
            ? new ObservedWork(StartedWork.NameOf(method.Method, "task"))
            : WorkOf("timer", origin);
    }

    private static object?[] AwaitedByOwnCode(HostedProcess process) =>
    [
        .. AwaitChains.Of(process.Activity).Where(chain => chain.Methods.Any(method => process.OwnCode.Contains(method.Type)))
            .Select(static chain => chain.Awaited),
    ];

    // The last case is System.Timers.Timer.
    private static bool CallsOwnCode(OwnCode own, Delegate callback, object? state) => own.Contains(callback.Method)
        || (state is Task delay && AsyncStack.ContinuationsOf(delay).OfType<Task>().Any(next =>
            AsyncFrame.In(next) is [_, ..] methods ? methods.Exists(method => own.Contains(method.Type))
            : Members.Read(next, "m_action") is Delegate action && own.Contains(action.Method)))
        || (Members.Read(callback.Target, CoreHooks.TimerHandler.Name) is Delegate handler && own.Contains(handler.Method));

    private static string TypeOf(HostedProcess process, nint descriptor) =>
        process.Descriptors.Socket(descriptor) is not null ? "socket"
        : process.Descriptors.Watcher(descriptor) is not null ? "watcher" : "file";

    private static LeakedResource Describe(Delegate callback, object? state, string? place)
    {
        string origin = place is null ? string.Empty : $", created by {place}";
        LeakedResource timer = state switch
        {
            Task delay when AsyncStack.Of(delay).ToList() is { Count: > 0 } methods => With(
                "delay", "a task waits for a time", string.Join(Environment.NewLine, methods.Select(static method => $"   in {method}"))),
            Task => new("delay", $"Task.Delay that is not awaited{origin}"),
            CancellationTokenSource => new("timer", $"a CancellationTokenSource with a time limit is not disposed{origin}"),
            _ when CallSites.NameOf(callback.Method) is var name && name != place => new("timer", $"a timer calls {name}{origin}"),
            _ => new("timer", $"a timer calls {place}"),
        };
        return timer with { Place = place };
    }

    private static string? PlaceIn(StackTrace? stack) => stack is null ? null : PlaceIn(StackText.OfProgram(stack));

    // The compiler names a local function <Outer>g__Name|1_0, and a lambda <>c.<Outer>b__1_0.
    private static string? PlaceIn(string? stack)
    {
        string[] frames = stack?.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries) ?? [];
        string? frame = Array.Find(frames, StackText.IsOwnFrame) ?? frames.FirstOrDefault();
        return frame?.Trim().Split(' ', '(') is not [_, var method, ..] ? null
            : method.Split('<')[0] + GeneratedName().Match(method).Groups["name"].Value;
    }

    private static LeakedResource With(string type, string what, string? origin) =>
        new(type, string.IsNullOrEmpty(origin) ? what : $"{what}{Environment.NewLine}{origin}") { Place = PlaceIn(origin) };

    [GeneratedRegex(@"^.*g__(?<name>\w+)|<(?<name>[\w.]+)>")]
    private static partial Regex GeneratedName();
}
