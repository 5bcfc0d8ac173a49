using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Captures where a process sets its timers. A stack costs more than most steps, so frequent timers share theirs.</summary>
internal sealed class TimerStacks
{
    private const int StacksPerKind = 8;
    private const int KindsMax = 256;

    private readonly List<(Type? State, int Duration, int Count, StackTrace? Stack)> _kinds = [];

    /// <summary>Returns null for a frequent kind of timer that several places set.</summary>
    public StackTrace? Capture(object timer, int milliseconds)
    {
        // Durations that are not round are computed, for instance with jitter, and count as one.
        (Type? state, int duration) = (CoreLibrary.StateOfTimer(timer)?.GetType(), milliseconds % 50 == 0 ? milliseconds : 1);
        int index = _kinds.FindIndex(kind => kind.State == state && kind.Duration == duration);
        if (index < 0 ? _kinds.Count == KindsMax : _kinds[index].Count == StacksPerKind)
        {
            return index < 0 ? null : _kinds[index].Stack;
        }

        return Caller.Unsimulated(() =>
        {
            var stack = new StackTrace();
            if (index < 0)
            {
                _kinds.Add((state, duration, 1, stack));
            }
            else
            {
                bool isSamePlace = _kinds[index].Stack is { } earlier && OwnCode.CallerIn(earlier) == OwnCode.CallerIn(stack);
                _kinds[index] = (state, duration, _kinds[index].Count + 1, isSamePlace ? stack : null);
            }

            return stack;
        });
    }
}
