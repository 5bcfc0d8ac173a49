namespace SimGraph.Runtime.Probes;

/// <summary>
/// Records the calls made to one component, so that the calls of a simulated run can be replayed elsewhere. Has no effect on the component.
/// Thread-safe.
/// </summary>
public interface IInputLog
{
    /// <summary>Records a call. Invoked on the caller's stack, after the synchronous part of the call has run.</summary>
    /// <param name="call">The stable, lower-case name of the operation.</param>
    /// <param name="answer">
    /// Completes when the call ends; null if it already has. The log may inspect the task but never waits for it.
    /// </param>
    /// <param name="arguments">Sizes, indexes and counts; no payloads.</param>
    void Asked(string call, Task? answer, params ReadOnlySpan<InputArgument> arguments);
}
