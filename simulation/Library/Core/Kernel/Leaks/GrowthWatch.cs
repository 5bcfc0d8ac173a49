// A library often starts a timer or a loop when it is first used. The first component happens to cause that, but cannot end it. No shape of
// a static field tells such work from a leak, but a second component does: it starts a leak again.
//
// So one process starts, uses and stops a component four times. The first two of these cycles may fill pools and create singletons. What
// counts is whether the third begins the work, and not whether it leaves it: work that outlives only a rare stop must not pass for the
// process's. After the third and the fourth, the process rests. Work that begins even then, such as the job of a singleton's timer, is
// compared by its amount, and so are connections and files. An earlier rest would let pools expire, and the third cycle create them again.
//
// Work may also begin only once by chance, or because the disk is new. So if any has stayed, two new processes on the same disk make one
// cycle each. A singleton begins in both.

using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel.Exceptions;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Records the work that begins in each cycle, for the simulator and for Coyote.</summary>
internal sealed partial class GrowthWatch
{
    /// <summary>The number of cycles in the first process.</summary>
    public const int Cycles = 4;

    public const int ProcessesMax = 3;

    private const int Judged = 2, Last = Cycles - 1, CyclesMax = Last + ProcessesMax, EventsOfRest = 200;

    private static readonly TimeSpan TimeOfRest = TimeSpan.FromMinutes(65);

    private readonly Dictionary<string, Work> _works = new(StringComparer.Ordinal);
    private readonly int[] _failedCalls = new int[CyclesMax];
    private int _cycle;

    /// <summary>Whether the work of the latest stop has had its time to end, so that only what repeats itself begins now.</summary>
    public bool IsResting { get; set; }

    /// <summary>Whether a rest must follow the present cycle.</summary>
    public bool NeedsRest => _cycle is Judged or Last;

    /// <summary>Whether the process has made its cycles.</summary>
    public bool NeedsNewProcess => _cycle >= Cycles;

    public bool IsComplete => _cycle == CyclesMax || (_cycle == Cycles && _works.Values.All(static work => work.Most[Last] == 0));

    [GeneratedRegex("b__[0-9_]+")]
    private static partial Regex Lambda { get; }

    /// <summary>Returns the <see cref="Leftover.Work"/> of a method. The lambdas of one method differ, unlike in their names.</summary>
    public static string NameOf(MethodBase code) => WaitingMethod.NameOf(code) + Lambda.Match($"{code.Name} {code.DeclaringType!.Name}");

    /// <summary>Notes a new task. One of <c>Task.Run</c> must not have ended.</summary>
    public void Note(Task task)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        Type? machine = task.GetType().GenericTypeArguments.LastOrDefault(static type => type.IsAssignableTo(typeof(IAsyncStateMachine)));
        MethodBase? code = machine?.GetMethod(nameof(IAsyncStateMachine.MoveNext), RuntimeMembers.Any)
            ?? TaskInternals.DelegateOf(task)?.Method ?? WaitingMethod.Of(task, owner: null, includesDotNet: true)?.Method;
        Note(code, task, () => !task.IsCompleted);
    }

    /// <summary>Notes that a timer is set.</summary>
    public void Note((object Timer, Delegate Callback, object? State) source, Func<bool> isSet)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        Note(Resumptions.CallbackOf(source.Callback, source.State), source.Timer, isSet);
    }

    /// <param name="code">The method of a task, a timer or a thread; null for one of no interest.</param>
    /// <param name="instance">That object.</param>
    /// <param name="isAlive">Returns whether it can still act.</param>
    public void Note(MethodBase? code, object instance, Func<bool> isAlive)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        if (code?.DeclaringType is null || _cycle == CyclesMax)
        {
            return;
        }

        Work work = WorkOf(NameOf(code));
        bool isNew = work.Seen.Add(instance);
        work.Alive[instance] = isAlive;
        work.Begins[_cycle] |= isNew && !IsResting;
        work.Recurs |= isNew && IsResting && _cycle == Last;
        if (IsResting)
        {
            work.Count(_cycle);
        }
    }

    /// <summary>Notes an exception. A file or a port that has leaked does not multiply, but fails the calls of later components.</summary>
    public void Note(Exception exception)
    {
        if (_cycle < CyclesMax && FailedCalls.ReportsTransport(exception))
        {
            _failedCalls[_cycle]++;
        }
    }

    /// <param name="resources">The name of each open connection, file and similar resource.</param>
    public void EndCycle(params IEnumerable<string> resources)
    {
        foreach ((string name, int count) in resources.CountBy(static name => name))
        {
            (WorkOf(name).Most[_cycle], WorkOf(name).IsResource) = (count, true);
        }

        _works.Values.ToList().ForEach(work => work.Count(_cycle));
        (IsResting, _cycle) = (false, _cycle + 1);
    }

    /// <summary>Ends the cycle of a simulated process, with its rest.</summary>
    public async Task EndCycleAsync(Incarnation process)
    {
        if (NeedsRest)
        {
            await PassAsync(process.World);
            IsResting = true;
            await PassAsync(process.World);
        }

        await Alarm.WaitAsync(process.World, StopPolicy.Instant);
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        EndCycle(process.Ledger.Snapshot()
            .Where(static entry => !entry.BelongsToProcess && entry.Kind is not (LedgerKind.Task or LedgerKind.Timer or LedgerKind.Thread))
            .Select(static entry => entry.StableName));
    }

    /// <summary>Nothing is known unless the first process has made its cycles.</summary>
    public Growth Conclude() => new(_works.Where(_ => NeedsNewProcess)
        .ToDictionary(static one => one.Key, one => (RepetitionOf(one.Value), one.Value.Most[Last])));

    private static async Task PassAsync(World world)
    {
        TimeSpan end = world.Now + TimeOfRest;
        for (int events = 0; events < EventsOfRest && world.Now < end; events++)
        {
            await Alarm.WaitAsync(world, StopPolicy.Instant);
            long rest = (end - world.Now).Ticks;
            await Alarm.WaitAsync(world, new TimeSpan(world.Scheduler.HasEventWithin(rest) ? world.Scheduler.TicksToNextEvent : rest));
        }
    }

    private Repetition RepetitionOf(Work work) => work switch
    {
        _ when work.Most[Last] > work.Most[Judged] && (work.IsResource || work.Most[Judged] > 0) => Repetition.Multiplies,
        { IsResource: true } => work.Most[Cycles..].All(static count => count > 0) && _failedCalls[Judged] <= _failedCalls[0]
            ? Repetition.OncePerProcess : Repetition.Ends,
        { Begins: [true, false, false, false, true, true] } => Repetition.OncePerProcess,
        { Recurs: true } when work.Begins[Judged] => Repetition.Recurs,
        _ => work.Begins[Judged] && work.Begins.AsSpan(0, Judged).Contains(true) ? Repetition.Ends : Repetition.Seldom,
    };

    private Work WorkOf(string name) => _works.GetValueOrDefault(name) ?? (_works[name] = new Work());

    private sealed class Work
    {
        public HashSet<object> Seen { get; } = new(ReferenceEqualityComparer.Instance);

        public Dictionary<object, Func<bool>> Alive { get; } = new(ReferenceEqualityComparer.Instance);

        /// <summary>For each cycle, the largest number that was alive during the rest, or else at the end.</summary>
        public int[] Most { get; } = new int[CyclesMax];

        /// <summary>For each cycle, whether one has begun before the rest.</summary>
        public bool[] Begins { get; } = new bool[CyclesMax];

        /// <summary>Whether it also begins while there is no component.</summary>
        public bool Recurs { get; set; }

        public bool IsResource { get; set; }

        public void Count(int cycle)
        {
            Alive.Where(static one => !one.Value()).ToList().ForEach(one => Alive.Remove(one.Key));
            Most[cycle] = Math.Max(Most[cycle], Alive.Count);
        }
    }
}
