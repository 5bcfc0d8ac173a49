// The return of a test's function is a stop, and StopPolicy says what may outlive it. Unlike the simulator, a schedule can reach that
// moment while another thread is in the middle of its work. If that work has only signalled the test, and takes no further step, it does no
// harm.
//
// The check takes no step of its own, so it changes no schedule.

using System.Reflection;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Hooks.Patched;
using SimGraph.Coyote.Platform;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Engine;

/// <summary>Applies the <see cref="StopPolicy"/> to a schedule: when its function has returned, and again when nothing can run.</summary>
internal sealed class EndCheck(Schedule schedule, CoyoteClock clock, CoyotePlatform platform)
{
    private const int ShownMax = 8;

    private Leftover[] _unawaited = [];
    private Leftover[] _running = [];
    private int _tasksAtReturn = int.MaxValue;
    private int _stepsAtReturn;

    internal void Begin()
    {
        using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
        Leftover[] alive = Find();
        _tasksAtReturn = schedule.Tasks.All.Count;
        if (alive is [])
        {
            return;
        }

        // A method that awaits running work ends with it.
        HashSet<Task> ending = [.. Resumptions.Of(schedule.Tasks.All.Where(IsRunning))];
        ILookup<bool, Leftover> byRunning = alive.Where(MustAwait).ToLookup(
            one => one.Subject is RunningWork or StartedThread || (one.Subject is WaitingMethod method && ending.Contains(method.Task)));
        (_unawaited, _running, _stepsAtReturn) = ([.. byRunning[false]], [.. byRunning[true]], StepLog.Count);
    }

    internal Violation[] Conclude(LeakSearch leaks, bool allowsCancelledLoops)
    {
        using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
        Leftover[] unawaited = _running is [] || StepLog.Count == _stepsAtReturn ? _unawaited : [.. _unawaited, .. _running];
        var verdict = new LeakVerdict(leaks.Findings, "coyote.outlived", MessageOf, leaks.AskGrowth);
        verdict.NoteUnawaited(unawaited.Where(one => one.Kind == LeftoverKind.OfUser && !allowsCancelledLoops));
        return verdict.Conclude(Find(), unawaited.Where(static one => one.Subject is WaitingMethod { Task.IsCompleted: true }));
    }

    private static string MessageOf(IReadOnlyList<Leftover> alive) => "The function of the test has returned; still alive: "
        + string.Join('\n', alive.Select(static one => $"{one}").Distinct().Take(ShownMax));

    // The timer of a timeout needs a step to unwind, and nothing can await a callback.
    private static bool MustAwait(Leftover left) => left.Subject switch
    {
        WaitingMethod method => StopPolicy.IsUnawaited(method),
        RunningWork work => !TaskInternals.IsAwaited(work.Task),
        _ => left.Subject is not (ScheduleTimer or BlockedThread),
    };

    private static bool IsRunning(Task task) => !task.IsCompleted
        && (task.Status == TaskStatus.Running || (TaskInternals.StateMachineOf(task) is { } machine && TaskInternals.IsRunning(machine)));

    // The platform reports the tasks of scopes itself.
    private static bool IsJudged(MethodBase code) =>
        !BlockedThread.IsOfEngine(code) && code.DeclaringType?.DeclaringType != typeof(TaskScope);

    private static Leftover? LeftoverOf(Task running, LeftoverOwners owners)
    {
        object? machine = TaskInternals.StateMachineOf(running);
        Delegate? body = TaskInternals.DelegateOf(running);
        MethodInfo? code = machine is null ? body?.Method : WaitingMethod.MoveNextOf(machine);
        return code is null || !CallSites.IsOwn(code.DeclaringType) || !IsJudged(code) ? null
            : owners.OfThread(new RunningWork(running, code), code, running, body?.Target, RuntimeMembers.Read(machine, "<>4__this"))
                with { Name = WaitingMethod.NameOf(code) };
    }

    // Such a thread runs a callback, as of the thread pool or of a timer.
    private static bool IsUnlisted(BlockedThread blocked, StartedThread[] threads, Leftover[] running) => !blocked.BelongsToProcess
        && !Array.Exists(threads, started => started.Thread == blocked.Thread)
        && blocked.Methods is [_, ..] methods && Array.TrueForAll(methods, method => IsJudged(method)
            && !Array.Exists(running, work => ((RunningWork)work.Subject).Code.HasSameMetadataDefinitionAs(method)));

    private Leftover[] Find()
    {
        Task[] tasks = [.. schedule.Tasks.All.Where(static task => !task.IsCompleted).Distinct()];
        WaitingMethod[] methods =
        [
            .. tasks.Select(static task => WaitingMethod.Of(task, owner: null, includesDotNet: true)).OfType<WaitingMethod>()
                .Where(static method => IsJudged(method.Method)),
        ];
        (ScheduleTimer[] timers, StartedThread[] threads) = (clock.SetTimers(), [.. schedule.Threads.Alive]);
        var owners = new LeftoverOwners(
            methods, timers.Select(static timer => timer.State), schedule.Statics, component: null,
            schedule.Tasks.All.Skip(_tasksAtReturn).ToHashSet().Contains);
        Leftover[] running = [.. tasks.Where(IsRunning).Select(task => LeftoverOf(task, owners)).OfType<Leftover>()];
        return
        [
            .. platform.Alive.Select(static task => new Leftover(
                $"task {ViolationSignature.WithoutNumbers(task.Path.Split('/')[^1])}", LeftoverKind.OfUser, $"the task {task}")),
            .. methods.Select(owners.Of).OfType<Leftover>(),
            .. running,
            .. schedule.Waits.Blocked.Where(blocked => IsUnlisted(blocked, threads, running))
                .Select(blocked => owners.OfThread(blocked, blocked.Methods[^1], blocked.Parts)),
            .. threads.Select(thread => owners.OfThread(thread, thread.Body.Method, thread.Thread, thread.Body.Target)),
            .. timers.Where(static timer => !timer.MayStay)
                .Select(timer => owners.OfTimer(timer, timer.Timer, timer.Callback, timer.State)),
        ];
    }

    /// <summary>An async method, or the work of <c>Task.Run</c>, whose thread is blocked or preempted.</summary>
    private sealed record RunningWork(Task Task, MethodBase Code)
    {
        public override string ToString() =>
            $"{WaitingMethod.NameOf(Code)}{(SourceLines.Of(Code, 0) is { } line ? $" at {line}" : null)}, which still runs";
    }
}
