using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Tells by the state of a timer of .NET whether it ends a sleep, or limits other work.</summary>
internal static class Delays
{
    /// <summary>The end of a delay is a timeout only if it competes with other work.</summary>
    public static bool IsSleep(object? state) => state is Task delay
        ? delay.GetType().Name is "DelayPromise" or "DelayPromiseWithCancellation" && !IsInWhenAny(delay)
        : state?.GetType().DeclaringType == typeof(PeriodicTimer);

    /// <summary>Whether <c>Task.WhenAny</c> waits for a task.</summary>
    public static bool IsInWhenAny(Task task) =>
        ContinuationOf(task) is var next && (next is List<object?> several ? several.Exists(IsWhenAny) : IsWhenAny(next));

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_continuationObject")]
    private static extern ref object? ContinuationOf(Task task);

    private static bool IsWhenAny(object? next) => next?.GetType().Name is "TwoTaskWhenAnyPromise`1" or "CompleteOnInvokePromise`1";
}
