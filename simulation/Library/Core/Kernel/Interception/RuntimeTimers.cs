using System.Reflection;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Reads the internal timers in which <c>Task.Delay</c>, <c>CancelAfter</c> and every other timeout of .NET end.</summary>
internal static class RuntimeTimers
{
    public const string TypeName = "System.Threading.TimerQueueTimer";

    private static readonly Type RealTimer = RuntimeMembers.Type(TypeName);
    private static readonly FieldInfo CallbackField = RuntimeMembers.Field(RealTimer, "_timerCallback");
    private static readonly FieldInfo StateField = RuntimeMembers.Field(RealTimer, "_state");
    private static readonly FieldInfo IsClosedField = RuntimeMembers.Field(RealTimer, "_canceled");
    private static readonly FieldInfo DueTimeField = RuntimeMembers.Field(RealTimer, "_dueTime");
    private static readonly FieldInfo WasQueuedField = RuntimeMembers.Field(RealTimer, "_everQueued");

    /// <summary>Whether a timer is closed, or is running on the real clock, and so belongs to code outside the run.</summary>
    public static bool StaysReal(object timer) =>
        IsClosedField.GetValue(timer) is true || DueTimeField.GetValue(timer) is not uint.MaxValue;

    public static Delegate CallbackOf(object timer) => (Delegate)CallbackField.GetValue(timer)!;

    public static object? StateOf(object timer) => StateField.GetValue(timer);

    /// <summary>The class of a timer's callback.</summary>
    public static Type? OwnerOf(object timer) => CallbackOf(timer).Method.DeclaringType;

    /// <summary><c>CancellationTokenSource.TryReset</c> must not reuse a source whose callback is on its way.</summary>
    public static void MarkQueued(object timer) => WasQueuedField.SetValue(timer, true);

    public static TimeSpan TimeOf(uint milliseconds) =>
        milliseconds == uint.MaxValue ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(milliseconds);
}
