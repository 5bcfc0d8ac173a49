// A real thread shows WaitSleepJoin until it runs again, even after its signal. On Linux, .NET keeps all waits in a table of its own,
// which the signalling thread changes under one lock. So that table says exactly which threads are blocked.

using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Reads the wait of one real thread. Reflection may wait for locks, so all of it comes before <see cref="Frozen"/>.</summary>
internal sealed class RealWait
{
    private static readonly RuntimeLock TableLock =
        new(RuntimeMembers.Field(RuntimeMembers.Type("System.Threading.WaitSubsystem"), "s_lock").GetValue(null)!);

    private readonly object _wait;
    private readonly RuntimeLock _monitor;
    private readonly FieldInfo _state;
    private readonly FieldInfo _objectCount;
    private readonly object[] _waiting;

    public RealWait(Thread thread)
    {
        _wait = RuntimeMembers.Property(typeof(Thread), "WaitInfo").GetValue(thread)!;
        _monitor = new(RuntimeMembers.Read(_wait, "_waitMonitor")!);
        _state = RuntimeMembers.Field(_wait.GetType(), "_waitSignalState");
        _objectCount = RuntimeMembers.Field(_wait.GetType(), "_waitedCount");
        _waiting = [Enum.Parse(_state.FieldType, "Waiting"), Enum.Parse(_state.FieldType, "Waiting_Interruptible")];
        _ = (_state.GetValue(_wait), _objectCount.GetValue(_wait));
    }

    /// <summary>Asks a question while no thread can wake another.</summary>
    public static bool Frozen(Func<bool> question) => TableLock.Ask(question);

    // A sleep first shows its state, and then looks for a pending interrupt. It does both under the monitor of its thread.
    public bool IsBlocked(bool isSleep) =>
        _monitor.Ask(() => _waiting.Contains(_state.GetValue(_wait)) && (isSleep || _objectCount.GetValue(_wait) is > 0));

    private sealed class RuntimeLock(object gate)
    {
        private readonly Action _acquire = RuntimeMembers.Method(gate.GetType(), "Acquire").CreateDelegate<Action>(gate);
        private readonly Action _release = RuntimeMembers.Method(gate.GetType(), "Release").CreateDelegate<Action>(gate);

        public bool Ask(Func<bool> question)
        {
            _acquire();
            try
            {
                return question();
            }
            finally
            {
                _release();
            }
        }
    }
}
